/**
 * The search index, in memory: it finds the serials of the best items (docs/internals/decisions/0027).
 *
 * For each segment it first works out the highest rank that an item there could have. Then it reads
 * the segments in that order, until none is left that could change the page. So the segments with a
 * rare word come first, and for a common word one segment is often enough.
 */
import { assert } from '../../../common/assert.ts'
import { spellingsOf } from '../../../common/fold.ts'
import { IdSet } from '../../../common/id-set.ts'
import { compare, highestIn, Page, type Paging, type Rank } from '../ranking.ts'
import { type Speller, termsOfItem, wordsOfItem } from '../terms.ts'
import { Variants } from '../variants.ts'
import { bitsOfTerm, type TermCounts, type Weighing, weigh } from '../weighing.ts'
import { candidatesFor } from './candidates.ts'
import { Descriptions } from './descriptions.ts'
import { listingsWith, lookUp } from './matching.ts'
import { readName } from './names.ts'
import { type Phrase, phraseOf } from './phrase.ts'
import { hashOf } from './postings.ts'
import { type Candidate, scoreItems, scoreOf } from './scoring.ts'
import { type Filters, type IndexedItem, noListing, Segment } from './segment.ts'
import { TermShare } from './term-share.ts'
import { Vocabulary } from './vocabulary.ts'

export type Query = Paging & {
  readonly filters: Filters
  /** Each listing once, as its best variant. */
  readonly isGrouped?: boolean | undefined
  /** Undefined: the terms are in the order of typing. Null: the wording of names does not count. */
  readonly phrase?: Phrase | null | undefined
  /** Undefined: the terms were typed without accents. */
  readonly speller?: Speller | undefined
  /** Undefined: by the items of this index. */
  readonly weighing?: Weighing | undefined
  /** Without a weighing, for one of several groups: what the others know (see bitsOfTerm). */
  readonly knownElsewhere?: number | undefined
}

export type Found = {
  readonly ranks: readonly Rank[]
  /** The search has reached its limit of work. Better items may exist. */
  readonly isPartial: boolean
}

export type FoundByTerms = Found & {
  /** For the next page. */
  readonly weighing: Weighing
  readonly counts: TermCounts
}

/** Bounds the work of a search. Its terms get equal shares. */
const compoundsPerSearchMax = 2_000

export class SearchIndex {
  readonly #segments: Segment[] = []
  readonly #vocabulary = new Vocabulary()
  readonly #descriptions = new Descriptions()
  readonly #namesShare: TermShare
  readonly #placesMax: number
  readonly variants = new Variants((serial) => this.#segmentOf(serial))
  readonly offerCounts = new OfferCounts()
  /** All items up to this serial are added. A restore leaves out serials, so it may have none. */
  lastSerial: number
  #size = 0

  /**
   * `slotStart`: serials begin after it. `placesMax`: how many places one search may read. A
   * million take some milliseconds. `namesShare` limits the terms of names and keywords.
   */
  constructor({ slotStart = 0, placesMax = 1_000_000, namesShare = new TermShare() } = {}) {
    this.#namesShare = namesShare
    this.lastSerial = slotStart
    this.#placesMax = placesMax
  }

  add(item: IndexedItem): void {
    assert(item.serial > this.lastSerial, 'items are added in the order of their serials')
    const last = this.#segments.at(-1)
    if (!last?.hasRoom || last.firstSerial + last.size !== item.serial) {
      if (last?.hasRoom) last.close()
      this.#segments.push(new Segment(item.serial))
    }
    this.#size += 1
    this.lastSerial = item.serial
    this.update(item)
    this.#segmentOf(item.serial).grow()
  }

  /** An item that has not been added yet is left for add(). */
  update(item: IndexedItem): void {
    const { serial, listing } = item
    if (serial > this.lastSerial) return
    const segment = this.#segmentOf(serial)
    const place = serial - segment.firstSerial
    const to = listing?.id ?? noListing
    this.variants.move(serial, { from: segment.listings[place] as number, to })
    const before = place < segment.size && segment.offers(place, {})
    segment.set(place, item)
    this.offerCounts.note(item.seller_id, { before, after: segment.offers(place, {}) })
    this.#setNames(segment, place, item)
    this.#setDescription(segment, place, item)
  }

  #setDescription(segment: Segment, place: number, item: IndexedItem): void {
    const text = item.details?.description ?? ''
    const hash = text === '' ? 0 : this.#descriptions.hashOf(text)
    if (segment.descriptionHashes[place] === hash) return
    segment.descriptionHashes[place] = hash
    const replaced = segment.describedBy[place] as number
    const described = this.#descriptions.take(text, { sellerId: item.seller_id, replaced })
    segment.describedBy[place] = described.length
    segment.described.set(place, described)
  }

