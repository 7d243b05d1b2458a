/** The rules about slow lines, with real sockets. The tests take as long as their lines are slow. */
import { once } from 'node:events'
import { request } from 'node:http'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { createApiClient } from '../../../roles/api/http-client.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'

/** Gives `use` the address of a server that hands each connection to `onSocket`. */
async function withServer(onSocket: (socket: Socket) => void, use: (url: string) => Promise<void>) {
  const sockets: Socket[] = []
  const server = createServer((socket) => {
    sockets.push(socket.on('error', () => undefined))
    onSocket(socket)
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  try {
    await use(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  } finally {
    for (const socket of sockets) socket.destroy()
    server.close()
  }
}

/** As a page asks. */
async function askOnce(servers: string[]) {
  const client = createApiClient({ servers, beginsWithFirst: true, probeIntervalMs: 1_000 })
  try {
    const { attempts } = await client.request({ method: 'get', path: '/v1/categories' })
    return { attempts, server: client.server }
  } finally {
    client.close()
  }
}

export function slowLineRules(market: () => TestCluster): void {
  const shop = (): string => market().report.buyers[0] ?? ''

  /** Sends a login of 8 kB in 16 pieces within 11 s, but only so many of them. */
  async function statusAfter(pieces: number): Promise<number> {
    const body = JSON.stringify({ username: 'nobody', password: 'a guess' }).padStart(8_000)
    const headers = { 'content-type': 'application/json', 'content-length': body.length }
    const sent = request(`${shop()}/v1/sessions`, { method: 'POST', headers, agent: false })
    const answered = once(sent, 'response')
    for (let at = 0; at < pieces; at += 1) {
      await sleep(700)
      sent.write(body.slice(at * 500, (at + 1) * 500))
    }
    const [{ statusCode }] = await answered
    sent.destroy()
    return statusCode
  }

  it('a body that keeps the lowest rate may take long, and one that stops gets 408 [L15]', async () => {
    expect(await Promise.all([16, 1].map(statusAfter))).toEqual([401, 408])
  })

  it('a client stays with its only server on a slow line [L14]', async () => {
    const delay = (socket: Socket): void => {
      const behind = connect(Number(new URL(shop()).port), '127.0.0.1')
      behind.on('error', () => undefined)
      behind.on('data', (bytes) => setTimeout(() => socket.write(bytes), 2_500))
      socket.on('close', () => behind.destroy()).pipe(behind)
    }
    await withServer(delay, async (slow) => {
      expect(await askOnce([slow])).toEqual({ attempts: 1, server: slow })
    })
  })

  it('a client leaves a silent server for one that answers [L14]', async () => {
    await withServer(
      (socket) => socket.resume(),
      async (silent) => expect(await askOnce([silent, shop()])).toMatchObject({ server: shop() }),
    )
  })
}
