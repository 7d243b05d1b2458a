import { request as httpRequest } from 'node:http'
import { connect, type Socket } from 'node:net'
import { text as allOf } from 'node:stream/consumers'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { needs, wholeLoopback } from '../../testing/needs.ts'
import { type HttpServer, type ListenOptions, listenHttp } from '../listen.ts'

const cleanUp: (() => unknown)[] = []
afterEach(async () => {
  for (const work of cleanUp.splice(0).reverse()) await work()
})

type Stage = {
  readonly server: HttpServer
  /** Of requests that the server has begun to answer. */
  readonly paths: readonly string[]
  readonly warnings: readonly string[]
}

/** Never answers `/slow`. */
async function start(options: Partial<ListenOptions> = {}): Promise<Stage> {
  const [paths, warnings]: [string[], string[]] = [[], []]
  const logger = { warn: (_details: object, text = '') => void warnings.push(text) }
  const server = await listenHttp(
    ({ url = '' }, response) => {
      paths.push(url)
      if (url !== '/slow') response.end(`answer to ${url}`)
    },
    { host: '127.0.0.1', port: 0, logger, ...options },
  )
  cleanUp.push(() => server.close(0))
  return { server, paths, warnings }
}

/** Any address in 127.0.0.0/8 belongs to this machine. */
function open({ port }: HttpServer, localAddress = '127.0.0.1'): Socket {
  const socket = connect({ host: '127.0.0.1', port, localAddress })
  socket.on('error', () => undefined)
  cleanUp.push(() => socket.destroy())
  return socket
}

const get = (path: string) => `GET ${path} HTTP/1.1\r\nHost: a\r\n\r\n`

/** The status, or undefined if the server closes the connection. */
function statusFor({ port }: HttpServer, localAddress: string): Promise<number | undefined> {
  return new Promise((resolve) => {
    httpRequest({ host: '127.0.0.1', port, localAddress, agent: false })
      .on('response', (response) => resolve(response.resume().statusCode))
      .on('error', () => resolve(undefined))
      .end()
  })
}

describe('connections', () => {
  it(
    'of one address are limited, and those of others are not affected',
    needs(wholeLoopback),
    async () => {
      const { server, warnings } = await start({ connections: { perAddressMax: 2 } })
      const kept = [open(server, '127.0.0.2'), open(server, '127.0.0.2')]
      await expect.poll(() => statusFor(server, '127.0.0.2')).toBeUndefined()
      expect(await statusFor(server, '127.0.0.2')).toBeUndefined()
      expect(await statusFor(server, '127.0.0.3')).toBe(200)
      expect(warnings).toEqual(['refuses connections from an address: too many are open'])
      expect(kept.map(({ destroyed }) => destroyed)).toEqual([false, false])
      kept[0]?.destroy()
      await expect.poll(() => statusFor(server, '127.0.0.2')).toBe(200)
    },
  )

  it('without a request make room for others of their address', needs(wholeLoopback), async () => {
    const { server, paths, warnings } = await start({ connections: { perAddressMax: 3 } })
    const [busy, ofOther] = [open(server, '127.0.0.2'), open(server, '127.0.0.3')]
    busy.write(get('/slow'))
    ofOther.resume().write(get('/used'))
    await expect.poll(() => paths).toHaveLength(2)
    const used: Socket[] = []
    for (let n = 0; n < 5; n += 1) {
      const socket = open(server, '127.0.0.2').resume()
      socket.write(get('/used'))
      await expect.poll(() => socket.bytesRead).toBeGreaterThan(0)
      used.push(socket)
    }
    const closed = () => [busy, ofOther, ...used].map(({ destroyed }) => destroyed)
    await expect.poll(closed).toEqual([false, false, true, true, true, false, false])
    expect(warnings).toEqual([])
  })

  it(
    'of a proxy are not limited, because they belong to many clients',
    needs(wholeLoopback),
    async () => {
      const isProxy = (address: string) => address === '127.0.0.2'
      const { server } = await start({ connections: { perAddressMax: 1, isProxy } })
      for (let n = 0; n < 3; n += 1) open(server, '127.0.0.2').write(get('/slow'))
      expect(await statusFor(server, '127.0.0.2')).toBe(200)
    },
  )

  it('without a request make room when the server is full', needs(wholeLoopback), async () => {
    const { server, paths, warnings } = await start({ connections: { max: 4 } })
    for (let n = 0; n < 3; n += 1) open(server, `127.0.1.${n}`).write(get('/used'))
    await expect.poll(() => paths).toHaveLength(3)
    for (let n = 0; n < 9; n += 1) {
      expect(await statusFor(server, '127.0.0.3')).toBe(200)
    }
    expect(warnings).toEqual([])
  })

  it('are refused when as many are busy as the server may have', needs(wholeLoopback), async () => {
    const { server, paths, warnings } = await start({ connections: { max: 3 } })
    for (let n = 0; n < 3; n += 1) open(server, `127.0.1.${n}`).write(get('/slow'))
    await expect.poll(() => paths).toHaveLength(3)
    expect(await statusFor(server, '127.0.0.3')).toBeUndefined()
    expect(warnings).toEqual(['refuses connections: too many are open'])
  })

  it(
    'of addresses that have most of them make room when the server is full',
    needs(wholeLoopback),
    async () => {
      const { server, paths } = await start({ connections: { max: 21 } })
      const few = [open(server, '127.0.0.2'), open(server, '127.0.0.2')]
      for (const socket of few) socket.write(get('/slow'))
      await expect.poll(() => paths).toHaveLength(2)
      for (let n = 0; n < 30; n += 1) open(server, `127.0.1.${n % 2}`).write(get('/slow'))
      await expect.poll(() => paths.length).toBeGreaterThan(20)
      for (let n = 0; n < 3; n += 1) expect(await statusFor(server, '127.0.0.3')).toBe(200)
      expect(few.map(({ destroyed }) => destroyed)).toEqual([false, false])
    },
  )

  it('close when the client does not read the response', async () => {
    let isClosed = false
    const server = await listenHttp(
      (_request, response) => {
        response.once('close', () => {
          isClosed = true
        })
        response.end('x'.repeat(50_000_000))
      },
      { host: '127.0.0.1', port: 0, responseTimeoutMs: 100 },
    )
    cleanUp.push(() => server.close(0))
    open(server).pause().write(get('/'))
    await expect.poll(() => isClosed).toBe(true)
  })
})

