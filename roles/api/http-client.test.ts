import { createServer, type IncomingMessage, type Server } from 'node:http'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { AWAITS_UPGRADE, MAY_TAKE_EFFECT, PAUSED } from '../../common/errors.ts'
import { listenLocally } from '../../platform/testing/listen.ts'
import { ApiProblem } from './api-problem.ts'
import { createApiClient, pathWithQuery, type ServerChange } from './http-client.ts'

type Answer = { readonly status: number; readonly body?: unknown; readonly headers?: object }
type Behaviour = (request: IncomingMessage) => Answer | 'hang' | 'cut'

const servers: Server[] = []

async function serverThat(behave: Behaviour): Promise<{ url: string; seen: IncomingMessage[] }> {
  const seen: IncomingMessage[] = []
  const server = createServer((request, response) => {
    seen.push(request)
    const answer = behave(request)
    if (answer === 'hang') return
    if (answer === 'cut') return void request.socket.destroy()
    response.writeHead(answer.status, { 'content-type': 'application/json', ...answer.headers })
    response.end(JSON.stringify(answer.body ?? {}))
  })
  servers.push(server)
  const port = await listenLocally(server)
  return { url: `http://127.0.0.1:${port}`, seen }
}

afterEach(() => {
  for (const server of servers.splice(0)) {
    server.closeAllConnections()
    server.close()
  }
})

const keyOf = (request: IncomingMessage): unknown => request.headers['idempotency-key']
const write = { method: 'post', path: '/v1/things', body: { a: 1 } } as const

describe('a client of several servers', () => {
  it.each<[string, Behaviour]>([
    ['cuts the connection', () => 'cut'],
    ['hangs', () => 'hang'],
    ['answers 408', () => ({ status: 408 })],
    ['answers 503', () => ({ status: 503, body: { code: 'UNAVAILABLE' } })],
    ['answers 504', () => ({ status: 504, body: { code: 'DEADLINE_EXCEEDED' } })],
  ])('tries another server with the same key when one %s', async (_, behave) => {
    const bad = await serverThat(behave)
    const good = await serverThat(() => ({ status: 201, body: { id: 1 } }))
    const changes: ServerChange[] = []
    // The first server is random. Repeat until it was the bad one.
    while (changes.length === 0) {
      const api = createApiClient({
        servers: [bad.url, good.url],
        onServerChange: (change) => changes.push(change),
      })
      // Only a server that hangs needs the timeout. It must be long enough for the good one.
      const answer = await api.request<{ id: number }>({ ...write, attemptTimeoutMs: 2_000 })
      expect(answer.body).toEqual({ id: 1 })
      api.close()
    }
    expect(changes).toMatchObject([{ from: bad.url, to: good.url }])
    expect(bad.seen.map(keyOf)).toEqual(good.seen.slice(-1).map(keyOf))
    expect(keyOf(bad.seen[0] as IncomingMessage)).toMatch(/^[\w-]{36}$/)
  })

  it('waits for the Retry-After of an overloaded server, or gives up if that is too late', async () => {
    const waits = ['0.2', '3600']
    const atMs: number[] = []
    const { url } = await serverThat(() => {
      atMs.push(performance.now())
      return {
        status: 503,
        body: { code: 'OVERLOADED' },
        headers: { 'retry-after': waits.shift() },
      }
    })
    const api = createApiClient({ servers: [url, url] })
    await expect(api.request(write)).rejects.toMatchObject({ retryAfterSeconds: 3_600 })
    const [first = 0, second = 0] = atMs
    expect(second - first).toBeGreaterThan(200)
    api.close()
  })

  it('gives up after the timeout when no server answers', async () => {
    const api = createApiClient({ servers: ['http://127.0.0.1:9'], giveUpAfterMs: 300 })
    const problem = await api.request(write).catch((error: unknown) => error)
    expect(problem).toBeInstanceOf(ApiProblem)
    expect(problem).toMatchObject({ status: 503, code: 'UNAVAILABLE' })
    api.close()
  })

  it('reports UNAVAILABLE if no request arrives in time', async () => {
    const { url } = await serverThat(() => ({ status: 408 }))
    const api = createApiClient({ servers: [url], attemptsMax: 2 })
    const detail = `${url} cannot be reached (the request did not arrive in time)`
    await expect(api.request(write)).rejects.toMatchObject({ code: 'UNAVAILABLE', detail })
    api.close()
  })

  it('does not repeat a request that was refused', async () => {
    const body = { code: 'OUT_OF_STOCK', detail: 'sold out', purchaseId: 'p1', errors: [] }
    const { url, seen } = await serverThat(() => ({ status: 409, body }))
    const api = createApiClient({ servers: [url, url] })
    const problem = await api.request(write).catch((error: unknown) => error)
    expect(problem).toMatchObject({ status: 409, code: 'OUT_OF_STOCK', detail: 'sold out', body })
    expect(seen).toHaveLength(1)
    api.close()
  })

  it('waits for an upgrade, unless the caller can do without the request', async () => {
    const body = { code: 'UNAVAILABLE', detail: AWAITS_UPGRADE, awaitsUpgrade: true }
    const refusal = { status: 503, body }
    const refusals = [refusal, refusal]
    const { url } = await serverThat(() => refusals.pop() ?? { status: 200 })
    const api = createApiClient({ servers: [url] })
    await expect(api.request({ ...write, waitsForUpgrade: false })).rejects.toThrow(AWAITS_UPGRADE)
    expect(await api.request(write)).toMatchObject({ status: 200 })
    api.close()
  })

  it('does not take the page of another web server for an answer', async () => {
    const { url } = await serverThat(() => ({ status: 200, body: '<h1>Log in to the WiFi</h1>' }))
    const api = createApiClient({ servers: [url] })
    const problem = await api.request(write).catch((error: unknown) => error)
    expect(problem).toMatchObject({ status: 502, code: 'UNAVAILABLE' })
    api.close()
  })

  it('reports how long to wait after too many attempts', async () => {
    const limited = { status: 429, body: { code: 'RATE_LIMITED' }, headers: { 'retry-after': '7' } }
    const { url } = await serverThat(() => limited)
    const api = createApiClient({ servers: [url] })
    const problem = await api.request(write).catch((error: unknown) => error)
    expect(problem).toMatchObject({ status: 429, retryAfterSeconds: 7 })
    api.close()
  })

  it('sends its token, no key with a read, and recognises a replay', async () => {
    const replay = { status: 200, headers: { 'idempotent-replayed': 'true' } }
    const { url, seen } = await serverThat(() => replay)
    const api = createApiClient({ servers: [url], token: 't1' })
    const answer = await api.request({ method: 'get', path: '/v1/things' })
    expect(answer.isReplayed).toBe(true)
    expect(seen[0]?.headers.authorization).toBe('Bearer t1')
    expect(keyOf(seen[0] as IncomingMessage)).toBeUndefined()
    api.close()
  })

  it('never includes the request in its errors', async () => {
    const { url } = await serverThat(() => 'cut')
    const api = createApiClient({ servers: [url], giveUpAfterMs: 100, token: 'the-token' })
    const body = { card: { number: '4242424242424242' } }
    const problem = (await api.request({ ...write, body }).catch((error) => error)) as ApiProblem
    const everything = JSON.stringify({ ...problem, cause: problem.cause, stack: problem.stack })
    // The port may contain 4242.
    expect(everything.replaceAll(url, '')).not.toContain('4242')
    expect(everything).not.toContain('the-token')
    api.close()
  })
})

