/**
 * A part of the search index: items with consecutive serials. The *place* of an item is its number in
 * the segment, from 0. For each term, a segment has the places of the items with that term. A full
 * segment is packed into a few arrays of numbers, which give the garbage collector nothing to do.
 */
import { assert } from '../../common/assert.ts'
import type { ItemCondition, ItemRow } from '../tables.ts'

export const segmentItems = 16_384
/** With this many different terms a segment is full, too. Otherwise packing it could take long. */
const termsMax = 40_000

export type IndexedItem = Pick<
  ItemRow,
  | 'serial'
  | 'seller_id'
  | 'name'
  | 'keywords'
  | 'category'
  | 'condition'
  | 'price'
  | 'quantity'
  | 'up'
  | 'down'
>

export type Filters = {
  readonly category?: number | undefined
  readonly condition?: ItemCondition | undefined
  readonly minPrice?: number | undefined
  readonly maxPrice?: number | undefined
}

/** The places of `hashes[n]` are in `places`, from `starts[n]` to before `starts[n + 1]`. */
type Packed = {
  readonly hashes: Float64Array
  readonly starts: Uint32Array
  readonly places: Uint16Array
}

const nowhere = new Uint16Array(0)
/** A term with so many places also gets a bitmap. */
const frequentMin = 128
const soldOut = -1

export class Segment {
  /** The serial of the item at place 0. */
  readonly firstSerial: number
  size = 0
  /** Votes up minus votes down. */
  readonly votes = new Int32Array(segmentItems)
  /** No item has more. */
  votesMax = 0
  readonly #categories = new Uint8Array(segmentItems)
  readonly #areNew = new Uint8Array(segmentItems)
  /** Or `soldOut`. */
  readonly #prices = new Float64Array(segmentItems)
  /** By hashOf(term). */
  #terms: Map<number, number[]> | Packed = new Map()

  /** For the frequent terms of a full segment. */
  readonly #bitmaps = new Map<number, Int32Array>()

  /** The lower bits of hashOf(name), to notice a new name. */
  readonly #names = new Uint32Array(segmentItems)
  /** By place: the terms of a renamed item. What `#terms` has for this place no longer counts. */
  readonly #renamed = new Map<number, readonly number[]>()
  /** The same the other way round: by term, the places. */
  readonly #renamedPlaces = new Map<number, Set<number>>()

  constructor(firstSerial: number) {
    this.firstSerial = firstSerial
  }

  get hasRoom(): boolean {
    return this.#terms instanceof Map
  }

  add(item: IndexedItem, terms: readonly string[]): void {
    const place = this.size
    assert(item.serial === this.firstSerial + place, 'items are added in the order of serials')
    assert(this.#terms instanceof Map, 'the segment has room')
    for (const hash of terms.map(hashOf)) {
      const places = this.#terms.get(hash)
      if (places === undefined) this.#terms.set(hash, [place])
      else places.push(place)
    }
    this.#names[place] = hashOf(item.name)
    this.#categories[place] = item.category
    this.#areNew[place] = Number(item.condition === 'new')
    this.update(item)
    this.size += 1
    if (this.size < segmentItems && this.#terms.size < termsMax) return
    for (const [hash, places] of this.#terms) {
      if (places.length >= frequentMin) this.#bitmaps.set(hash, bitmapWith(places))
    }
    this.#terms = pack(this.#terms)
  }

  hasOtherName({ serial, name }: IndexedItem): boolean {
    return this.#names[serial - this.firstSerial] !== hashOf(name) >>> 0
  }

  /** Few items are ever renamed, so the packed terms stay as they are. */
  rename({ serial, name }: IndexedItem, terms: readonly string[]): void {
    const place = serial - this.firstSerial
    for (const hash of this.#renamed.get(place) ?? []) {
      const places = this.#renamedPlaces.get(hash)
      if (places?.delete(place) && places.size === 0) this.#renamedPlaces.delete(hash)
    }
    const hashes = terms.map(hashOf)
    for (const hash of hashes) {
      this.#renamedPlaces.set(hash, (this.#renamedPlaces.get(hash) ?? new Set<number>()).add(place))
    }
    this.#renamed.set(place, hashes)
    this.#names[place] = hashOf(name)
  }

  /** Besides the name, only price, units and votes ever change. */
  update({ serial, price, quantity, up, down }: IndexedItem): void {
    this.#prices[serial - this.firstSerial] = quantity > 0 ? price : soldOut
    this.votes[serial - this.firstSerial] = up - down
    this.votesMax = Math.max(this.votesMax, up - down)
  }

  /** Whether the item has units for sale, and passes the filters. */
  offers(place: number, { category, condition, minPrice = 0, maxPrice }: Filters): boolean {
    if (category !== undefined && this.#categories[place] !== category) return false
    if (condition !== undefined && this.#areNew[place] !== Number(condition === 'new')) return false
    const price = this.#prices[place] as number
    return price >= minPrice && (maxPrice === undefined || price <= maxPrice)
  }

  /** For a frequent term, one bit for each place: set if that item has the term. Else undefined. */
  bitmapOf(hash: number): Int32Array | undefined {
    return this.#renamed.size > 0 ? undefined : this.#bitmaps.get(hash)
  }

  /** Of the items that have the term with this hash, ascending. */
  placesOf(hash: number): Uint16Array {
    const first = this.#firstPlacesOf(hash)
    if (this.#renamed.size === 0) return first
    const kept = first.filter((place) => !this.#renamed.has(place))
    const added = this.#renamedPlaces.get(hash)
    return added === undefined ? kept : Uint16Array.from([...kept, ...added]).sort()
  }

  /** By the names that the items had when they were added. */
  #firstPlacesOf(hash: number): Uint16Array {
    if (this.#terms instanceof Map) return new Uint16Array(this.#terms.get(hash) ?? nowhere)
    const { hashes, starts, places } = this.#terms
    let low = 0
    for (let high = hashes.length; low < high; ) {
      const middle = (low + high) >>> 1
      if ((hashes[middle] as number) < hash) low = middle + 1
      else high = middle
    }
    return hashes[low] === hash ? places.subarray(starts[low], starts[low + 1]) : nowhere
  }
}

function bitmapWith(places: readonly number[]): Int32Array {
  const bitmap = new Int32Array(segmentItems / 32)
  for (const place of places) bitmap[place >> 5] = (bitmap[place >> 5] as number) | (1 << place)
  return bitmap
}

function pack(terms: ReadonlyMap<number, readonly number[]>): Packed {
  const hashes = Float64Array.from(terms.keys()).sort()
  const lists = Array.from(hashes, (hash) => terms.get(hash) ?? [])
  const starts = new Uint32Array(hashes.length + 1)
  const places = new Uint16Array(lists.reduce((sum, { length }) => sum + length, 0))
  let end = 0
  lists.forEach((list, number) => {
    for (const place of list) places[end++] = place
    starts[number + 1] = end
  })
  return { hashes, starts, places }
}

/**
 * 52 bits, from two multiplicative hashes. Among ten million terms, a search meets a wrong one with a
 * chance of about one in 400 million. It then finds some items too many.
 */
export function hashOf(term: string): number {
  let high = 0x811c9dc5
  let low = term.length
  for (let at = 0; at < term.length; at += 1) {
    high = Math.imul(high ^ (high >>> 15) ^ term.charCodeAt(at), 0x9e3779b1)
    low = Math.imul(low ^ (low >>> 13) ^ term.charCodeAt(at), 0x85ebca6b)
  }
  return (high >>> 12) * 2 ** 32 + (low >>> 0)
}
