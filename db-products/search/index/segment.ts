/** A part of the search index: items with consecutive serials, their terms, and what filters them. */
import type { ItemCondition, ItemRow } from '../../items/tables.ts'
import { brevityOf, marksOf, type Name } from './names.ts'
import { hasPlace, type Posting, Postings, segmentItems } from './postings.ts'

/** With this many terms in all its items a segment is full, too. Otherwise packing could take long. */
const termsMax = 1_500_000

export type IndexedItem = Pick<
  ItemRow,
  | 'serial'
  | 'seller_id'
  | 'name'
  | 'keywords'
  | 'details'
  | 'current_category'
  | 'condition'
  | 'price'
  | 'quantity'
  | 'up'
  | 'down'
> &
  Partial<Pick<ItemRow, 'hidden'>> & {
    readonly listing: { readonly id: number; readonly name?: string } | null
  }

export type Filters = {
  readonly category?: number | undefined
  readonly condition?: ItemCondition | undefined
  readonly minPrice?: number | undefined
  readonly maxPrice?: number | undefined
  readonly sellerId?: number | undefined
  /** Their items are hidden, although their rows may not say so yet. */
  readonly withoutSellers?: ReadonlySet<number> | undefined
}

const soldOut = -1
/** The ids of listings begin at 1. */
export const noListing = 0

/** All its arrays are by place. */
export class Segment {
  /** The serial of the item at place 0. */
  readonly firstSerial: number
  size = 0
  hasRoom = true
  /** Apart, so that new keywords for a thousand variants do not index their description again. */
  readonly named = new Postings()
  readonly described = new Postings()
  /** The terms in `named` that the item itself spells in another way. */
  readonly respelt = new Postings()
  /** Where words stand in the names, and how short these are: see names.ts. */
  readonly marked = new Postings()
  readonly brevities = new Uint8Array(segmentItems)
  /** Votes up minus votes down. */
  readonly votes = new Int32Array(segmentItems)
  /** Or `soldOut`, also for a hidden item. */
  readonly prices = new Float64Array(segmentItems)
  readonly listings = new Float64Array(segmentItems)
  readonly categories = new Uint8Array(segmentItems)
  /** No item is beyond these. */
  readonly bounds = { votesMax: 0, priceMin: Number.MAX_SAFE_INTEGER, priceMax: 0, brevityMax: 0 }
  /** Hashes of everything that these two come from, to notice an edit. */
  readonly nameHashes = new Float64Array(segmentItems)
  readonly descriptionHashes = new Float64Array(segmentItems)
  /** How many terms of its name and keywords are in the index, and how many of its description. */
  readonly namedBy = new Uint16Array(segmentItems)
  readonly describedBy = new Uint16Array(segmentItems)
  readonly #areNew = new Uint8Array(segmentItems)
  readonly #sellers = new Float64Array(segmentItems)

  constructor(firstSerial: number) {
    this.firstSerial = firstSerial
  }

  /** The item at the next place has been set, with its terms. */
  grow(): void {
    this.size += 1
    const terms = this.named.size + this.described.size
    if (this.size >= segmentItems || terms >= termsMax) this.close()
  }

  /** It gets no more items. */
  close(): void {
    this.hasRoom = false
    this.named.pack()
    this.described.pack()
    this.respelt.pack()
    this.marked.pack()
  }

  /** Everything but the terms. */
  set(place: number, item: IndexedItem): void {
    const { bounds } = this
    this.prices[place] = item.quantity > 0 && !item.hidden ? item.price : soldOut
    this.votes[place] = item.up - item.down
    this.listings[place] = item.listing?.id ?? noListing
    this.categories[place] = item.current_category
    this.#areNew[place] = Number(item.condition === 'new')
    this.#sellers[place] = item.seller_id
    bounds.votesMax = Math.max(bounds.votesMax, item.up - item.down)
    bounds.priceMin = Math.min(bounds.priceMin, item.price)
    bounds.priceMax = Math.max(bounds.priceMax, item.price)
  }

  /** `spellings`: of one name, first its own. */
  setName(place: number, spellings: readonly Name[]): void {
    const brevity = brevityOf(spellings[0] as Name)
    this.brevities[place] = brevity
    this.bounds.brevityMax = Math.max(this.bounds.brevityMax, brevity)
    this.marked.set(place, marksOf(spellings))
  }

  /** Whether the item has units for sale, and passes the filters. */
  offers(place: number, filters: Filters): boolean {
    const { category, condition, minPrice = 0, maxPrice, sellerId } = filters
    if (category !== undefined && this.categories[place] !== category) return false
    if (sellerId !== undefined && this.#sellers[place] !== sellerId) return false
    if (filters.withoutSellers?.has(this.#sellers[place] as number)) return false
    if (condition !== undefined && this.#areNew[place] !== Number(condition === 'new')) return false
    const price = this.prices[place] as number
    return price >= minPrice && (maxPrice === undefined || price <= maxPrice)
  }

  /**
   * Counts variants that follow each other once: a dress in 30 sizes makes no word common. For a word
   * in descriptions, it leaves out the items that are `named` by it, too.
   */
  listingsIn(posting: Posting, named?: Posting): number {
    if (posting.listings !== undefined) return posting.listings
    let count = 0
    let previous = noListing
    for (const place of posting.places) {
      if (named !== undefined && hasPlace(named, place)) continue
      const listing = this.listings[place] as number
      if (listing === noListing || listing !== previous) count += 1
      previous = listing
    }
    posting.listings = count
    return count
  }
}
