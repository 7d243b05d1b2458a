/** The client on lines of every speed. The clock and the network are both simulated. */
import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'
import axios, { type AxiosResponse } from 'axios'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { type ApiRequest, type ClientOptions, createApiClient } from './http-client.ts'
import { probeTimeoutMs } from './watch.ts'

type Server = {
  /** Default: that of the line. Infinity: it hangs. */
  readonly probeMs?: number
  /** Until the whole answer has arrived. Default: as for a probe. */
  readonly answerMs?: number
  /** It refuses connections. */
  readonly isDown?: true
  readonly status?: number
  readonly body?: object
}

const { adapter } = axios.defaults

beforeEach(() => {
  vi.useFakeTimers()
  // Fake timers do not reach a function that is imported from this module by its name.
  vi.spyOn(timers, 'setTimeout').mockImplementation(
    (durationMs) => new Promise((resolve) => setTimeout(resolve, durationMs)),
  )
  syncBuiltinESMExports()
})

afterEach(() => {
  Object.assign(axios.defaults, { adapter })
  vi.restoreAllMocks()
  vi.useRealTimers()
  syncBuiltinESMExports()
})

function connect(latencyMs: number, servers: Server[], options: Partial<ClientOptions> = {}) {
  const sent: string[] = []
  axios.defaults.adapter = (config) => {
    const { url = '', signal, timeout } = config
    sent.push(url)
    const server = servers[Number.parseInt(url, 10)] ?? {}
    if (server.isDown) return Promise.reject(new Error('ECONNREFUSED'))
    const { probeMs = latencyMs, answerMs = probeMs, status = 200 } = server
    const durationMs = url.endsWith('/livez') ? probeMs : answerMs
    return new Promise<AxiosResponse>((resolve, reject) => {
      const response = { status, statusText: '', data: server.body ?? {}, headers: {}, config }
      if (durationMs < Infinity) setTimeout(resolve, durationMs, response)
      if (timeout) setTimeout(reject, timeout)
      signal?.addEventListener?.('abort', reject)
    })
  }
  const urls = servers.map((_, index) => String(index))
  const client = createApiClient({ servers: urls, beginsWithFirst: true, ...options })
  async function ask(request: Partial<ApiRequest> = {}) {
    const sinceMs = Date.now()
    const outcome = client
      .request({ method: 'get', path: '/v1/things', ...request })
      .then(
        ({ attempts }) => ({ attempts }),
        ({ code }) => ({ code }),
      )
      .then((end) => ({ ...end, server: client.server, tookMs: Date.now() - sinceMs }))
    await vi.runAllTimersAsync()
    return await outcome
  }
  return { ask, sent }
}

const ofPage = { probeIntervalMs: 1_000 }
const hung: Server = { probeMs: Infinity }
const photo = { method: 'post', body: { base64: 'A'.repeat(340_000) } } as const

