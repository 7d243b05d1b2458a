/**
 * The HTTP client that sellers' and buyers' clients use. When a server fails, it repeats the
 * request at another one, with the same idempotency key, until it has a final answer.
 */
import type { AxiosResponse } from 'axios'
import { backoff } from '../../common/backoff.ts'
import { MAY_TAKE_EFFECT } from '../../common/errors.ts'
import { type ApiAnswer, decimalsIn, finalAnswer, problemOf } from './answer.ts'
import { ApiProblem, inDoubt, isPaused } from './api-problem.ts'
import { ATTEMPT_TIMEOUT_MS, type Attempt, attempt, isUnreached, leavesDoubt } from './attempt.ts'
import { createHttpClient, randomInt, sleep } from './client-runtime.ts'
import { Line } from './line.ts'
import { passOver, type Tried } from './pass-over.ts'
import {
  type ApiRequest,
  headersOf,
  pathWithQuery,
  type Query,
  type ReadOptions,
} from './request.ts'

export { type ApiAnswer, type ApiRequest, pathWithQuery, type ReadOptions }

export type ServerChange = {
  readonly from: string
  readonly to: string
  readonly reason: string
  /** The code of the problem that has caused the change. */
  readonly code?: string
}

export type ClientOptions = {
  /** Base URLs: `http://127.0.0.1:5000`. */
  readonly servers: readonly string[]
  /** Begin with the first of them. Default: with any. */
  readonly beginsWithFirst?: boolean
  /** The token of an earlier session. */
  readonly token?: string | undefined
  /** Called when the client changes to another server. */
  readonly onServerChange?: (change: ServerChange) => void
  /** Certificates (PEM) to trust, if the servers have their own certificate authority. */
  readonly ca?: string | Uint8Array | undefined
  /**
   * How long a request may take in total, over all servers. Default: 20,000, or about a second if
   * all servers say that a group has no majority. A slow line adds the time that it needs.
   */
  readonly giveUpAfterMs?: number
  /** How often a request is sent at most. Default: until the time is up. */
  readonly attemptsMax?: number
  /**
   * How often to check that the server is alive while waiting for its response. If it is not, and
   * another one is, the client changes to that one, long before the attempt times out. Default: only
   * requests that may take long are checked.
   */
  readonly probeIntervalMs?: number
  /** Called when a request begins. It returns a function to call at the end. */
  readonly onCall?: () => () => void
  /** Aborts a request, which may still take effect. Called once for each request. */
  readonly signal?: () => AbortSignal
}

export type ApiClient = {
  /** Rejects with ApiProblem when the final status is not 2xx, or when no server answers. */
  request<Body>(request: ApiRequest): Promise<ApiAnswer<Body>>
  /** Like `request`, but resolves with only the body. */
  call<Body>(request: ApiRequest): Promise<Body>
  get<Body>(path: string, query?: Query, options?: ReadOptions): Promise<Body>
  /** Sent with every request. */
  token: string | undefined
  /** The server in use. */
  readonly server: string
  /** Undefined until a server has told them. */
  readonly currencyDecimals: number | undefined
  /** Closes idle connections. */
  close(): void
}

const GIVE_UP_AFTER_MS = 20_000
const PAUSE_MS = { first: 50, max: 1_000 }
/** These statuses end a request, but do not say what has become of its earlier attempts. */
const noVerdict: ReadonlySet<number> = new Set([401, 429, 500])

type Send = (server: number) => Promise<AxiosResponse | ApiProblem>

