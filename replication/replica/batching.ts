/**
 * Lets writes that come while others are under way wait for them, and then go together, as TCP does
 * with small packets (Nagle's algorithm). They share every message, disk write and transaction at
 * every replica. A write that comes alone never waits.
 */
import type { Clock } from '../ports.ts'

/** More would save little, and a group works on several such batches at a time. */
const batchMax = 32
/** The writes under way may be stuck. */
const waitMaxMs = 50

export class Batching {
  readonly #clock: Clock
  readonly #waiting: (() => void)[] = []
  #timer: { cancel(): void } | undefined
  /** The writes of the latest batch that have not ended. */
  #latest = { underWay: 0 }

  constructor(clock: Clock) {
    this.#clock = clock
  }

  run<T>(write: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const count = this.#waiting.push(() => this.#count(write).then(resolve, reject))
      if (count >= batchMax) this.#release()
      else if (count > 1) return
      // With those that have arrived in the same message.
      else if (this.#latest.underWay === 0) queueMicrotask(() => this.#release())
      else this.#timer = this.#clock.every(waitMaxMs, () => this.#release())
    })
  }

  async #count<T>(write: () => Promise<T>): Promise<T> {
    const batch = this.#latest
    try {
      return await write()
    } finally {
      batch.underWay -= 1
      if (this.#latest.underWay === 0) this.#release()
    }
  }

  #release(): void {
    this.#timer?.cancel()
    if (this.#waiting.length === 0) return
    this.#latest = { underWay: this.#waiting.length }
    for (const begin of this.#waiting.splice(0)) begin()
  }
}
