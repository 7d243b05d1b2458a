import { createServer } from 'node:http'
import { connect, Server } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { startGrpcServer } from '../../../platform/rpc/server.ts'
import { secretFor } from '../../../platform/secrets/cluster-secret.ts'
import { listenLocally } from '../../../platform/testing/listen.ts'
import { silent as logger } from '../../../platform/testing/log.ts'
import { until } from '../../../platform/until.ts'
import type { PlannedProcess } from '../plan.ts'
import { waitUntilReady } from './readiness.ts'

const host = '127.0.0.1'
const secret = 'a secret for the tests of the probes'

/** Probes the port through a proxy, and calls `getReady` after three answers. */
async function connectionsUntilReady(
  group: 'buyers' | 'products',
  target: number,
  getReady: () => void,
): Promise<number> {
  const counts = { used: 0, open: 0, answers: 0 }
  const proxy = new Server((socket) => {
    const onward = connect(target, host).on('error', () => socket.destroy())
    counts.open += 1
    socket.once('data', () => counts.used++).once('close', () => counts.open--)
    socket
      .on('error', () => onward.destroy())
      .pipe(onward)
      .pipe(socket)
  })
  onTestFinished(() => void proxy.close())
  const port = await listenLocally(proxy)
  const asked = group === 'buyers' && { readyUrl: `http://${host}:${port}/readyz` }
  const plan: PlannedProcess = {
    name: group,
    group,
    host,
    port,
    argv: [],
    tls: undefined,
    secret,
    ...asked,
  }
  const blockedBy = (): undefined => {
    counts.answers += 1
    if (counts.answers === 3) getReady()
  }
  const { signal } = new AbortController()
  expect(await waitUntilReady([plan], { timeoutMs: 600_000, signal, blockedBy })).toEqual([])
  expect(counts.answers).toBeGreaterThanOrEqual(3)
  await until(() => counts.open === 0, 'all connections are closed')
  return counts.used
}

it('probes a server over one connection', async () => {
  let status = 503
  const server = createServer({ keepAliveTimeout: 0 }, (_, response) =>
    response.writeHead(status).end(),
  )
  onTestFinished(() => void server.close())
  const getReady = (): void => {
    status = 200
  }
  expect(await connectionsUntilReady('buyers', await listenLocally(server), getReady)).toBe(1)
})

it('probes a replica over one connection', async () => {
  const server = await startGrpcServer({
    host,
    port: 0,
    services: [],
    secret: secretFor('products', secret),
    logger,
  })
  onTestFinished(() => server.close())
  expect(await connectionsUntilReady('products', server.port, () => server.setServing(true))).toBe(
    1,
  )
})
