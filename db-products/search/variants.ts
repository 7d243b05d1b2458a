/** Knows the items of each listing, and which of them stands for the listing in a search. */
import { type IsShown, keyOf, type Sort } from './ranking.ts'
import { type Filters, noListing, type Segment } from './index/segment.ts'

/** The variants of a listing that are for sale and pass the filters. */
export type Offered = {
  readonly variants: number
  readonly minPrice: number
  readonly maxPrice: number
}

type Placed = { readonly segment: Segment; readonly place: number }

type Choice = {
  readonly sort: Sort
  readonly filters: Filters
  /** Undefined for an item that the search does not find. */
  readonly scoreOf: (segment: Segment, place: number) => number | undefined
}

export class Variants {
  /** By listing, ascending. Most listings have one item, and a number is smaller than an array. */
  readonly #serials = new Map<number, number | readonly number[]>()
  readonly #segmentOf: (serial: number) => Segment
  /** How many items are in a listing that has an older one. */
  repeats = 0

  constructor(segmentOf: (serial: number) => Segment) {
    this.#segmentOf = segmentOf
  }

  /** Either listing may be `noListing`. */
  move(serial: number, { from, to }: { readonly from: number; readonly to: number }): void {
    if (from === to) return
    const staying = this.serialsOf(from).filter((other) => other !== serial)
    const joined = [...this.serialsOf(to), serial].sort((a, b) => a - b)
    this.#set(from, staying)
    this.#set(to, joined)
  }

  #set(listing: number, serials: readonly number[]): void {
    if (listing === noListing) return
    this.repeats += Math.max(1, serials.length) - Math.max(1, this.serialsOf(listing).length)
    const [first, second] = serials
    if (first === undefined) this.#serials.delete(listing)
    else this.#serials.set(listing, second === undefined ? first : serials)
  }

  serialsOf(listing: number): readonly number[] {
    const serials = this.#serials.get(listing) ?? []
    return typeof serials === 'number' ? [serials] : serials
  }

  /** Undefined if there are none. */
  offered(listing: number, filters: Filters): Offered | undefined {
    const prices = this.#offering(listing, filters).map(
      ({ segment, place }) => segment.prices[place] as number,
    )
    if (prices.length === 0) return undefined
    return { variants: prices.length, minPrice: Math.min(...prices), maxPrice: Math.max(...prices) }
  }

  /** For one search. The choice does not depend on the page, so a listing is on only one of them. */
  showingBest(choice: Choice): IsShown {
    const chosen = new Map<number, number | undefined>()
    return (segment, place) => {
      const listing = segment.listings[place] as number
      if (typeof this.#serials.get(listing) !== 'object') return true
      if (!chosen.has(listing)) chosen.set(listing, this.#bestOf(listing, choice))
      return chosen.get(listing) === segment.firstSerial + place
    }
  }

  /** Its serial. Of equals, the first. */
  #bestOf(listing: number, { sort, filters, scoreOf }: Choice): number | undefined {
    let best: { serial: number; score: number; key: number } | undefined
    for (const { segment, place } of this.#offering(listing, filters)) {
      const score = scoreOf(segment, place)
      if (score === undefined) continue
      const key = keyOf(sort, segment, place)
      if (best !== undefined && (score - best.score || key - best.key) <= 0) continue
      best = { serial: segment.firstSerial + place, score, key }
    }
    return best?.serial
  }

  #offering(listing: number, filters: Filters): Placed[] {
    return this.serialsOf(listing)
      .map((serial) => {
        const segment = this.#segmentOf(serial)
        return { segment, place: serial - segment.firstSerial }
      })
      .filter(({ segment, place }) => segment.offers(place, filters))
  }
}
