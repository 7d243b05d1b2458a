import { connect, type Socket } from 'node:net'
import { text as allOf } from 'node:stream/consumers'
import { describe, expect, it } from 'vitest'
import { ipv6, needs, wholeLoopback } from '../testing/needs.ts'
import { freePort } from '../testing/ports.ts'
import { type HttpServer, hostsToBind, listenHttp } from './listen.ts'

const graceMs = 60_000

type Stage = {
  readonly server: HttpServer
  readonly paths: readonly string[]
  /** Answers `/slow`. */
  release(): void
}

/** Any path but `/slow` is answered at once. */
async function start(port = 0, alsoAt?: string): Promise<Stage> {
  const paths: string[] = []
  let release = (): void => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  const server = await listenHttp(
    async (request, response) => {
      paths.push(request.url ?? '')
      if (request.url === '/slow') await released
      response.end(`answer to ${request.url}`)
    },
    { host: '127.0.0.1', port, alsoAt },
  )
  return { server, paths, release }
}

const ask = (socket: Socket, path: string) =>
  socket.write(`GET ${path} HTTP/1.1\r\nHost: a\r\n\r\n`)

describe('a closing server', () => {
  it('answers open requests, ends their connections, and leaves its port to another', async () => {
    const { server, paths, release } = await start()
    const socket = connect(server.port, '127.0.0.1')
    const received = allOf(socket)
    ask(socket, '/slow')
    await expect.poll(() => paths).toHaveLength(1)
    const closed = server.close(graceMs)
    const next = await start(server.port)
    release()
    expect(await received).toMatch(/connection: close.*answer to \/slow/is)
    await closed
    await next.server.close(0)
  })

  it('answers a request that arrives on an open connection', async () => {
    const { server, paths } = await start()
    const socket = connect(server.port, '127.0.0.1')
    const received = allOf(socket)
    ask(socket, '/first')
    await expect.poll(() => paths).toHaveLength(1)
    const closed = server.close(graceMs)
    ask(socket, '/second')
    expect(await received).toMatch(/connection: keep-alive.*connection: close.*to \/second/is)
    await closed
  })

  it('does not wait for connections without a request', async () => {
    const { server, paths } = await start()
    const [used, unused] = [connect(server.port, '127.0.0.1'), connect(server.port, '127.0.0.1')]
    const ended = Promise.all([allOf(used), allOf(unused)])
    ask(used, '/')
    await expect.poll(() => paths).toHaveLength(1)
    // Far longer than the test may take.
    await server.close(2_000_000)
    await ended
  })
})

describe('a further address', () => {
  it.each([
    ['127.0.0.1', undefined, ['127.0.0.1']],
    ['127.0.0.1', '127.0.0.1', ['127.0.0.1']],
    ['127.0.0.1', '0.0.0.0', ['0.0.0.0']],
    ['127.0.0.1', '::', ['::']],
    ['127.0.0.1', '192.0.2.1', ['127.0.0.1', '192.0.2.1']],
    ['::1', '0.0.0.0', ['::1', '0.0.0.0']],
    ['::', '0.0.0.0', ['::']],
    ['0.0.0.0', '192.0.2.1', ['0.0.0.0']],
  ])('%s and %s need the sockets %j', (host, alsoAt, sockets) => {
    expect(hostsToBind({ host, alsoAt })).toEqual(sockets)
  })

  it('is served beside the own one, and its open requests are answered', needs(ipv6), async () => {
    const { server, paths, release } = await start(0, '::1')
    expect(server.url).toBe(`http://127.0.0.1:${server.port}`)
    const sockets = ['127.0.0.1', '::1'].map((host) => connect(server.port, host))
    const received = Promise.all(sockets.map((socket) => allOf(socket)))
    for (const socket of sockets) ask(socket, '/slow')
    await expect.poll(() => paths).toHaveLength(2)
    const closed = server.close(graceMs)
    release()
    for (const answer of await received) expect(answer).toContain('answer to /slow')
    await closed
  })

  it('that is in use is named, and the own one is free again', needs(wholeLoopback), async () => {
    const other = await listenHttp(() => {}, { host: '127.0.0.2', port: await freePort() })
    await expect(start(other.port, '127.0.0.2')).rejects.toThrow(`127.0.0.2:${other.port}`)
    const { server } = await start(other.port)
    await Promise.all([server.close(0), other.close(0)])
  })
})
