/**
 * Time in the driver: the system's clock, one timer for the deadlines of all callers, and one for
 * the core's own timeouts.
 */
import { assert } from '../../common/assert.ts'
import { type Deadline, remainingMs } from '../../common/deadline.ts'
import type { Clock } from '../ports.ts'

/** Its timers do not keep a process alive. */
export const systemClock: Clock = {
  nowMs: () => performance.now(),
  nowUnixMs: () => Date.now(),
  every(intervalMs, action) {
    const timer = setInterval(action, intervalMs)
    timer.unref()
    return { cancel: () => clearInterval(timer) }
  },
}

const beatMs = 500
const polls = new Set<() => void>()
let nextBeat: NodeJS.Timeout | undefined

/**
 * For work that is repeated, and may come a little early. Intervals that are multiples of 500 ms share
 * one timer, so that the process wakes once for all of them. It follows the wall clock, so that the
 * members of a group poll at the same moment.
 */
export const pollClock: Clock = {
  ...systemClock,
  every(intervalMs, action) {
    if (intervalMs % beatMs !== 0) return systemClock.every(intervalMs, action)
    let waitedMs = 0
    const poll = (): void => {
      waitedMs += beatMs
      if (waitedMs % intervalMs === 0) action()
    }
    polls.add(poll)
    if (nextBeat === undefined) nextBeat = awaitBeat()
    return { cancel: () => void polls.delete(poll) }
  },
}

function awaitBeat(): NodeJS.Timeout {
  const beat = (): void => {
    nextBeat = polls.size > 0 ? awaitBeat() : undefined
    for (const poll of polls) poll()
  }
  // A little after the beat, because timers may fire early.
  return setTimeout(beat, beatMs - (Date.now() % beatMs) + 5).unref()
}

/** Resolves after `durationMs`, or as soon as `signal` aborts. */
export function pause(clock: Clock, durationMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      timer.cancel()
      signal?.removeEventListener('abort', end)
      resolve()
    }
    const timer = clock.every(durationMs, end)
    signal?.addEventListener('abort', end)
  })
}

const waitMaxMs = 60 * 60 * 1_000

/** How long a caller with this deadline waits from now on: an hour at most, 0 if it has passed. */
export function waitMsUntil(deadline: Deadline, clock: Clock): number {
  return Math.min(remainingMs(deadline, clock.nowUnixMs()), waitMaxMs)
}

export interface Expiring {
  /** As in Clock.nowMs(). Must not change while the item is in the wheel. */
  readonly expiresAtMs: number
  /** Called once, after the wheel has removed the item. */
  expire(): void
}

type TimingWheelOptions = {
  readonly granularityMs: number
  readonly nowMs: number
  readonly slots?: number
}

/**
 * A hashed timing wheel (Varghese and Lauck, 1987): adding, removing and expiring an item cost
 * O(1), so 10,000 requests a second need no timer each. An item expires up to `granularityMs`
 * late, never early.
 */
export class TimingWheel {
  readonly #slots: readonly Set<Expiring>[]
  readonly #granularityMs: number
  /** All slots up to this turn have been visited. */
  #turn: number

  constructor({ granularityMs, nowMs, slots = 1_024 }: TimingWheelOptions) {
    this.#granularityMs = granularityMs
    this.#slots = Array.from({ length: slots }, () => new Set<Expiring>())
    this.#turn = Math.floor(nowMs / granularityMs)
  }

  add(item: Expiring): void {
    assert(this.#turnOf(item) > this.#turn, 'the deadline of a new item is in the future')
    this.#slotOf(item).add(item)
  }

  /** Does nothing if the item has expired or was never added. */
  remove(item: Expiring): void {
    this.#slotOf(item).delete(item)
  }

  /** Expires every item whose deadline is `nowMs` or earlier. */
  expire(nowMs: number): void {
    const until = Math.floor(nowMs / this.#granularityMs)
    // After a long pause, one round visits every slot.
    const from = Math.max(this.#turn + 1, until - this.#slots.length + 1)
    this.#turn = Math.max(this.#turn, until)
    for (let turn = from; turn <= until; turn += 1) {
      const slot = this.#slots[turn % this.#slots.length] as Set<Expiring>
      for (const item of slot) {
        if (this.#turnOf(item) > until) continue
        slot.delete(item)
        item.expire()
      }
    }
  }

  #turnOf(item: Expiring): number {
    return Math.ceil(item.expiresAtMs / this.#granularityMs)
  }

  #slotOf(item: Expiring): Set<Expiring> {
    return this.#slots[this.#turnOf(item) % this.#slots.length] as Set<Expiring>
  }
}

/** Timers are no finer than this. */
const timerGranularityMs = 1

export type CoreTimerOptions = {
  readonly clock: Clock
  /** See ProtocolCore.nextTimeoutAtMs(). */
  readonly nextTimeoutAtMs: () => number | undefined
  readonly onTimeout: () => void
}

/** Runs a timer only while the core has a timeout that cannot wait for the next tick. */
export class CoreTimer {
  readonly #options: CoreTimerOptions
  #timer: { readonly firesAtMs: number; cancel(): void } | undefined

  constructor(options: CoreTimerOptions) {
    this.#options = options
  }

  /** Call this whenever the core may have a new timeout. */
  update(): void {
    const atMs = this.#options.nextTimeoutAtMs()
    if (atMs === undefined) return
    if (this.#timer !== undefined && this.#timer.firesAtMs <= atMs + timerGranularityMs) return
    this.#start(atMs)
  }

  cancel(): void {
    this.#timer?.cancel()
    this.#timer = undefined
  }

  #start(atMs: number): void {
    this.cancel()
    const nowMs = this.#options.clock.nowMs()
    const waitMs = Math.max(timerGranularityMs, Math.ceil(atMs - nowMs))
    const timer = this.#options.clock.every(waitMs, () => this.#fire())
    this.#timer = { firesAtMs: nowMs + waitMs, cancel: () => timer.cancel() }
  }

  /** Under load the core has usually moved its timeout by now: then the timer starts again. */
  #fire(): void {
    this.cancel()
    const atMs = this.#options.nextTimeoutAtMs()
    if (atMs === undefined) return
    if (atMs <= this.#options.clock.nowMs()) this.#options.onTimeout()
    else this.#start(atMs)
  }
}
