/** The terms of the items of a segment that are new or edited, until postings.ts packs them. */
import { HashTable } from './hash-table.ts'

/** An entry says that a place has a term. Entries are numbered from 1, and never removed. */
export class WaitingTerms {
  /** By place: its first entry that counts. 0: the item does not wait. */
  readonly firstEntries: Int32Array
  /** For each term, its latest entry. */
  readonly #latest = new HashTable()
  /** For each entry, its place and the entry before it with the same term. */
  #entries = new Int32Array(256)
  /** With those that no longer count. */
  entryCount = 0
  itemCount = 0

  constructor(places: number) {
    this.firstEntries = new Int32Array(places)
  }

  set(place: number, hashes: readonly number[]): void {
    if (this.firstEntries[place] === 0) this.itemCount += 1
    this.firstEntries[place] = this.entryCount + 1
    const needed = 2 * (this.entryCount + hashes.length + 1)
    if (needed > this.#entries.length) {
      const larger = new Int32Array(2 * needed)
      larger.set(this.#entries)
      this.#entries = larger
    }
    for (const hash of hashes) {
      this.entryCount += 1
      this.#entries[2 * this.entryCount] = place
      this.#entries[2 * this.entryCount + 1] = this.#latest.swap(hash, this.entryCount)
    }
  }

  hashes(): Float64Array {
    return this.#latest.hashes().sort()
  }

  has(hash: number): boolean {
    for (let entry = this.#latest.get(hash); entry !== 0;) {
      if (entry >= (this.firstEntries[this.#entries[2 * entry] as number] as number)) return true
      entry = this.#entries[2 * entry + 1] as number
    }
    return false
  }

  /** In the order in which they were set. */
  placesOf(hash: number): number[] {
    const places: number[] = []
    for (let entry = this.#latest.get(hash); entry !== 0;) {
      const place = this.#entries[2 * entry] as number
      if (entry >= (this.firstEntries[place] as number)) places.push(place)
      entry = this.#entries[2 * entry + 1] as number
    }
    return places.reverse()
  }
}
