/**
 * Works out the scores of the items in one segment. Rare terms decide first. As soon as the remaining
 * terms alone cannot bring an item onto the page, they are looked up only for the items found so far,
 * and those that cannot get there any more are dropped (MaxScore: Turtle and Flood, 1995).
 */
import { type Segment, segmentItems } from './segment.ts'

/** The term with the number `term` or a similar word, and its places in one segment. */
export type Match = {
  readonly term: number
  readonly weight: number
  readonly hash: number
  readonly places: Uint16Array
}

const unreachableScore = 2 ** 29

/** All searches share these arrays, because none is ever interrupted. */
const shared = {
  /** By place. 0: not found, or dropped. */
  scores: new Int32Array(segmentItems),
  /** By place: the term that has counted last. Each term counts once for an item. */
  lastTerms: new Uint8Array(segmentItems),
  /** The first `count` are the places that have a score. */
  found: new Uint16Array(segmentItems),
  count: 0,
}

/**
 * The places with a score of `least` or more, and the scores by place. Both are valid until the next
 * call. `matches`: by term, and for each term the best word first.
 */
export function scoreItems(segment: Segment, matches: readonly Match[], least: number) {
  dropBelow(unreachableScore)
  const bestWords = matches
    .filter(({ term }, number) => number === 0 || matches[number - 1]?.term !== term)
    .sort((a, b) => a.places.length - b.places.length)
  let remaining = bestWords.reduce((sum, { weight }) => sum + weight, 0)
  for (const best of bestWords) {
    const mayFind = remaining >= least
    for (const match of matches) {
      if (match.term !== best.term) continue
      const bitmap = mayFind ? undefined : segment.bitmapOf(match.hash)
      if (bitmap === undefined) addByPlaces(match, mayFind)
      else addByBitmap(match, bitmap)
    }
    remaining -= best.weight
    if (remaining < least) dropBelow(least - remaining)
  }
  return { places: shared.found.subarray(0, shared.count), scores: shared.scores }
}

/** The newest first, because they win ties. */
function addByPlaces({ term, weight, places }: Match, mayFind: boolean): void {
  const { scores, lastTerms, found } = shared
  let { count } = shared
  for (let number = places.length - 1; number >= 0; number -= 1) {
    const place = places[number] as number
    const before = scores[place] as number
    if (before === 0 ? !mayFind : lastTerms[place] === term) continue
    if (before === 0) found[count++] = place
    lastTerms[place] = term
    scores[place] = before + weight
  }
  shared.count = count
}

function addByBitmap({ term, weight }: Match, bitmap: Int32Array): void {
  const { scores, lastTerms, found, count } = shared
  for (let number = 0; number < count; number += 1) {
    const place = found[number] as number
    if (((bitmap[place >> 5] as number) & (1 << place)) === 0 || lastTerms[place] === term) continue
    lastTerms[place] = term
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
