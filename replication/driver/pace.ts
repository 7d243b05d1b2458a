/**
 * Gives a core its ticks, and lets time run slower while the group is idle (docs/internals/decisions/0026).
 *
 * An idle member *rests*: it sleeps for 20 heartbeat intervals, or until something arrives. Then it
 * gets the ticks that it has missed, but at most those of one interval. So a group that rests sends
 * one heartbeat in 20. And the heartbeats of one busy member make time run for all the others.
 *
 * Ticks never come faster than real time. No protocol relies on their speed for safety.
 */
import type { Clock } from '../ports.ts'
import type { Activity } from '../protocol.ts'

const restHeartbeats = 20
/** A rest can delay a heartbeat by two intervals. That must not look like a failure. */
const timeoutHeartbeatsMin = 5

/** How often the protocol sends heartbeats, and after how long without one it suspects a member. */
export type Heartbeats = { readonly everyMs: number; readonly timeoutMs: number }

export type PaceOptions = {
  readonly clock: Clock
  readonly tickMs: number
  /** Without them, this member never rests. */
  readonly heartbeats?: Heartbeats | undefined
  readonly activity: () => Activity
  readonly tick: () => void
  /** Sends a message without content to all other members. */
  readonly wakeOthers: () => void
}

export class Pace {
  readonly #options: PaceOptions
  /** 0: this member never rests. */
  readonly #heartbeatTicks: number
  #timer: { cancel(): void }
  /** While it rests: up to this time it has had its ticks. */
  #tickedToMs: number | undefined
  #overdueTicks = 0

  constructor(options: PaceOptions) {
    const { clock, heartbeats, tickMs } = options
    const { everyMs = 0, timeoutMs = 0 } = heartbeats ?? {}
    const ticks = Math.ceil(everyMs / tickMs)
    this.#options = options
    this.#heartbeatTicks = timeoutMs >= timeoutHeartbeatsMin * ticks * tickMs ? ticks : 0
    this.#timer = clock.every(tickMs, () => this.#tick())
  }

  /** Call this before the core gets a message. */
  catchUp(): void {
    if (this.#tickedToMs === undefined) return
    const { clock, tickMs, tick } = this.#options
    const missed = Math.floor((clock.nowMs() - this.#tickedToMs) / tickMs)
    if (missed === 0) return
    this.#rest(this.#tickedToMs + missed * tickMs)
    for (let left = Math.min(missed, this.#heartbeatTicks); left > 0; left -= 1) tick()
  }

  /** Call this when the core has dealt with its inputs. Ends the rest if it is no longer idle. */
  update(): void {
    const { activity, clock, tickMs } = this.#options
    if (this.#tickedToMs === undefined || activity() === 'idle') return
    this.cancel()
    this.#timer = clock.every(tickMs, () => this.#tick())
  }

  cancel(): void {
    this.#timer.cancel()
    this.#tickedToMs = undefined
  }

  #tick(): void {
    const { activity, clock, tick, wakeOthers } = this.#options
    tick()
    if (this.#heartbeatTicks === 0) return
    const now = activity()
    if (now === 'idle') this.#rest(clock.nowMs())
    if (now === 'overdue' && this.#overdueTicks % this.#heartbeatTicks === 0) wakeOthers()
    this.#overdueTicks = now === 'overdue' ? this.#overdueTicks + 1 : 0
  }

  #rest(tickedToMs: number): void {
    const { clock, tickMs } = this.#options
    this.cancel()
    this.#tickedToMs = tickedToMs
    this.#timer = clock.every(restHeartbeats * this.#heartbeatTicks * tickMs, () => this.catchUp())
  }
}
