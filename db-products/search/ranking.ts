/** The orders of a search, and the page that collects the first items in one of them. */
import type { Filters, Segment } from './index/segment.ts'

export type Sort = 'best' | 'newest' | 'oldest' | 'priceAsc' | 'priceDesc'

/**
 * The higher one comes first. The key is the votes or the price, and the age is the serial. Both are
 * negative where the lower value comes first.
 */
export type Rank = readonly [score: number, key: number, age: number]

export const serialOf = ([, , age]: Rank): number => Math.abs(age)

export function compare(a: Rank, b: Rank): number {
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2]
}

export function keyOf(sort: Sort, segment: Segment, place: number): number {
  if (sort === 'best') return segment.votes[place] as number
  if (sort === 'priceAsc') return -(segment.prices[place] as number)
  return sort === 'priceDesc' ? (segment.prices[place] as number) : 0
}

/** No item of the segment with at most this score has a higher rank. */
export function highestIn(sort: Sort, { firstSerial, size, bounds }: Segment, score: number): Rank {
  const lastSerial = firstSerial + size - 1
  switch (sort) {
    case 'best':
      return [score, bounds.votesMax, lastSerial]
    case 'newest':
      return [score, 0, lastSerial]
    case 'oldest':
      return [score, 0, -firstSerial]
    case 'priceAsc':
      return [score, -bounds.priceMin, lastSerial]
    case 'priceDesc':
      return [score, bounds.priceMax, lastSerial]
  }
}

export type Paging = {
  readonly sort: Sort
  /** Of the last item on the page before. */
  readonly after: Rank | undefined
  readonly count: number
}

/** False for a variant if another one stands for its listing. */
export type IsShown = (segment: Segment, place: number) => boolean

export class Page {
  /** The highest first. */
  readonly ranks: Rank[] = []
  /** What an item must beat. Undefined until the page is full. */
  last: Rank | undefined
  readonly #paging: Paging
  readonly #isShown: IsShown | undefined

  constructor(paging: Paging, isShown: IsShown | undefined) {
    this.#paging = paging
    this.#isShown = isShown
  }

  /** Whether an item with this rank would be too low for the page. */
  isClosedTo(rank: Rank): boolean {
    return this.last !== undefined && compare(rank, this.last) < 0
  }

  /** Those that are for sale and pass the filters. `scores`: by place, or one for all. */
  considerAll(
    segment: Segment,
    places: Uint16Array,
    { scores, filters }: { readonly scores: Int32Array | number; readonly filters: Filters },
  ): void {
    const { firstSerial, votes } = segment
    const isByVotes = this.#paging.sort === 'best'
    let [lowest = 0, key = 0, age = 0] = this.last ?? []
    for (let number = 0; number < places.length; number += 1) {
      const place = places[number] as number
      const score = typeof scores === 'number' ? scores : (scores[place] as number)
      // Most items lose, and that is quicker to see than whether they pass the filters.
      if (score < lowest) continue
      const isTie = score === lowest && isByVotes
      if (isTie && ((votes[place] as number) - key || firstSerial + place - age) < 0) continue
      if (!segment.offers(place, filters)) continue
      this.consider(segment, place, score)
      if (this.last !== undefined) [lowest, key, age] = this.last
    }
  }

  /** Takes the item, if it belongs on the page. */
  consider(segment: Segment, place: number, score: number): void {
    const { ranks, last } = this
    const { sort, after, count } = this.#paging
    const key = keyOf(sort, segment, place)
    const age = (segment.firstSerial + place) * (sort === 'oldest' ? -1 : 1)
    if (last !== undefined && (score - last[0] || key - last[1] || age - last[2]) < 0) return
    if (after !== undefined && (score - after[0] || key - after[1] || age - after[2]) >= 0) return
    if (this.#isShown?.(segment, place) === false) return
    const rank: Rank = [score, key, age]
    let at = ranks.length
    for (; at > 0 && compare(ranks[at - 1] as Rank, rank) < 0; at -= 1)
      ranks[at] = ranks[at - 1] as Rank
    ranks[at] = rank
    if (ranks.length > count) ranks.pop()
    this.last = ranks[count - 1]
  }
}
