/** Sends a request once, to one server, and says whether another server may answer instead. */
import { type AxiosInstance, type AxiosResponse, isAxiosError } from 'axios'
import { problemOf } from './answer.ts'
import { ApiProblem, type ProblemBody } from './api-problem.ts'
import { countingReceived } from './client-runtime.ts'
import type { Line } from './line.ts'
import type { ApiRequest } from './request.ts'
import { Watch, type WatchOptions } from './watch.ts'

/**
 * Longer than a server takes to report a failure (6 s), because its reason tells more than a
 * timeout.
 */
export const ATTEMPT_TIMEOUT_MS = 8_000
/** Such a body fits into the first packets of a connection, so sending it takes no time of its own. */
const SMALL_BODY_BYTES = 8_192
/**
 * Another server may answer instead: the statuses of the errors that errorTable marks `elsewhere`.
 * Not by code, because a proxy answers without one.
 */
const tryElsewhere: ReadonlySet<number> = new Set([502, 503, 504])

/**
 * Why there is no response. Contains nothing of the request, which may have a password or a card.
 */
class NotReached extends Error {
  override readonly name = 'NotReached'
}

function unreached(server: string, reason: string): ApiProblem {
  const detail = `${server} cannot be reached (${reason})`
  const body = { title: 'No server answers', code: 'UNAVAILABLE', detail }
  return new ApiProblem(503, body, undefined, new NotReached(reason))
}

export const isUnreached = (result: unknown): boolean =>
  result instanceof ApiProblem && result.cause instanceof NotReached

/** Whether a write may take effect after this attempt. A problem without a code comes from a proxy. */
export function leavesDoubt(result: AxiosResponse | ApiProblem): boolean {
  if (!(result instanceof ApiProblem))
    return result.status === 500 && hasUnknownOutcome(result.data)
  if (result.cause instanceof NotReached) return result.cause.message !== 'ECONNREFUSED'
  return result.body.code === undefined || result.mayTakeEffect
}

/** For a 500. A proxy sends no such field, and may have passed the write on. */
const hasUnknownOutcome = (body: ProblemBody | null | undefined): boolean =>
  body?.mayTakeEffect ?? true

type AttemptOptions = Pick<WatchOptions, 'server' | 'others' | 'probeIntervalMs'> & {
  readonly http: AxiosInstance
  readonly line: Line
  readonly headers: Record<string, string>
  readonly leftMs: number
  readonly signal: AbortSignal | undefined
}

export type Attempt = {
  /** The final response, or a problem when another server may answer instead. */
  readonly result: AxiosResponse | ApiProblem
  /** How much of its time went into sending and receiving. */
  readonly transferMs: number
  /** A server that has answered while this one was silent. */
  readonly alive: string | undefined
}

export async function attempt(request: ApiRequest, options: AttemptOptions): Promise<Attempt> {
  const { http, line, server, others, headers, signal } = options
  const { method, path, body, file } = request
  signal?.throwIfAborted()
  const ended = new AbortController()
  let alive: string | undefined
  const limits = limitsOf(request, options)
  const giveUp = (answering?: string): void => {
    alive = answering
    ended.abort()
  }
  const watch = new Watch({ ...limits, line, server, others, giveUp })
  const endsWith = (result: Attempt['result']): Attempt => ({
    result,
    transferMs: watch.transferMs,
    alive,
  })
  const isStream = file?.as === 'stream'
  const sentAtMs = performance.now()
  try {
    const response = await http.request({
      method,
      url: server + path,
      ...(body === undefined ? {} : { data: body }),
      headers,
      // biome-ignore lint/plugin: both signals stay in use until the end (see platform/abort.ts).
      signal: signal ? AbortSignal.any([ended.signal, signal]) : ended.signal,
      ...(file && { responseType: file.as }),
      ...(limits.upload && { onUploadProgress: () => watch.noteSending() }),
      ...(!isStream && countingReceived((bytes) => watch.noteReceived(bytes))),
    })
    line.noteAnswer(performance.now() - sentAtMs)
    return endsWith(await resultOf(response, server, file))
  } catch (cause) {
    signal?.throwIfAborted()
    if (alive !== undefined) return endsWith(unreached(server, 'it no longer answers'))
    if (ended.signal.aborted) return endsWith(unreached(server, 'no answer in time'))
    // An axios error contains the request, with its password or card, and must not get into a log.
    const reported = isAxiosError(cause) ? (cause.code ?? cause.message) : String(cause)
    return endsWith(unreached(server, reported))
  } finally {
    watch.stop()
  }
}

/**
 * The time for an attempt cannot tell a hung server from one that keeps the request in a queue, or
 * still receives its large body. Probes do, so those requests always have them.
 */
function limitsOf(
  { body, attemptTimeoutMs = ATTEMPT_TIMEOUT_MS, lineMs = 0 }: ApiRequest,
  { leftMs, probeIntervalMs }: AttemptOptions,
): Pick<WatchOptions, 'timeoutMs' | 'queuedMs' | 'probeIntervalMs' | 'upload'> {
  const bytes = sizeOf(body)
  const isLarge = bytes > SMALL_BODY_BYTES
  // With the time for the probe, a hung server is left after attemptTimeoutMs.
  const ofUpload = isLarge ? 0.75 * attemptTimeoutMs : undefined
  return {
    timeoutMs: Math.max(1, Math.min(attemptTimeoutMs, leftMs)),
    queuedMs: lineMs,
    probeIntervalMs: probeIntervalMs || (lineMs > 0 ? attemptTimeoutMs : ofUpload),
    upload: isLarge ? { bytes, timeoutMs: leftMs } : undefined,
  }
}

/** Text counts a byte for each character, which is near enough. */
function sizeOf(body: unknown): number {
  if (body instanceof ArrayBuffer || ArrayBuffer.isView(body)) return body.byteLength
  return body === undefined ? 0 : JSON.stringify(body).length
}

async function resultOf(
  response: AxiosResponse,
  server: string,
  file: ApiRequest['file'],
): Promise<Attempt['result']> {
  // The network or a busy machine has held the request up. This answer has no problem document.
  if (response.status === 408) return unreached(server, 'the request did not arrive in time')
  if (file && !String(response.headers['content-type']).startsWith(file.type)) {
    response.data = await problemIn(response.data)
  }
  return tryElsewhere.has(response.status) ? problemOf(response) : response
}

/** Reads what has come instead of a file. */
async function problemIn(bytes: ArrayBuffer): Promise<unknown> {
  return await new Response(bytes).json().catch(() => 'not JSON')
}
