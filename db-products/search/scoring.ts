/**
 * Works out the scores of the items in one segment. Heavy words decide first. As soon as the remaining
 * words alone cannot bring an item onto the page, they are looked up only for the items found so far,
 * and those that cannot get there any more are dropped (MaxScore: Turtle and Flood, 1995).
 */
import { bitmapOf, frequentMin, hasPlace, type Posting, segmentItems } from './postings.ts'
import type { Segment } from './segment.ts'

/** A word that stands for a term of the search, and the items of one segment that have it. */
export type Match = {
  /** The term's bit. Each term counts once for an item, with its heaviest word. */
  readonly bit: number
  readonly weight: number
  /** How much more that is than the weight of the term's next word in this segment. */
  readonly lead: number
  readonly posting: Posting
}

export type Candidate = {
  readonly segment: Segment
  /** The heaviest first. */
  readonly matches: readonly Match[]
  /** No item has a higher one. */
  readonly score: number
}

const unreachableScore = 2 ** 29

/** All searches share these arrays, because none is ever interrupted. */
const shared = {
  /** By place. 0: not found, or dropped. */
  scores: new Int32Array(segmentItems),
  /** By place, if it has a score: the bits of the terms that have counted. */
  counted: new Int32Array(segmentItems),
  /** The first `count` are the places that have a score. */
  found: new Uint16Array(segmentItems),
  count: 0,
}

type Scored = {
  readonly places: Uint16Array
  /** By place. 0 for all others. */
  readonly scores: Int32Array
  /** How many places it has read. */
  readonly work: number
}

/** The items with a score of `least` or more. The result is valid until the next call. */
export function scoreItems({ matches, score }: Candidate, least: number): Scored {
  dropBelow(unreachableScore)
  let remaining = score
  let work = 0
  for (const match of matches) {
    const { length } = match.posting.places
    const mayFind = remaining >= least
    if (!mayFind && shared.count === 0) break
    const usesBitmap = !mayFind && length >= frequentMin && length > shared.count
    work += usesBitmap ? shared.count : length
    if (usesBitmap) addByBitmap(match)
    else addByPlaces(match, mayFind)
    remaining -= match.lead
    if (remaining < least) dropBelow(least - remaining)
  }
  return { places: shared.found.subarray(0, shared.count), scores: shared.scores, work }
}

/** Of a single item. */
export function scoreOf({ matches }: Candidate, place: number): number {
  let score = 0
  let counted = 0
  for (const { bit, weight, posting } of matches) {
    if ((counted & bit) !== 0 || !hasPlace(posting, place)) continue
    counted |= bit
    score += weight
  }
  return score
}

/** The newest first, because they win ties. */
function addByPlaces({ bit, weight, posting: { places } }: Match, mayFind: boolean): void {
  const { scores, counted, found } = shared
  let { count } = shared
  for (let number = places.length - 1; number >= 0; number -= 1) {
    const place = places[number] as number
    const before = scores[place] as number
    const bits = before === 0 ? 0 : (counted[place] as number)
    if (before === 0 ? !mayFind : (bits & bit) !== 0) continue
    if (before === 0) found[count++] = place
    counted[place] = bits | bit
    scores[place] = before + weight
  }
  shared.count = count
}

function addByBitmap({ bit, weight, posting }: Match): void {
  const { scores, counted, found, count } = shared
  const bitmap = bitmapOf(posting)
  for (let number = 0; number < count; number += 1) {
    const place = found[number] as number
    const bits = counted[place] as number
    if (((bitmap[place >> 5] as number) & (1 << place)) === 0 || (bits & bit) !== 0) continue
    counted[place] = bits | bit
    scores[place] = (scores[place] as number) + weight
  }
}

function dropBelow(least: number): void {
  const { scores, found, count } = shared
  let kept = 0
  for (let number = 0; number < count; number += 1) {
    const place = found[number] as number
    if ((scores[place] as number) >= least) found[kept++] = place
    else scores[place] = 0
  }
  shared.count = kept
}
