/**
 * Says which items of one segment have a term. Most of that is packed into a few arrays of numbers,
 * which give the garbage collector nothing to do. New and edited items wait beside these arrays
 * until there are enough of them to pack everything again.
 */
import { WaitingTerms } from './waiting-terms.ts'

/** Items of one segment. The *place* of an item is its number in the segment, from 0. */
export const segmentItems = 16_384

/** The items with one term. The last two are worked out when they are first needed. */
export type Posting = {
  /** Ascending, and never empty. */
  readonly places: Uint16Array
  bitmap: Int32Array | undefined
  listings: number | undefined
}

/** The places of `hashes[n]` are in `places`, from `starts[n]` to before `starts[n + 1]`. */
type Packed = {
  /** Hashes are spread evenly. This cuts their range into equal parts, and says where each begins. */
  readonly directory: Uint32Array
  readonly hashes: Float64Array
  readonly starts: Uint32Array
  readonly places: Uint16Array
}

/** A term with so many places is worth a bitmap, and is remembered from one search to the next. */
export const frequentMin = 128
const rememberedMax = 512
/** When to pack: so many items wait, or so many of their terms and a share of the packed ones. */
const waitingMax = { items: 2_048, terms: 50_000, share: 1 / 4 }
const hashesPerPart = 4
const nowhere = new Uint16Array(0)

export class Postings {
  #packed = packedOf(new Float64Array(0), new Uint32Array(1), nowhere)
  /** What is packed for an item that waits no longer counts. */
  #waiting: WaitingTerms | undefined
  readonly #remembered = new Map<number, Posting>()

  /** The sum of the terms of all items, with those that wait to be dropped. */
  get size(): number {
    return this.#packed.places.length + (this.#waiting?.entryCount ?? 0)
  }

