/**
 * From the hash of a term to a number above 0. A Map would put each such key on the heap, which
 * makes indexing several times slower.
 */

const slotsMin = 256

export class HashTable {
  #hashes = new Float64Array(slotsMin)
  /** 0: the slot is free. At most half are in use. */
  #values = new Int32Array(slotsMin)
  size = 0

  /** 0 if there is none. */
  get(hash: number): number {
    return this.#values[this.#slotOf(hash)] as number
  }

  /** Returns the value that it has replaced, or 0. */
  swap(hash: number, value: number): number {
    const slot = this.#slotOf(hash)
    const before = this.#values[slot] as number
    this.#hashes[slot] = hash
    this.#values[slot] = value
    if (before === 0) this.size += 1
    if (2 * this.size > this.#values.length) this.#grow()
    return before
  }

  hashes(): Float64Array {
    const found = new Float64Array(this.size)
    for (let slot = 0, count = 0; count < found.length; slot += 1) {
      if (this.#values[slot] !== 0) found[count++] = this.#hashes[slot] as number
    }
    return found
  }

  /** It keeps its room. */
  clear(): void {
    this.#values.fill(0)
    this.size = 0
  }

  #slotOf(hash: number): number {
    const [hashes, values] = [this.#hashes, this.#values]
    const mask = values.length - 1
    let slot = Math.imul(hash, 0x9e3779b1) >>> Math.clz32(mask)
    while (values[slot] !== 0 && hashes[slot] !== hash) slot = (slot + 1) & mask
    return slot
  }

  #grow(): void {
    const [hashes, values] = [this.#hashes, this.#values]
    this.#hashes = new Float64Array(2 * hashes.length)
    this.#values = new Int32Array(2 * values.length)
    this.size = 0
    for (let slot = 0; slot < values.length; slot += 1) {
      if (values[slot] !== 0) this.swap(hashes[slot] as number, values[slot] as number)
    }
  }
}