describe('paths', () => {
  it('leave out undefined parameters, and repeat lists', () => {
    const query = { category: 0, keyword: ['red', 'été'], condition: undefined }
    expect(pathWithQuery('/v1/items', query)).toBe(
      '/v1/items?category=0&keyword=red&keyword=%C3%A9t%C3%A9',
    )
    expect(pathWithQuery('/v1/items', {})).toBe('/v1/items')
  })
})

describe('a client for people', () => {
  it('leaves a server that no longer answers, without waiting for the end of the attempt', async () => {
    const stopped = await serverThat(() => 'hang')
    const good = await serverThat(() => ({ status: 200, body: { id: 1 } }))
    const changes: ServerChange[] = []
    while (changes.length === 0) {
      const api = createApiClient({
        servers: [stopped.url, good.url],
        probeIntervalMs: 50,
        giveUpAfterMs: 600_000,
        onServerChange: (change) => changes.push(change),
      })
      // The request would fail if it waited for the end of this attempt.
      await api.request({ method: 'get', path: '/v1/things', attemptTimeoutMs: 600_000 })
      api.close()
    }
    expect(changes[0]?.reason).toContain('no longer answers')
  })

  it('waits for a slow server that is alive', async () => {
    let release: (() => void) | undefined
    const server = createServer((request, response) => {
      if (request.url === '/livez') return void response.end()
      release = () => void response.writeHead(200).end('{}')
    })
    servers.push(server)
    const port = await listenLocally(server)
    let probes = 0
    server.on('request', ({ url }) => {
      if (url === '/livez' && ++probes === 3) release?.()
    })
    const api = createApiClient({ servers: [`http://127.0.0.1:${port}`], probeIntervalMs: 20 })
    expect(await api.request({ method: 'get', path: '/slow' })).toMatchObject({ attempts: 1 })
    api.close()
  })

  it.each([
    [2_000, 'whole'],
    [100, 'UNAVAILABLE'],
  ])('waits for an answer of %i bytes per second or gives up: %s [L14]', async (bytes, outcome) => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] })
    let isOver = false
    onTestFinished(() => {
      isOver = true
      vi.useRealTimers()
    })
    const server = createServer(async (_request, response) => {
      for (let second = 0; second < 60 && !isOver; second += 1) {
        vi.advanceTimersByTime(1_000)
        await new Promise((resolve) => response.write(' '.repeat(bytes), resolve))
        // The client is in this process, and reads it in the next turn.
        await nextTurn().then(() => nextTurn())
      }
      response.end('{}')
    })
    servers.push(server)
    const url = `http://127.0.0.1:${await listenLocally(server)}`
    const api = createApiClient({ servers: [url], attemptsMax: 1 })
    const ended = api.get('/v1/things').then(
      () => 'whole',
      ({ code }) => code,
    )
    expect(await ended.finally(api.close)).toBe(outcome)
  })

  it('reports when it waits, and can be aborted', async () => {
    const { url } = await serverThat(() => 'hang')
    const interruption = new AbortController()
    let waiting = 0
    const api = createApiClient({
      servers: [url],
      signal: () => interruption.signal,
      onCall: () => {
        waiting += 1
        return () => {
          waiting -= 1
        }
      },
    })
    const asked = api.request({ method: 'get', path: '/v1/things' })
    expect(waiting).toBe(1)
    const reason = new Error('enough')
    interruption.abort(reason)
    await expect(asked).rejects.toBe(reason)
    expect(waiting).toBe(0)
    api.close()
  })
})

