/**
 * A Map whose entries weigh at most `max` together, by default 1 each. A new entry replaces the least
 * recently used ones.
 */
export class LruMap<Key, Value> {
  readonly #max: number
  readonly #weightOf: (value: Value) => number
  /** A key moves to the end of a Map only if it is deleted and set again. */
  readonly #entries = new Map<Key, Value>()
  #weight = 0

  /** The weight of a value must never change. */
  constructor(max: number, weightOf: (value: Value) => number = () => 1) {
    this.#max = max
    this.#weightOf = weightOf
  }

  get weight(): number {
    return this.#weight
  }

  get(key: Key): Value | undefined {
    const value = this.#entries.get(key)
    if (value === undefined) return undefined
    this.#entries.delete(key)
    this.#entries.set(key, value)
    return value
  }

  set(key: Key, value: Value): void {
    this.delete(key)
    this.#entries.set(key, value)
    this.#weight += this.#weightOf(value)
    while (this.#weight > this.#max) {
      const [oldest] = this.#entries.keys()
      this.delete(oldest as Key)
    }
  }

  delete(key: Key): void {
    const value = this.#entries.get(key)
    if (this.#entries.delete(key)) this.#weight -= this.#weightOf(value as Value)
  }

  /** The least recently used first. This does not count as use. */
  [Symbol.iterator](): Iterator<[Key, Value]> {
    return this.#entries.entries()
  }
}
