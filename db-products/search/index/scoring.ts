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
  /** Of each term, the heaviest first. */
  readonly matches: readonly Match[]
  /** What each point of a name's brevity adds. */
  readonly brevityWeight: number
  /** No item has a higher one. */
  readonly score: number
}

const unreachableScore = 2 ** 29
/** In which category a match may find further items. */
const anyCategory: number = -1
const noCategory = -2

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

/**
 * The items with a score of `least` or more, of this category or of any. The result is valid until
 * the next call.
 */
export function scoreItems(candidate: Candidate, least: number, category = anyCategory): Scored {
  const { segment, matches, brevityWeight, score } = candidate
  dropBelow(unreachableScore)
  // An item gets the points for its brevity as soon as it is found.
  const forBrevity = brevityWeight * segment.bounds.brevityMax
  let remaining = score - forBrevity
  let work = 0
  for (const match of matches) {
    const { length } = match.posting.places
    const mayFind = remaining + forBrevity >= least
    if (!mayFind && shared.count === 0) break
    const usesBitmap = !mayFind && length >= frequentMin && length > shared.count
    work += usesBitmap ? shared.count : length
    remaining -= match.lead
    if (usesBitmap) {
      addByBitmap(match, least - remaining)
      continue
    }
    addByPlaces(match, candidate, mayFind ? category : noCategory)
    // A pass over all found items must not cost much more than the match itself.
    const isWorthwhile = remaining + forBrevity < least && 2 * length > shared.count
    if (isWorthwhile || (match === matches.at(-1) && least > 0)) dropBelow(least - remaining)
  }
  return { places: shared.found.subarray(0, shared.count), scores: shared.scores, work }
}

/** Of a single item. */
export function scoreOf({ segment, matches, brevityWeight }: Candidate, place: number): number {
  let score = 0
  let counted = 0
  for (const { bit, weight, posting } of matches) {
    if ((counted & bit) !== 0 || !hasPlace(posting, place)) continue
    counted |= bit
    score += weight
  }
  return score === 0 ? 0 : score + brevityWeight * (segment.brevities[place] as number)
}

/** The newest first, because they win ties. It finds further items only in `category`. */
function addByPlaces(
  { bit, weight, posting: { places } }: Match,
  { segment: { brevities, categories }, brevityWeight }: Candidate,
  category: number,
): void {
  const findsAll = category === anyCategory
  const { scores, counted, found } = shared
  let { count } = shared
  for (let number = places.length - 1; number >= 0; number -= 1) {
    const place = places[number] as number
    const before = scores[place] as number
    if (before === 0) {
      if (!findsAll && categories[place] !== category) continue
      found[count++] = place
      counted[place] = bit
      scores[place] = weight + brevityWeight * (brevities[place] as number)
    } else if (((counted[place] as number) & bit) === 0) {
      counted[place] = (counted[place] as number) | bit
      scores[place] = before + weight
    }
  }
  shared.count = count
}

/** Also drops the items that stay below `least`. */
function addByBitmap({ bit, weight, posting }: Match, least: number): void {
  const { scores, counted, found, count } = shared
  const bitmap = bitmapOf(posting)
  let kept = 0
  for (let number = 0; number < count; number += 1) {
    const place = found[number] as number
    let score = scores[place] as number
    const hasWord = ((bitmap[place >> 5] as number) & (1 << place)) !== 0
    if (hasWord && ((counted[place] as number) & bit) === 0) {
      counted[place] = (counted[place] as number) | bit
      score += weight
      scores[place] = score
    }
    if (score >= least) found[kept++] = place
    else scores[place] = 0
  }
  shared.count = kept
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
