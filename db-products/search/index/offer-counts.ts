/** Counts the items that each seller has on sale, while the search index follows them. */
import { IdSet } from '../../../common/id-set.ts'

export class OfferCounts {
  /** Those with at least one. */
  readonly sellers = new IdSet()
  readonly #counts = new Map<number, number>()

  /** For each change of an item. A new one was not on sale. */
  note(sellerId: number, onSale: { readonly before: boolean; readonly after: boolean }): void {
    if (onSale.before === onSale.after) return
    const count = (this.#counts.get(sellerId) ?? 0) + (onSale.after ? 1 : -1)
    this.#counts.set(sellerId, count)
    this.sellers.set(sellerId, count > 0)
  }
}
