/**
 * The shortest of the latest times that an answer took, like TCP's min_RTT (RFC 8985). Loss and load
 * delay only some answers, but distance delays all. So a timeout that is extended by this time fits
 * members that are far apart, and stays short on a local network.
 */

/** The first answer alone may have been slow for any reason. */
const samplesMin = 2

export class ShortestTime {
  readonly #limit: number
  readonly #samplesMax: number
  readonly #samples: number[] = []
  #count = 0
  #value = 0

  /** `limit` bounds the value. It has the unit of the samples: ticks or milliseconds. */
  constructor(limit: number, samplesMax = 8) {
    this.#samplesMax = samplesMax
    this.#limit = limit
  }

  /** 0 until there are enough samples. */
  get value(): number {
    return this.#value
  }

  /**
   * Measure from the first question, even if it was repeated. That can only be too long, so Karn's
   * rule is not needed, and a timeout that is too short cannot keep itself from growing.
   */
  sample(time: number): void {
    this.#samples[this.#count % this.#samplesMax] = time
    this.#count += 1
    if (this.#count >= samplesMin) this.#value = Math.min(this.#limit, ...this.#samples)
  }
}