describe('requests that a client sends at once', () => {
  it('are answered one after the other, in their order', async () => {
    const { server, paths } = await start()
    const socket = open(server)
    const received = allOf(socket)
    socket.write(`${get('/1')}${get('/2')}${get('/3')}`)
    await expect.poll(() => paths).toEqual(['/1', '/2', '/3'])
    socket.end()
    expect((await received).match(/answer to \/\d/g)).toEqual(
      ['/1', '/2', '/3'].map((path) => `answer to ${path}`),
    )
  })

  it('need a host', async () => {
    const { server, paths } = await start()
    const socket = open(server)
    socket.write('GET / HTTP/1.1\r\n\r\n')
    expect(await allOf(socket)).toMatch(/^HTTP\/1.1 400 /)
    expect(paths).toEqual([])
  })

  it('are not begun when the client goes away', async () => {
    const { server, paths } = await start()
    const socket = open(server)
    socket.write(`${get('/slow')}${get('/2')}`)
    await expect.poll(() => paths).toEqual(['/slow'])
    socket.destroy()
    expect(await statusFor(server, '127.0.0.1')).toBe(200)
    expect(paths).toEqual(['/slow', '/'])
  })

  it('end only their connection if many clients may share an address', async () => {
    const { server } = await start({ connections: { perAddressMax: 0 } })
    const flood = open(server)
    const ended = allOf(flood).catch(() => '')
    flood.write(get('/flood').repeat(1_000))
    await ended
    expect(await statusFor(server, '127.0.0.1')).toBe(200)
  })

  it('end their connection if one has so many headers that Node could drop some', async () => {
    const { server, paths, warnings } = await start()
    const flood = open(server)
    const ended = allOf(flood).catch(() => '')
    flood.write(`GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n${'a:b\r\n'.repeat(600)}\r\n`)
    await ended
    expect(paths).toEqual([])
    expect(warnings).toEqual([expect.stringContaining('too many headers')])
  })

  const floods: [string, string][] = [
    ['requests', get('/flood').repeat(1_000)],
    ['requests without a host', 'GET /flood HTTP/1.1\r\n\r\n'.repeat(1_000)],
    [
      'requests that expect something',
      'GET /flood HTTP/1.1\r\nHost: a\r\nExpect: b\r\n\r\n'.repeat(1_000),
    ],
    [
      'chunks',
      `POST /slow HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n${'1\r\na\r\n'.repeat(2_000)}`,
    ],
  ]
  it.each(floods)(
    'end the connections of the address if there are too many %s',
    needs(wholeLoopback),
    async (_, sent) => {
      const { server, paths, warnings } = await start()
      const [calm, other] = [open(server, '127.0.0.2'), open(server, '127.0.0.3')]
      for (const socket of [calm, other]) socket.write(get('/slow'))
      await expect.poll(() => paths).toHaveLength(2)
      vi.useFakeTimers({ toFake: ['performance'] })
      cleanUp.push(() => vi.useRealTimers())
      const flood = open(server, '127.0.0.2')
      const ended = Promise.all([allOf(flood).catch(() => ''), allOf(calm)])
      flood.write(sent)
      await ended
      expect(paths.filter((path) => path === '/flood').length).toBeLessThan(20)
      expect(warnings).toHaveLength(1)
      expect(other.destroyed).toBe(false)
      expect(await statusFor(server, '127.0.0.3')).toBe(200)
      // Nor does the address get new ones, for five seconds.
      vi.advanceTimersByTime(4_900)
      expect(await statusFor(server, '127.0.0.2')).toBeUndefined()
      vi.advanceTimersByTime(200)
      expect(await statusFor(server, '127.0.0.2')).toBe(200)
    },
  )
})
