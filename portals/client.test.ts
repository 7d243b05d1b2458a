/** What the client learns from a portal that fails. */
import { promisify } from 'node:util'
import { type handleUnaryCall, Server, ServerCredentials } from '@grpc/grpc-js'
import { expect, it, onTestFinished } from 'vitest'
import { AppError } from '../common/errors.ts'
import { createMetrics } from '../platform/observability/metrics.ts'
import { createRequestLog } from '../platform/observability/request-log.ts'
import { silent } from '../platform/testing/log.ts'
import { Calls } from './calls.ts'
import { PortalClient } from './client.ts'
import type { Reply } from './gen/index.ts'
import { orderPortal } from './protos.ts'

type Write = handleUnaryCall<unknown, Reply>

async function expectOutageAtOnce(write: Write): Promise<void> {
  let calls = 0
  const DeleteOrder: Write = (call, answer) => {
    calls += 1
    if (calls === 1) write(call, answer)
    else answer(null, { error: 0 })
  }
  const server = new Server()
  server.addService(orderPortal(), { DeleteOrder })
  const bind = promisify(server.bindAsync.bind(server))
  const port = await bind('127.0.0.1:0', ServerCredentials.createInsecure())
  const client = new PortalClient({ portals: [`127.0.0.1:${port}`] })
  onTestFinished(() => {
    client.close()
    server.forceShutdown()
  })
  const outage = { code: 502, outage: true, awaitsUpgrade: false }
  await expect(client.call('DeleteOrder', { ID: '1' })).rejects.toMatchObject(outage)
}

it('gives up at an outage, whatever the description says', async () => {
  const metrics = createMetrics({ process: 'test', defaults: false })
  const calls = new Calls(createRequestLog(silent), metrics, new AbortController().signal, 2)
  const outage = new AppError('UNAVAILABLE', { details: { outage: true } })
  const write = calls.write(
    () => '',
    () => Promise.reject(outage),
  )
  await expectOutageAtOnce((call, answer) =>
    write(call, (error, reply, trailer) => answer(error, { ...reply, description: '' }, trailer)),
  )
})
