/**
 * Time for the purchases' property test. Hours pass in milliseconds, and the seed decides the
 * order of events that happen at the same moment.
 */
import type { Random } from '../../../common/random.ts'

type Event = { readonly atMs: number; readonly order: number; readonly run: () => void }

export class VirtualTime {
  readonly #clock: { nowMs: number }
  /** The next one is the last. */
  readonly #events: Event[]
  readonly #random: Random

  constructor(random: Random, same?: VirtualTime) {
    this.#random = random
    this.#clock = same ? same.#clock : { nowMs: 0 }
    this.#events = same ? same.#events : []
  }

  /** The same time, for somebody whose events must not change the random numbers of the others. */
  drawingFrom(random: Random): VirtualTime {
    return new VirtualTime(random, this)
  }

  nowMs(): number {
    return this.#clock.nowMs
  }

  after(delayMs: number, run: () => void): void {
    const event = { atMs: this.#clock.nowMs + delayMs, order: this.#random.next(), run }
    let place = this.#events.length
    while (place > 0 && !isEarlier(event, this.#events[place - 1] as Event)) place -= 1
    this.#events.splice(place, 0, event)
  }

  /** Runs all events up to `untilMs`. Before each, all promises that can settle have settled. */
  async run(untilMs: number): Promise<void> {
    for (;;) {
      await new Promise((resolve) => setImmediate(resolve))
      const next = this.#events.at(-1)
      if (next === undefined || next.atMs > untilMs) return
      this.#events.pop()
      this.#clock.nowMs = next.atMs
      next.run()
    }
  }
}

function isEarlier(a: Event, b: Event): boolean {
  return a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order)
}
