/**
 * What repair has learnt about the path to one member: how long an answer takes (smoothed, with
 * its variation, as in RFC 6298), and how much datagrams overtake each other (as RACK, RFC 8985).
 */
import { ShortestTime } from '../../shortest-time.ts'

/** Assumed until something was measured. */
const initialMs = 2
/** Timers and the scheduler add this much anyway. */
const granularityMs = 0.1
/** The reorder window grows in quarters of a round trip, up to two round trips. */
const reorderMaxSteps = 8
/** After this many answers that were needed, the window shrinks by a step. */
const answersPerStep = 32

export class RoundTrip {
  #smoothedMs = initialMs
  #variationMs = initialMs / 2
  #hasSample = false
  #reorderSteps = 0
  #neededAnswers = 0
  readonly #shortest: ShortestTime
  #timedRequestMs = -Infinity

  /** No path is taken to be longer than `limitMs`. */
  constructor(limitMs: number) {
    this.#shortest = new ShortestTime(limitMs)
  }

  /** No answer has lately come sooner. Next to nothing on a local network. */
  get shortestMs(): number {
    return this.#shortest.value
  }

  /** After this time an answer counts as lost. */
  get timeoutMs(): number {
    return this.#smoothedMs + Math.max(4 * this.#variationMs, granularityMs)
  }

  /**
   * How long to wait for something although a later datagram has arrived. 0 where datagrams arrive
   * in order, as they mostly do.
   */
  get reorderMs(): number {
    return (this.#reorderSteps * this.#smoothedMs) / 4
  }

  sample(ms: number): void {
    const error = Math.abs(ms - this.#smoothedMs)
    this.#smoothedMs = this.#hasSample ? this.#smoothedMs + (ms - this.#smoothedMs) / 8 : ms
    this.#variationMs = this.#hasSample
      ? this.#variationMs + (error - this.#variationMs) / 4
      : ms / 2
    this.#hasSample = true
  }

  /** Only the first answer to a request is timed: the later ones have waited behind it. */
  answerArrived(firstAskedMs: number, nowMs: number): void {
    if (firstAskedMs <= this.#timedRequestMs) return
    this.#timedRequestMs = firstAskedMs
    this.#shortest.sample(nowMs - firstAskedMs)
  }

  answerNeeded(): void {
    this.#neededAnswers += 1
    if (this.#neededAnswers % answersPerStep === 0) {
      this.#reorderSteps = Math.max(0, this.#reorderSteps - 1)
    }
  }

  /** What was asked for had only been overtaken. */
  askedTooSoon(): void {
    this.#reorderSteps = Math.min(reorderMaxSteps, this.#reorderSteps + 1)
    this.#neededAnswers = 0
  }
}
