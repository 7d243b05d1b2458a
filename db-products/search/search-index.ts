/**
 * The search index, in memory: it finds the serials of the best items (docs/decisions/0027).
 *
 * For each segment it first works out the highest rank that an item there could have. Then it reads
 * the segments in that order, until none is left that could change the page. So the segments with a
 * rare word come first, and for a common word one segment is often enough.
 */
import { type Match, scoreItems } from './scoring.ts'
import { type Filters, hashOf, type IndexedItem, Segment } from './segment.ts'
import { termsOfItem, wordsOfItem } from './terms.ts'
import { Vocabulary } from './vocabulary.ts'

/** More than the similarities of all terms together. */
const exactWeight = 10_000

/**
 * The higher one comes first. For each term, the score has the similarity of the item's best word, and
 * `exactWeight` more if that is the term itself.
 */
export type Rank = readonly [score: number, votes: number, serial: number]

export type Query = {
  readonly filters: Filters
  /** Of the last item on the page before. */
  readonly after: Rank | undefined
  readonly count: number
  /** One bit for each term, from the lowest: another group has this word, so it is no slip. */
  readonly speltRight?: number
}

export type Found = {
  readonly ranks: readonly Rank[]
  /** The search has reached its limit of work. Better items may exist. */
  readonly isPartial: boolean
}

/** `matches`: by term, and for each term the best word first. `score`: no item has a higher one. */
type Candidate = { readonly segment: Segment; readonly matches: Match[]; score: number }

export class SearchIndex {
  readonly #segments: Segment[] = []
  readonly #vocabulary = new Vocabulary()
  readonly #placesMax: number
  /** Of the item that was added last. */
  lastSerial: number

  /**
   * `slotStart`: serials begin after it. `placesMax`: how many places one search may read. A
   * million take some milliseconds.
   */
  constructor({ slotStart = 0, placesMax = 1_000_000 } = {}) {
    this.lastSerial = slotStart
    this.#placesMax = placesMax
  }

  /** Serials have no gaps. */
  add(item: IndexedItem): void {
    if (!this.#segments.at(-1)?.hasRoom) this.#segments.push(new Segment(item.serial))
    this.#segments.at(-1)?.add(item, termsOfItem(item.name, item.keywords))
    this.#learnWords(item)
    this.lastSerial = item.serial
  }

  update(item: IndexedItem): void {
    const segment = this.#segments.findLast(({ firstSerial }) => firstSerial <= item.serial)
    segment?.update(item)
    if (!segment?.hasOtherName(item)) return
    segment.rename(item, termsOfItem(item.name, item.keywords))
    this.#learnWords(item)
  }

  #learnWords({ name, keywords, seller_id }: IndexedItem): void {
    for (const word of wordsOfItem(name, keywords)) this.#vocabulary.add(word, seller_id)
  }

  newest({ filters, after, count }: Query): Found {
    const ranks: Rank[] = []
    const before = after?.[2] ?? Infinity
    for (const segment of this.#segments.toReversed()) {
      const { firstSerial, size } = segment
      for (let place = Math.min(size, before - firstSerial) - 1; place >= 0; place -= 1) {
        if (!segment.offers(place, filters)) continue
        if (ranks.push([0, 0, firstSerial + place]) === count) return { ranks, isPartial: false }
      }
    }
    return { ranks, isPartial: false }
  }

  /** The items that have one of the terms, or a similar word. At most 24 terms. */
  best(terms: readonly string[], query: Query): Found {
    const ranks: Rank[] = []
    let placesLeft = this.#placesMax
    for (const candidate of this.#candidates(terms, query)) {
      const last = ranks[query.count - 1]
      if (last !== undefined && compare(highestIn(candidate), last) < 0) break
      if (placesLeft <= 0) return { ranks, isPartial: true }
      collect(candidate, query, ranks)
      for (const { places } of candidate.matches) placesLeft -= places.length
    }
    return { ranks, isPartial: false }
  }

  /** One bit for each term, from the lowest: some item has it. */
  knownAmong(terms: readonly string[]): number {
    return terms.reduce(
      (bits, text, term) => bits | (Number(this.#vocabulary.has(text)) << term),
      0,
    )
  }

  /** The segments with any of the words, the most promising first. */
  #candidates(terms: readonly string[], { speltRight = 0 }: Query): Candidate[] {
    const all = this.#segments.map((segment): Candidate => ({ segment, matches: [], score: 0 }))
    for (const [term, text] of terms.entries()) {
      const isKnown = this.#vocabulary.has(text) || (speltRight & (1 << term)) !== 0
      const words = [{ word: text, similarity: 100 }, ...this.#vocabulary.similarTo(text, isKnown)]
      const hashes = words.map(({ word }) => hashOf(word))
      const found = hashes.map((hash) => this.#segments.map((segment) => segment.placesOf(hash)))
      words.forEach(({ similarity }, number) => {
        const weight = similarity + (number === 0 ? exactWeight : 0)
        found[number]?.forEach((places, segment) => {
          const candidate = all[segment]
          if (candidate === undefined || places.length === 0) return
          if (candidate.matches.at(-1)?.term !== term) candidate.score += weight
          candidate.matches.push({ term, weight, hash: hashes[number] as number, places })
        })
      })
    }
    return all.filter(({ score }) => score > 0).sort((a, b) => compare(highestIn(b), highestIn(a)))
  }
}

function highestIn({ score, segment }: Omit<Candidate, 'matches'>): Rank {
  return [score, segment.votesMax, segment.firstSerial + segment.size - 1]
}

function compare(a: Rank, b: Rank): number {
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2]
}

/** Adds the items of a segment to `ranks`, which stays sorted and keeps the best. */
function collect({ segment, matches }: Candidate, query: Query, ranks: Rank[]): void {
  const { filters, after, count } = query
  let last = ranks[count - 1]
  const [least = 0] = last ?? []
  const losesTies = last !== undefined && compare(highestIn({ segment, score: least }), last) < 0
  const { places, scores } = scoreItems(segment, matches, least + Number(losesTies))
  for (const place of places) {
    const own = scores[place] as number
    if (!segment.offers(place, filters)) continue
    const votes = segment.votes[place] as number
    const serial = segment.firstSerial + place
    if (last !== undefined && (own - last[0] || votes - last[1] || serial - last[2]) < 0) continue
    const rank: Rank = [own, votes, serial]
    if (after !== undefined && compare(rank, after) >= 0) continue
    ranks.splice(ranks.findLastIndex((other) => compare(other, rank) > 0) + 1, 0, rank)
    if (ranks.length > count) ranks.pop()
    last = ranks[count - 1]
  }
}
