/**
 * What a client knows about its line to the servers: how slow it is, and who answers on it. See
 * docs/internals/decisions/0072.
 */
import type { AxiosInstance } from 'axios'
import { type LineTimes, lineTimes, sleep } from './client-runtime.ts'

/** A server answers a probe from its event loop alone, even under load. */
export const PROBE_PATIENCE_MS = 1_000
/** A late answer still tells how slow the line is, so a probe outlasts the patience with it. */
export const PROBE_TIMEOUT_MS = 20_000
/** Longer times come from a server that was paused, and say little about the line. */
const ROUND_TRIP_MAX_MS = 5_000
const DOWNLOAD_MAX_MS = 10_000
/** A new connection needs them for TCP, TLS, a preflight request, and the request itself. */
const ROUND_TRIPS = 4

/**
 * How long the line alone can hold up an answer. In a browser, a request may first wait for files
 * that have taken all connections. 0 on a fast line, for which the usual times are made.
 */
export function slackMsOf({ roundTripMs, downloadMs }: LineTimes): number {
  const slackMs =
    ROUND_TRIPS * Math.min(roundTripMs, ROUND_TRIP_MAX_MS) +
    2 * Math.min(downloadMs, DOWNLOAD_MAX_MS)
  return slackMs > PROBE_PATIENCE_MS ? slackMs : 0
}

export class Line {
  readonly #http: Pick<AxiosInstance, 'get'>
  readonly #times: LineTimes = lineTimes()
  /** Those under way, by server. All waiting requests share them. */
  readonly #probes = new Map<string, Promise<boolean>>()
  #probeAnsweredAtMs = -Infinity

  constructor(http: Pick<AxiosInstance, 'get'>) {
    this.#http = http
  }

  get slackMs(): number {
    return slackMsOf(this.#times)
  }

  /** A slow answer may be the server's fault. So it can only show that the line is faster. */
  noteAnswer(durationMs: number): void {
    this.#times.roundTripMs = Math.min(this.#times.roundTripMs, durationMs)
  }

  /** Resolves with whether the server answers at all. Never rejects. */
  probe(server: string): Promise<boolean> {
    const probe = this.#probes.get(server) ?? this.#measure(server)
    this.#probes.set(server, probe)
    return probe
  }

  async #measure(server: string): Promise<boolean> {
    const sentAtMs = performance.now()
    const isAnswered = await this.#http.get(`${server}/livez`, { timeout: PROBE_TIMEOUT_MS }).then(
      () => true,
      () => false,
    )
    this.#probes.delete(server)
    if (!isAnswered) return false
    const nowMs = performance.now()
    // If another server has answered meanwhile, the delay may be this server's and not the line's.
    if (this.#probeAnsweredAtMs > sentAtMs) this.noteAnswer(nowMs - sentAtMs)
    else this.#times.roundTripMs = nowMs - sentAtMs
    this.#probeAnsweredAtMs = nowMs
    return true
  }

  /** Whether `server` answers about as soon as `known` does, which has just answered. */
  async keepsUp(server: string, known: string): Promise<boolean> {
    const decided = new AbortController()
    const wait = (durationMs: number) => sleep(durationMs, undefined, { signal: decided.signal })
    const isLate = async (): Promise<false> => {
      await Promise.all([wait(PROBE_PATIENCE_MS), this.probe(known)])
      await wait(this.slackMs)
      return false
    }
    return await Promise.race([this.probe(server), isLate()]).finally(() => decided.abort())
  }
}
