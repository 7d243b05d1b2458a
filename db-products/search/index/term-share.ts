/** Bounds the memory that one seller's texts take in the index. A term costs up to 14 bytes. */

/** Once a seller's items have so many terms in all, each further one gets `termsBeyondShare`. */
const sellerShare = 5_000_000
const termsBeyondShare = 100

export class TermShare {
  readonly #share: number
  readonly #usedBySeller = new Map<number, number>()

  constructor(share = sellerShare) {
    this.#share = share
  }

  /** The first terms of an item that fit. `replaced`: how many it had taken before. */
  take(terms: readonly number[], sellerId: number, replaced: number): readonly number[] {
    const used = (this.#usedBySeller.get(sellerId) ?? 0) - replaced
    const taken = used < this.#share ? terms : terms.slice(0, termsBeyondShare)
    this.#usedBySeller.set(sellerId, used + taken.length)
    return taken
  }
}