describe('a server that reports an outage', () => {
  const paused = { status: 503, body: { code: 'UNAVAILABLE', detail: PAUSED, outage: true } }
  const writesAt = ({ seen }: { seen: IncomingMessage[] }) =>
    seen.filter(({ method }) => method === 'POST')
  const clientOf = (all: readonly { url: string }[], options: object = {}) =>
    createApiClient({ servers: all.map(({ url }) => url), beginsWithFirst: true, ...options })

  it('is passed over, and so is a silent one, if another one works', async () => {
    const cutOff = await serverThat(() => paused)
    const silent = await serverThat(() => 'hang')
    const good = await serverThat(() => ({ status: 201 }))
    const api = clientOf([cutOff, silent, cutOff, good])
    expect(await api.request(write)).toMatchObject({ status: 201, attempts: 3 })
    expect([api.server, writesAt(silent)]).toEqual([good.url, []])
    expect(new Set([cutOff, good].flatMap(writesAt).map(keyOf)).size).toBe(1)
  })

  it('ends the request if all say so, after few attempts', async () => {
    const all = [await serverThat(() => paused), await serverThat(() => paused)]
    await expect(clientOf(all).request(write)).rejects.toMatchObject({ detail: PAUSED })
    expect(all.flatMap(writesAt).length).toBeLessThanOrEqual(6)
  })

  it('does not hide that an earlier attempt may take effect', async () => {
    const all = [await serverThat(() => 'cut'), await serverThat(() => paused)]
    const detail = `${PAUSED} ${MAY_TAKE_EFFECT}`
    await expect(clientOf(all).request(write)).rejects.toMatchObject({ detail })
  })

  it('is waited for by a client that has its own time limit', async () => {
    const server = await serverThat(() => (server.seen.length <= 6 ? paused : { status: 201 }))
    const api = clientOf([server], { giveUpAfterMs: 60_000 })
    expect(await api.request(write)).toMatchObject({ attempts: 7 })
  })
})

describe('the fields of a problem', () => {
  /** The problem of a request whose attempts get these answers. */
  async function problemAfter(
    answers: ReturnType<Behaviour>[],
    method: 'get' | 'post' = 'post',
  ): Promise<unknown> {
    const attemptsMax = answers.length
    const { url } = await serverThat(() => answers.shift() ?? 'cut')
    const api = createApiClient({ servers: [url], attemptsMax })
    return await api.request({ method, path: '/v1/orders?limit=1' }).catch((error) => error)
  }

  it.each([
    [{ detail: 'Später', mayTakeEffect: true, awaitsUpgrade: true }, true, true],
    [{ detail: MAY_TAKE_EFFECT, mayTakeEffect: false }, false, false],
    [{ detail: AWAITS_UPGRADE }, false, false],
  ])('do not depend on the words of %j', async (body, mayTakeEffect, awaitsUpgrade) => {
    const fields = { mayTakeEffect, awaitsUpgrade }
    const problem = await problemAfter([{ status: 503, body: { code: 'UNAVAILABLE', ...body } }])
    expect(problem).toMatchObject({ ...fields, body: fields })
  })

  it.each([
    ['post', 503, 'OVERLOADED', true],
    ['post', 429, 'RATE_LIMITED', true],
    ['post', 409, 'OUT_OF_STOCK', false],
    ['get', 503, 'OVERLOADED', false],
  ] as const)(
    'cover a lost %s that is followed by %i',
    async (method, status, code, mayTakeEffect) => {
      const last = { status, body: { code, mayTakeEffect: false } }
      expect(await problemAfter(['cut', last], method)).toMatchObject({ code, mayTakeEffect })
    },
  )

  it.each([
    ['post', { code: 'INTERNAL', mayTakeEffect: true }, true],
    ['post', {}, true],
    ['post', { code: 'INTERNAL', mayTakeEffect: false }, false],
    ['get', { code: 'INTERNAL' }, false],
  ] as const)('say whether a %s is open after a 500 with %j', async (method, body, isOpen) => {
    const problem = await problemAfter([{ status: 500, body }], method)
    expect(problem).toMatchObject({ mayTakeEffect: isOpen, body: { mayTakeEffect: isOpen } })
  })
})
