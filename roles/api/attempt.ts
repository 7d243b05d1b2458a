/** Sends a request once, to one server, and says whether another server may answer instead. */
import { type AxiosInstance, type AxiosResponse, isAxiosError } from 'axios'
import { problemOf } from './answer.ts'
import { ApiProblem, type ProblemBody } from './api-problem.ts'
import { sleep } from './client-runtime.ts'
import type { ApiRequest } from './request.ts'

/**
 * Longer than a server takes to report a failure (6 s), because its reason tells more than a
 * timeout.
 */
export const ATTEMPT_TIMEOUT_MS = 8_000
/** A server answers this probe from its event loop alone, even under load. */
const PROBE_TIMEOUT_MS = 1_000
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

/** For a 500. Proxies and servers up to 0.4.0 send no field, and may have begun the write. */
function hasUnknownOutcome(body: ProblemBody | null | undefined): boolean {
  return body?.mayTakeEffect ?? (body?.code ?? 'INTERNAL') === 'INTERNAL'
}

type AttemptOptions = {
  readonly headers: Record<string, string>
  readonly leftMs: number
  readonly signal: AbortSignal | undefined
  readonly probeIntervalMs: number | undefined
}

/** Returns the final response, or a problem when another server may answer instead. */
export async function attempt(
  http: AxiosInstance,
  server: string,
  { method, path, body, attemptTimeoutMs = ATTEMPT_TIMEOUT_MS, lineMs, file }: ApiRequest,
  { headers, leftMs, signal, probeIntervalMs }: AttemptOptions,
): Promise<AxiosResponse | ApiProblem> {
  signal?.throwIfAborted()
  const intervalMs = probeIntervalMs ?? (lineMs && attemptTimeoutMs)
  const watch = intervalMs ? watchServer(http, server, intervalMs) : undefined
  const signals = [watch?.gone, signal].filter((one) => one !== undefined)
  try {
    const response = await http.request({
      method,
      url: server + path,
      ...(body === undefined ? {} : { data: body }),
      headers,
      timeout: Math.max(1, Math.min(attemptTimeoutMs, leftMs)) + (lineMs ?? 0),
      // biome-ignore lint/plugin: both signals stay in use until the end (see platform/abort.ts).
      ...(signals.length > 0 && { signal: AbortSignal.any(signals) }),
      ...(file && { responseType: file.as }),
    })
    // The network or a busy machine has held the request up. This answer has no problem document.
    if (response.status === 408) return unreached(server, 'the request did not arrive in time')
    if (file && !String(response.headers['content-type']).startsWith(file.type)) {
      response.data = await problemIn(response.data)
    }
    return tryElsewhere.has(response.status) ? problemOf(response) : response
  } catch (cause) {
    signal?.throwIfAborted()
    // An axios error contains the request, with its password or card, and must not get into a log.
    const reported = isAxiosError(cause) ? (cause.code ?? cause.message) : String(cause)
    return unreached(server, watch?.gone.aborted ? 'it no longer answers' : reported)
  } finally {
    watch?.stop()
  }
}

/**
 * Tells a slow server from one that has gone without closing its connections, because its process
 * is paused or its machine has lost power. Probes the server at the interval, and
 * aborts `gone` when a probe fails.
 */
function watchServer(
  http: AxiosInstance,
  server: string,
  intervalMs: number,
): { readonly gone: AbortSignal; stop(): void } {
  const gone = new AbortController()
  const stopped = new AbortController()
  const timeout = probeTimeoutMs(intervalMs)
  const watch = async (): Promise<void> => {
    const { signal } = stopped
    try {
      for (;;) {
        await sleep(intervalMs, undefined, { signal })
        await http.get(`${server}/livez`, { timeout, signal })
      }
    } catch {
      if (!signal.aborted) gone.abort()
    }
  }
  void watch()
  return { gone: gone.signal, stop: () => stopped.abort() }
}

/** Longer for the rare probes from a line: in a rush, a false alarm would cost the place in it. */
export const probeTimeoutMs = (intervalMs: number): number =>
  Math.max(PROBE_TIMEOUT_MS, Math.floor(intervalMs / 3))

export function isAlive(http: AxiosInstance, server: string): Promise<boolean> {
  return http.get(`${server}/livez`, { timeout: PROBE_TIMEOUT_MS }).then(
    () => true,
    () => false,
  )
}

/** Reads what has come instead of a file. */
async function problemIn(bytes: ArrayBuffer): Promise<unknown> {
  return await new Response(bytes).json().catch(() => 'not JSON')
}