  /** Replaces the terms of an item. Each hash is given once. */
  set(place: number, hashes: readonly number[]): void {
    if (hashes.length === 0 && this.size === 0) return
    this.#waiting ??= new WaitingTerms(segmentItems)
    this.#waiting.set(place, hashes)
    this.forget()
    const { itemCount, entryCount } = this.#waiting
    const termsMax = Math.max(waitingMax.terms, waitingMax.share * this.#packed.places.length)
    if (itemCount >= waitingMax.items || entryCount >= termsMax) this.pack()
  }

  /** Drops what searches have worked out. */
  forget(): void {
    if (this.#remembered.size > 0) this.#remembered.clear()
  }

  /** Undefined: no item has the term. */
  find(hash: number): Posting | undefined {
    if (this.#waiting === undefined && this.#packed.hashes.length === 0) return undefined
    const at = indexOfHash(this.#packed, hash)
    if (at < 0 && !this.#waiting?.has(hash)) return undefined
    // A small integer is found faster than a hash.
    const key = at < 0 ? hash : -1 - at
    const remembered = this.#remembered.get(key)
    if (remembered !== undefined) return remembered
    const places = this.#placesOf(hash, at)
    if (places.length === 0) return undefined
    const posting = { places, bitmap: undefined, listings: undefined }
    if (places.length < frequentMin) return posting
    if (this.#remembered.size >= rememberedMax) this.#remembered.clear()
    this.#remembered.set(key, posting)
    return posting
  }

  /** Unlike find(), it stops at the first item. */
  has(hash: number): boolean {
    if (this.#waiting?.has(hash)) return true
    const { starts, places } = this.#packed
    const at = indexOfHash(this.#packed, hash)
    if (at < 0) return false
    const firstEntries = this.#waiting?.firstEntries
    return places.subarray(starts[at], starts[at + 1]).some((place) => !firstEntries?.[place])
  }

  /** `at`: where the hash is packed, or -1. */
  #placesOf(hash: number, at: number): Uint16Array {
    const { starts, places } = this.#packed
    const packed = at < 0 ? nowhere : places.subarray(starts[at], starts[at + 1])
    if (this.#waiting === undefined) return packed
    const waiting = this.#waiting.placesOf(hash)
    if (waiting.length === 0 && packed === nowhere) return nowhere
    const all = new Uint16Array(packed.length + waiting.length)
    const kept = this.#copyValid(starts[Math.max(0, at)] as number, packed.length, all, 0)
    return all.subarray(0, addSorted(waiting, all, 0, kept))
  }

  /** Takes milliseconds. */
  pack(): void {
    const [old, waiting] = [this.#packed, this.#waiting]
    if (waiting === undefined) return
    const added = waiting.hashes()
    const hashes = new Float64Array(old.hashes.length + added.length)
    const starts = new Uint32Array(hashes.length + 1)
    const places = new Uint16Array(this.size)
    let count = 0
    for (let inOld = 0, inAdded = 0; inOld < old.hashes.length || inAdded < added.length;) {
      const oldHash = inOld < old.hashes.length ? (old.hashes[inOld] as number) : Infinity
      const addedHash = inAdded < added.length ? (added[inAdded] as number) : Infinity
      const start = starts[count] as number
      let end = start
      if (oldHash <= addedHash) {
        const from = old.starts[inOld++] as number
        end = this.#copyValid(from, (old.starts[inOld] as number) - from, places, start)
      }
      if (addedHash <= oldHash) {
        end = addSorted(waiting.placesOf(addedHash), places, start, end)
        inAdded += 1
      }
      if (end === start) continue
      hashes[count++] = Math.min(oldHash, addedHash)
      starts[count] = end
    }
    const end = starts[count] as number
    this.#packed = packedOf(
      hashes.slice(0, count),
      starts.slice(0, count + 1),
      end === places.length ? places : places.slice(0, end),
    )
    this.#waiting = undefined
    this.#remembered.clear()
  }

  /** Copies those of `count` packed places that still count. Returns their end in `target`. */
  #copyValid(from: number, count: number, target: Uint16Array, start: number): number {
    const { places } = this.#packed
    const firstEntries = this.#waiting?.firstEntries
    let end = start
    for (let at = from; at < from + count; at += 1) {
      const place = places[at] as number
      if (!firstEntries?.[place]) target[end++] = place
    }
    return end
  }
}

/** Adds places to the ascending ones from `start` to before `end`. Returns the new end. */
function addSorted(added: readonly number[], target: Uint16Array, start: number, end: number) {
  let at = end
  let isSorted = true
  for (const place of added) {
    isSorted &&= at === start || (target[at - 1] as number) < place
    target[at++] = place
  }
  if (!isSorted) target.subarray(start, at).sort()
  return at
}

/** By segment. Undefined if none has the term. With `among`, it looks only where that has items. */
export function findInEach(
  all: readonly Postings[],
  hash: number,
  among?: readonly (Posting | undefined)[],
): (Posting | undefined)[] | undefined {
  let found: (Posting | undefined)[] | undefined
  for (let number = 0; number < all.length; number += 1) {
    if (among !== undefined && among[number] === undefined) continue
    const posting = (all[number] as Postings).find(hash)
    if (posting === undefined) continue
    found ??= all.map(() => undefined)
    found[number] = posting
  }
  return found
}

function packedOf(hashes: Float64Array, starts: Uint32Array, places: Uint16Array): Packed {
  const directory = new Uint32Array(1 + Math.floor(hashes.length / hashesPerPart))
  directory.fill(hashes.length)
  for (let at = hashes.length - 1; at >= 0; at -= 1) {
    directory[partOf(hashes[at] as number, directory)] = at
  }
  return { directory, hashes, starts, places }
}

const partOf = (hash: number, { length }: Uint32Array): number => (hash * 2 ** -52 * length) | 0

/** -1 if it is not there. */
function indexOfHash({ directory, hashes }: Packed, hash: number): number {
  for (let at = directory[partOf(hash, directory)] as number; at < hashes.length; at += 1) {
    if ((hashes[at] as number) >= hash) return hashes[at] === hash ? at : -1
  }
  return -1
}

function firstNotBelow(ascending: Uint16Array, value: number): number {
  let low = 0
  for (let high = ascending.length; low < high;) {
    const middle = (low + high) >>> 1
    if ((ascending[middle] as number) < value) low = middle + 1
    else high = middle
  }
  return low
}

export function hasPlace({ places }: Posting, place: number): boolean {
  return places[firstNotBelow(places, place)] === place
}

/** One bit for each place: set if that item has the term. */
export function bitmapOf(posting: Posting): Int32Array {
  if (posting.bitmap !== undefined) return posting.bitmap
  const bitmap = new Int32Array(segmentItems / 32)
  for (const place of posting.places) {
    bitmap[place >> 5] = (bitmap[place >> 5] as number) | (1 << place)
  }
  posting.bitmap = bitmap
  return bitmap
}

/**
 * 52 bits, from two multiplicative hashes. Among ten million terms, a search meets a wrong one with a
 * chance of about one in 400 million. It then finds some items too many.
 */
export function hashOf(term: string): number {
  return hashOfPart(term, 0, term.length, 0)
}

/** The same as for this part in lower case, if it has nothing but A to Z and a to z. */
export function hashOfLetters(text: string, from: number, to: number): number {
  return hashOfPart(text, from, to, 0x20)
}

function hashOfPart(text: string, from: number, to: number, caseBit: number): number {
  let high = 0x811c9dc5
  let low = to - from
  for (let at = from; at < to; at += 1) {
    const code = text.charCodeAt(at) | caseBit
    high = Math.imul(high ^ (high >>> 15) ^ code, 0x9e3779b1)
    low = Math.imul(low ^ (low >>> 13) ^ code, 0x85ebca6b)
  }
  return (high >>> 12) * 2 ** 32 + (low >>> 0)
}