describe('on a fast line [L14]', () => {
  it('a page leaves a hung server after 2 s, for one that answers', async () => {
    const { ask } = connect(20, [hung, hung, {}, hung], ofPage)
    expect(await ask()).toEqual({ attempts: 2, server: '2', tookMs: 2_020 })
  })

  it.each([
    ['a read', {}],
    ['a photo', photo],
  ])('a program leaves it with %s after 8 s', async (_, request) => {
    const { ask } = connect(20, [hung, {}])
    expect(await ask(request)).toEqual({ attempts: 2, server: '1', tookMs: 8_020 })
  })

  it('slow answers do not pass for a slow line', async () => {
    const servers: Server[] = [{ answerMs: 5_000 }, {}]
    const { ask } = connect(20, servers, ofPage)
    expect(await ask()).toMatchObject({ attempts: 1 })
    servers[0] = hung
    expect(await ask()).toMatchObject({ server: '1', tookMs: 2_020 })
  })

  it('one quick answer ends the patience that a slow line has taught', async () => {
    const servers: Server[] = [{ probeMs: 3_000 }, { probeMs: 3_000 }]
    const { ask } = connect(20, servers, ofPage)
    await ask()
    servers.fill({})
    await ask()
    servers[0] = hung
    expect(await ask()).toMatchObject({ server: '1', tookMs: 2_020 })
  })

  it('the late answer of a server that was paused does not pass for a slow line', async () => {
    const servers: Server[] = [{ probeMs: 10_000 }, {}]
    const { ask } = connect(20, servers, ofPage)
    expect(await ask()).toMatchObject({ server: '1' })
    servers.splice(0, 2, {}, hung)
    expect(await ask()).toEqual({ attempts: 2, server: '0', tookMs: 2_020 })
  })

  it('a hung server is left when another one has started meanwhile', async () => {
    const servers: Server[] = [hung, { isDown: true }]
    const { ask } = connect(20, servers, ofPage)
    setTimeout(() => servers.splice(1, 1, {}), 2_000)
    const outcome = await ask()
    expect(outcome).toMatchObject({ attempts: 2, server: '1' })
    expect(outcome.tookMs).toBeLessThan(4_000)
  })

  it('an interval of 0 turns the probes off', async () => {
    const { ask, sent } = connect(20, [{ answerMs: 5_000 }], { probeIntervalMs: 0 })
    await ask()
    expect(sent).toEqual(['0/v1/things'])
  })

  it.each([
    ['a read', {}, 20_000],
    ['a photo', photo, 20_000],
    ['a download that may take long', { lineMs: 900_000 }, 45_000],
  ])('%s fails in time if all servers hang', async (_, request, withinMs) => {
    const { ask } = connect(20, [hung, hung], ofPage)
    const outcome = await ask(request)
    expect(outcome).toMatchObject({ code: 'UNAVAILABLE' })
    expect(outcome.tookMs).toBeLessThan(withinMs + 1_000)
  })
})

describe('on a slow line [L14]', () => {
  it.each([
    [2_000, 1],
    [2_000, 4],
    [6_000, 1],
    [6_000, 4],
  ])('of %i ms, a page stays with the first of %i servers', async (latencyMs, count) => {
    const { ask, sent } = connect(latencyMs, Array(count).fill({}), ofPage)
    expect(await ask()).toEqual({ attempts: 1, server: '0', tookMs: latencyMs })
    // It has learnt the line, and needs no more probes.
    sent.length = 0
    await ask()
    expect(sent).toEqual(['0/v1/things'])
  })

  it('the time that a server may take comes on top of the latency', async () => {
    const { ask } = connect(2_000, [{ answerMs: 12_000 }], ofPage)
    expect(await ask()).toMatchObject({ attempts: 1 })
  })

  it('the last server that may live is not left', async () => {
    const { ask } = connect(20, [{ probeMs: 5_000 }, hung], ofPage)
    expect(await ask()).toEqual({ attempts: 1, server: '0', tookMs: 5_000 })
  })

  it('a hung server is still left', async () => {
    const { ask } = connect(2_000, [hung, {}], ofPage)
    expect(await ask()).toEqual({ attempts: 2, server: '1', tookMs: 11_000 })
  })

  it('a server that is cut off is passed over', async () => {
    const cutOff = { status: 503, body: { code: 'UNAVAILABLE', outage: true } }
    const { ask } = connect(2_000, [cutOff, {}])
    expect(await ask()).toMatchObject({ attempts: 2, server: '1' })
  })

  it.each([
    ['a page', ofPage],
    ['a program', {}],
  ])('%s sends a photo for as long as the lowest rate needs', async (_, options) => {
    const slow = connect(2_000, [{ answerMs: 300_000 }, {}], options)
    expect(await slow.ask(photo)).toEqual({ attempts: 1, server: '0', tookMs: 300_000 })
    const tooSlow = connect(2_000, [{ answerMs: 400_000 }, {}], options)
    expect(await tooSlow.ask(photo)).toMatchObject({ attempts: 2, server: '1' })
  })
})

it('gives a probe from a queue five seconds, and those of pages and command lines one', () => {
  expect([15_000, 1_000, 1_500].map(probeTimeoutMs)).toEqual([5_000, 1_000, 1_000])
})