  #setNames(segment: Segment, place: number, item: IndexedItem): void {
    const { name, keywords, listing, seller_id: sellerId } = item
    // The variants of a listing rank alike, whatever their options are called.
    const title = listing?.name && name.startsWith(`${listing.name},`) ? listing.name : name
    // With the listing, because postings remember how many listings they have.
    const hash = hashOf([listing?.id ?? noListing, title.length, name, ...keywords].join('\n'))
    if (segment.nameHashes[place] === hash) return
    segment.nameHashes[place] = hash
    const terms = termsOfItem(name, keywords).map(hashOf)
    const named = this.#namesShare.take(terms, sellerId, segment.namedBy[place] as number)
    segment.namedBy[place] = named.length
    segment.named.set(place, named)
    const { words, respelt } = wordsOfItem(name, keywords)
    // Marks must not find an item by terms that are left out.
    const isWhole = named.length === terms.length
    const left = isWhole ? undefined : { words: [], heads: [], asides: [] }
    segment.setName(
      place,
      spellingsOf(title).map((text) => ({ ...readName(text), ...left })),
    )
    segment.respelt.set(place, isWhole ? respelt.map(hashOf) : [])
    // Its counts of listings depend on these.
    segment.described.forget()
    const isEdit = place < segment.size
    // Faster than edits can bring new words.
    if (isEdit) this.#vocabulary.sweep(2 * (words.length + 1), (word) => this.#isInUse(word))
    for (const word of words) this.#vocabulary.add(word, sellerId)
  }

  #isInUse(word: string): boolean {
    const hash = hashOf(word)
    return this.#segments.some(({ named }) => named.has(hash))
  }

  #segmentOf(serial: number): Segment {
    const segment = this.#segments.findLast(({ firstSerial }) => firstSerial <= serial)
    assert(segment !== undefined, 'the item is in the index')
    return segment
  }

  /** A search without words. */
  list(query: Query): Found {
    const { filters, after } = query
    const sort = query.sort === 'best' ? 'newest' : query.sort
    const choice = { sort, filters, scoreOf: () => 0 }
    const isShown = query.isGrouped ? this.variants.showingBest(choice) : undefined
    const page = new Page({ ...query, sort }, isShown)
    const isByDate = sort === 'newest' || sort === 'oldest'
    const highest = (segment: Segment): Rank => highestIn(sort, segment, 0)
    for (const segment of this.#segments.toSorted((a, b) => compare(highest(b), highest(a)))) {
      if (page.isClosedTo(highest(segment))) break
      const { size } = segment
      // By date, the earlier pages have had all items up to the cursor.
      const done = isByDate && after ? Math.max(0, highest(segment)[2] - after[2] + 1) : 0
      for (let step = done; step < size && !(isByDate && page.last); step += 1) {
        const place = sort === 'oldest' ? step : size - 1 - step
        if (segment.offers(place, filters)) page.consider(segment, place, 0)
      }
    }
    return { ranks: page.ranks, isPartial: false }
  }

  /**
   * The items that have one of the terms, or a similar word. At most 24 terms. An order by price or
   * date has only the best matches. Otherwise it would begin with whatever has one of the words.
   */
  find(texts: readonly string[], query: Query): FoundByTerms {
    const segments = this.#segments
    const verdictOn = (bit: number) => (here: boolean) =>
      query.weighing
        ? (query.weighing.known & bit) !== 0
        : bit !== 0 && (here || ((query.knownElsewhere ?? 0) & bit) !== 0)
    const { speller = spellingsOf } = query
    const compoundsMax = Math.floor(compoundsPerSearchMax / texts.length)
    const words = { segments, vocabulary: this.#vocabulary, speller, compoundsMax }
    let known = 0
    const terms = texts.map((text, number) => {
      const { found, near } = bitsOfTerm(number, texts.length)
      const verdicts = { isFound: verdictOn(found), isNear: verdictOn(near) }
      const term = lookUp(text, words, verdicts)
      known |= (term.isFound ? found : 0) | (term.isNear ? near : 0)
      return term
    })
    const counts = {
      known,
      listings: this.#size - this.variants.repeats,
      withTerm: terms.map((term) => (terms.length > 1 ? listingsWith(term, segments) : 0)),
    }
    // One of several groups cannot know what is rare, and its scores must fit those of the others.
    const isAlone = query.knownElsewhere === undefined
    const weighing = query.weighing ?? { ...weigh([counts]), ...(!isAlone && { rarities: [] }) }
    const isRough = query.sort !== 'best'
    const { phrase = phraseOf(texts, texts) } = query
    const { rarities } = weighing
    const candidates = candidatesFor(terms, segments, { rarities, isRough, phrase })
    if (!isRough || weighing.least > 0) {
      return { ...this.#collect(candidates, query, weighing.least), weighing, counts }
    }
    const first = { filters: query.filters, sort: 'newest', after: undefined, count: 1 } as const
    const best = this.#collect(candidates, first, 0)
    const least = best.ranks[0]?.[0] ?? 0
    const { ranks, isPartial } = least > 0 ? this.#collect(candidates, query, least) : best
    return {
      ranks,
      isPartial: isPartial || best.isPartial,
      weighing: { ...weighing, least },
      counts,
    }
  }

  /** With `needed` above 0, it takes only items with that score or more, and all count alike. */
  #collect(candidates: readonly Candidate[], query: Query, needed: number): Found {
    const { filters, sort } = query
    const counted = (score: number): number => (needed > 0 ? needed : score)
    const bySegment = new Map<Segment, Candidate>()
    if (query.isGrouped) for (const one of candidates) bySegment.set(one.segment, one)
    let placesLeft = this.#placesMax
    let current: { readonly segment: Segment; readonly scores: Int32Array } | undefined
    const scoreOfVariant = (segment: Segment, place: number): number | undefined => {
      const other = segment === current?.segment ? undefined : bySegment.get(segment)
      placesLeft -= other?.matches.length ?? 0
      const here = segment === current?.segment ? (current.scores[place] as number) : 0
      const score = other ? scoreOf(other, place) : here
      return score >= Math.max(1, needed) ? counted(score) : undefined
    }
    const choice = { sort, filters, scoreOf: scoreOfVariant }
    const page = new Page(query, query.isGrouped ? this.variants.showingBest(choice) : undefined)
    const promising = candidates
      .filter(({ score }) => score >= needed)
      .map((candidate) => ({
        candidate,
        highest: highestIn(sort, candidate.segment, counted(candidate.score)),
      }))
      .sort((a, b) => compare(b.highest, a.highest))
    for (const { candidate, highest } of promising) {
      if (page.isClosedTo(highest)) break
      if (placesLeft <= 0) return { ranks: page.ranks, isPartial: true }
      const { segment } = candidate
      const [lowest = 0] = page.last ?? []
      const losesTies = page.isClosedTo(highestIn(sort, segment, lowest))
      const least = needed || lowest + Number(losesTies)
      const { places, scores, work } = scoreItems(candidate, least, filters.category)
      current = { segment, scores }
      placesLeft -= work
      page.considerAll(segment, places, { scores: needed || scores, filters })
    }
    return { ranks: page.ranks, isPartial: false }
  }
}

/** Counts the items that each seller has on sale, while the search index follows them. */
class OfferCounts {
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
