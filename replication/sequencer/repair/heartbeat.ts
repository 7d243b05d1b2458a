/**
 * When a member of a view sends its status although nothing is new: as a heartbeat when it is idle,
 * and as a probe when its own work makes no progress. Then a datagram may have been lost, and
 * nobody has noticed.
 */
import { backoff } from '../../../common/backoff.ts'
import { ShortestTime } from '../../shortest-time.ts'
import { type SequencerConfig, ticksOf } from '../config.ts'

type Timing = Pick<
  SequencerConfig,
  'failureTimeoutMs' | 'heartbeatMs' | 'probeMinMs' | 'repairBackoffMaxMs' | 'tickMs'
>

type ProbeTiming = {
  readonly minMs: number
  /** Repetitions back off up to this wait, unless the first one was longer. */
  readonly backoffMaxMs: number
  readonly maxMs: number
}

export class Heartbeat {
  /** Own requests that are not ordered yet. */
  readonly ordering: Probe
  /** Own entries that are not stable yet. */
  readonly stability: Probe
  readonly #everyTicks: number
  #lastSentTick: number

  constructor(timing: Timing, now: number) {
    const { failureTimeoutMs: maxMs, heartbeatMs, probeMinMs: minMs, repairBackoffMaxMs } = timing
    const backoffMaxMs = Math.min(heartbeatMs, repairBackoffMaxMs)
    this.ordering = new Probe({ minMs, backoffMaxMs, maxMs })
    this.stability = new Probe({ minMs, backoffMaxMs, maxMs })
    this.#everyTicks = ticksOf(heartbeatMs, timing)
    this.#lastSentTick = now
  }

  /** When one of the probes is due. Infinity: all work is done. */
  get dueAtMs(): number {
    return Math.min(this.ordering.dueAtMs, this.stability.dueAtMs)
  }

  statusSent(now: number): void {
    this.#lastSentTick = now
  }

  isDue(now: number): boolean {
    return now - this.#lastSentTick >= this.#everyTicks
  }
}

/** Where some work has begun, and where it is finished: numbers that only grow. */
export type Progress = { readonly begun: number; readonly finished: number }

/**
 * A tail loss probe (RFC 8985, section 7): the last datagram was lost, so no later one reveals the
 * loss. The probe is due after twice the time that such work usually takes, so that slow disks and
 * long paths do not trigger it. Without progress it repeats, each time after twice as long.
 */
export class Probe {
  readonly #timing: ProbeTiming
  /** The piece of work whose time is measured. */
  #timed: { readonly upTo: number; readonly sinceMs: number } | undefined
  readonly #shortestMs: ShortestTime
  #usualMs: number
  #finished = -Infinity
  #probes = 0
  #dueAtMs = Infinity

  constructor(timing: ProbeTiming) {
    this.#timing = timing
    this.#shortestMs = new ShortestTime(timing.maxMs)
    this.#usualMs = timing.minMs
  }

  /** When the probe is due, if there is no progress until then. Infinity: all work is finished. */
  get dueAtMs(): number {
    return this.#dueAtMs
  }

  /** True: there was no progress for too long. */
  isDue(progress: Progress, nowMs: number): boolean {
    const { begun, finished } = progress
    this.#measure(progress, nowMs)
    const isDone = finished >= begun
    if (isDone || finished > this.#finished || this.#dueAtMs === Infinity) {
      this.#finished = finished
      this.#probes = 0
      this.#dueAtMs = isDone ? Infinity : nowMs + this.#waitMs()
      return false
    }
    if (nowMs < this.#dueAtMs) return false
    this.#probes += 1
    this.#dueAtMs = nowMs + this.#waitMs()
    return true
  }

  /**
   * Work that needed a probe may have lost a datagram, which says nothing about its usual time.
   * But if all work needs one, the disks or the paths are slow. So it counts, up to a limit, and
   * the usual time is never below the shortest recent one.
   */
  #measure({ begun, finished }: Progress, nowMs: number): void {
    if (this.#timed !== undefined && finished >= this.#timed.upTo) {
      const tookMs = nowMs - this.#timed.sinceMs
      const countedMs = this.#probes === 0 ? tookMs : Math.min(tookMs, this.#usualMs * 1.5 + 1)
      this.#usualMs += (countedMs - this.#usualMs) / 8
      this.#shortestMs.sample(tookMs)
      this.#usualMs = Math.max(this.#usualMs, this.#shortestMs.value)
      this.#timed = undefined
    }
    if (finished < begun) this.#timed ??= { upTo: begun, sinceMs: nowMs }
  }

  #waitMs(): number {
    const { minMs, backoffMaxMs, maxMs } = this.#timing
    const firstMs = Math.min(Math.max(minMs, this.#usualMs * 2), maxMs)
    return backoff(this.#probes, { first: firstMs, max: Math.max(firstMs, backoffMaxMs) })
  }
}
