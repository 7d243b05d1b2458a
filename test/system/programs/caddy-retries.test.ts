/** What Caddy sends on each try, as seen by two servers that fail at a chosen moment. */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingHttpHeaders, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { resendsBodies } from '../../../operations/init/caddyfile.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { type Caddy, startCaddy } from './caddy-process.ts'

/** `body` is undefined unless the request has arrived whole. */
type Try = { readonly port: number; readonly headers: IncomingHttpHeaders; body?: string }

describe("Caddy's tries", needs(program('caddy')), () => {
  const folder = folderForAll()
  const body = randomBytes(300_000)
  const sent = body.toString('base64')
  let caddy: Caddy
  let tries: Try[]
  /** Of the first try. */
  let fault: 'none' | 'hangs' | 'dies' | 'dies after reading'

  const serve: RequestListener = async (request, response) => {
    if (request.url === '/livez') return void response.end()
    const own: Try = { port: request.socket.localPort ?? 0, headers: request.headers }
    const now = tries.push(own) === 1 ? fault : 'none'
    if (now === 'hangs') return
    if (now === 'dies') return void request.socket.destroy()
    if (request.headers.expect !== undefined) response.writeContinue()
    const read = await buffer(request).catch(() => undefined)
    if (read !== undefined) own.body = read.toString('base64')
    if (now === 'none') response.end()
    else request.socket.destroy()
  }
  const servers = [1, 2].map(() => createServer(serve).on('checkContinue', serve))
  const post = async (data?: unknown, headers = {}): Promise<number> =>
    (await caddy.plain.post('/v1/any', data, { headers, validateStatus: null })).status
  const keys = () => new Set(tries.map(({ headers }) => headers['idempotency-key']))
  const wholeBodies = () => tries.flatMap((one) => one.body ?? [])

  beforeAll(async () => {
    await Promise.all(servers.map((one) => once(one.listen(0, '127.0.0.1'), 'listening')))
    const ports = servers.map((one) => (one.address() as AddressInfo).port)
    const hosts = [`localhost:${firstPort + 900}`]
    const shop = { hosts, servers: ports.map((port) => ({ host: '127.0.0.1', port })) }
    caddy = await startCaddy(folder, shop, { hosts: [], servers: [] })
  })
  afterAll(async () => {
    await caddy?.stop()
    for (const server of servers) server.close().closeAllConnections()
  })
  beforeEach(() => {
    tries = []
    fault = 'none'
  })

  it.each(['dies', 'hangs'] as const)(
    'if a server %s, the other gets the whole body, with the same key',
    async (how) => {
      fault = how
      expect(await post(body)).toBe(200)
      expect(new Set(tries.map(({ port }) => port)).size).toBe(2)
      expect(wholeBodies()).toEqual([sent])
      expect([...keys()]).toEqual([expect.stringMatching(/^[\da-f-]{36}$/)])
    },
  )

  it('repeats a write without a body', async () => {
    fault = 'dies after reading'
    expect((await caddy.plain.delete('/v1/any')).status).toBe(200)
    expect([tries.length, keys().size]).toEqual([2, 1])
  })

  it('sends a body that a server has read again, or else fails, but never sends less', async () => {
    fault = 'dies after reading'
    const status = await post(body)
    expect([status, wholeBodies()]).toEqual(resendsBodies() ? [200, [sent, sent]] : [502, [sent]])
    // No server is avoided because of that.
    tries = []
    fault = 'none'
    expect([await post(body), await post(body)]).toEqual([200, 200])
  })

  it('never sends less of a body whose length the client has not told', async () => {
    fault = 'dies after reading'
    await post(Readable.from([body]))
    expect(new Set(wholeBodies())).toEqual(new Set([sent]))
  })

  it('keeps the key of a client, and gives each other request its own', async () => {
    await post(body, { 'Idempotency-Key': 'mine' })
    await post(body)
    await post(body)
    expect([keys().size, keys().has('mine')]).toEqual([3, true])
  })

  it('lets no client choose what the servers believe', async () => {
    const forged = { 'X-Forwarded-For': '192.0.2.1', 'X-Forwarded-Proto': 'http', traceparent: '0' }
    await post(body, forged)
    const headers = tries[0]?.headers
    expect(headers).toMatchObject({ 'x-forwarded-for': '127.0.0.1', 'x-forwarded-proto': 'https' })
    expect(headers).not.toHaveProperty('traceparent')
  })

  it('refuses a body that is too large by its length', async () => {
    const headers = { 'content-length': String(3 * 2 ** 20) }
    expect(await post(Readable.from([body]), headers)).toBe(413)
    expect(tries).toEqual([])
  })

  it('stops reading a body that does not end, at a size that no server accepts', async () => {
    let sentBytes = 0
    function* endless() {
      for (; sentBytes < 200e6; sentBytes += body.length) yield body
    }
    // To follow redirects, axios would keep all of it in memory.
    await caddy.plain
      .post('/v1/any', Readable.from(endless()), { maxRedirects: 0 })
      .catch(() => undefined)
    // The buffers of the sockets hold some more than the limit.
    expect(sentBytes).toBeLessThan(50e6)
    const sizes = wholeBodies().map((one) => Buffer.byteLength(one, 'base64'))
    expect(sizes.filter((size) => size < 2 * 2 ** 20)).toEqual([])
  })
})