export function createApiClient(options: ClientOptions): ApiClient {
  const { servers, onServerChange, giveUpAfterMs = GIVE_UP_AFTER_MS } = options
  if (servers.length === 0) throw new RangeError('a client needs at least one server')
  const { http, close } = createHttpClient({ ca: options.ca, anyStatus: true })
  const line = new Line(http)
  let current = options.beginsWithFirst ? 0 : randomInt(0, servers.length)
  let currencyDecimals: number | undefined
  const serverAt = (index: number): string => servers[index % servers.length] ?? ''

  const waitsInOutage = options.giveUpAfterMs !== undefined || options.attemptsMax !== undefined

  const changeServer = (
    index: number,
    why: Pick<ServerChange, 'reason' | 'code'>,
    to?: number,
  ): void => {
    // Another request may have changed the server already.
    if (current !== index || servers.length === 1 || to === index) return
    current = to ?? (index + randomInt(1, servers.length)) % servers.length
    onServerChange?.({ from: serverAt(index), to: serverAt(current), ...why })
  }

  /** Asks the server in use. If that reports an outage, asks the others. */
  const askPastOutage = async (send: Send): Promise<Tried<AxiosResponse>> => {
    const first = { server: current, result: await send(current) }
    if (waitsInOutage || !isPaused(first.result)) return first
    const last = await passOver(first, {
      count: servers.length,
      isAlive: (index) => line.keepsUp(serverAt(index), serverAt(first.server)),
      send: (index) => send(index).then((result) => (isUnreached(result) ? undefined : result)),
    })
    const reason = 'it reaches no majority of a group'
    changeServer(first.server, { reason, code: 'UNAVAILABLE' }, last.server)
    return last
  }

  const ask = async <Body>(request: ApiRequest): Promise<ApiAnswer<Body>> => {
    let giveUpAtMs = Date.now() + giveUpAfterMs
    let mayStartOver = true
    const headers = headersOf(request, client.token)
    const signal = options.signal?.()
    let pauses = 0
    let answered: ApiProblem | undefined
    let attempts = 0
    let isInDoubt = false
    let last: Attempt | undefined
    const send: Send = async (index) => {
      attempts += 1
      const server = serverAt(index)
      last = await attempt(request, {
        http,
        line,
        server,
        others: servers.filter((other) => other !== server),
        headers,
        leftMs: giveUpAtMs - Date.now(),
        signal,
        probeIntervalMs: options.probeIntervalMs,
      })
      isInDoubt ||= request.method !== 'get' && leavesDoubt(last.result)
      return last.result
    }
    const withDoubt = (problem: ApiProblem, detailInDoubt?: string): ApiProblem =>
      isInDoubt ? inDoubt(problem, detailInDoubt) : problem
    for (;;) {
      const sentAtMs = Date.now()
      const { server: index, result } = await askPastOutage(send)
      if (!(result instanceof ApiProblem)) {
        currencyDecimals = decimalsIn(result) ?? currencyDecimals
        request.onAge?.(Number(result.headers.age ?? 0))
        if (noVerdict.has(result.status)) throw withDoubt(problemOf(result))
        return finalAnswer<Body>(result, attempts)
      }
      if (request.waitsForUpgrade === false && result.awaitsUpgrade) throw withDoubt(result)
      if (!waitsInOutage && isPaused(result)) {
        throw withDoubt(result, `${result.detail} ${MAY_TAKE_EFFECT}`)
      }
      const alive = last?.alive === undefined ? undefined : servers.indexOf(last.alive)
      changeServer(index, { reason: result.detail, code: result.code }, alive)
      // A long time in the line of a server that has then died must not count, and neither must a
      // long transfer. Once is enough.
      const lostMs = request.lineMs === undefined ? (last?.transferMs ?? 0) : Date.now() - sentAtMs
      if (mayStartOver && lostMs > ATTEMPT_TIMEOUT_MS) {
        giveUpAtMs += lostMs
        mayStartOver = false
      }
      // The reason that a server gave tells more than a timeout of the last attempt.
      if (!isUnreached(result)) answered = result
      // Also before it asks another server: all of them share the groups.
      const askedMs = result.code === 'OVERLOADED' ? (result.retryAfterSeconds ?? 0) * 1_000 : 0
      const pauseMs = backoff(pauses, PAUSE_MS)
      const isLate = Date.now() + askedMs + pauseMs >= giveUpAtMs + line.slackMs
      if (attempts === options.attemptsMax || isLate) throw withDoubt(answered ?? result)
      // Try each server once without a pause, unless they are busy.
      if (attempts >= servers.length || result.code === 'OVERLOADED') {
        await sleep(askedMs + randomInt(Math.ceil(pauseMs / 2), pauseMs + 1))
        signal?.throwIfAborted()
        pauses += 1
      }
    }
  }

  const client: ApiClient = {
    token: options.token,
    get server() {
      return serverAt(current)
    },
    get currencyDecimals() {
      return currencyDecimals
    },
    async request<Body>(request: ApiRequest): Promise<ApiAnswer<Body>> {
      const ended = request.isPatient ? undefined : options.onCall?.()
      try {
        return await ask<Body>(request)
      } finally {
        ended?.()
      }
    },
    call: async <Body>(request: ApiRequest) => (await client.request<Body>(request)).body,
    get: (path, query = {}, read = {}) =>
      client.call({ ...read, method: 'get', path: pathWithQuery(path, query) }),
    close,
  }
  return client
}
