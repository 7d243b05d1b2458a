/**
 * Each distinct word of all names and keywords once, and how often it has come. What people type is
 * compared with these words, not with the items. That forgives typing errors, and finds parts of
 * words. Their trigrams find the candidates, and similarity.ts judges them.
 */
import { oneSlipLettersMin, singularsAndPlurals } from '../../../common/spelling.ts'
import { formsOf, isCode, similarityAsPart, stemsOf } from './compounds.ts'
import {
  similarityByOneSlip,
  similarityByTrigrams,
  similarityByTwoSlips,
  trigramsOf,
  withLettersSwapped,
} from './similarity.ts'

/** Bounds the memory. Words that appear after so many are found only if they are spelt right. */
const wordsMax = 500_000
/** How many new words and trigrams one seller may bring. Otherwise one could leave no room for others. */
const sellerShareMax = wordsMax / 10
/** Bounds the work for one term. A word beyond this limit is still found by its other trigrams. */
const wordsPerTrigramMax = 10_000
/** Of the words with the most common trigrams, this many are compared with a term. */
const comparedMax = 60
/** How many corrections a search uses for one term, and how many codes that begin with it. */
const similarMax = 20
/** Shorter words resemble many others, so they must be more similar. */
const longWordMin = 6
/** Of the words about as long as a term, at most this many are checked for slips. */
const checkedMax = 500
/** Checking so many words is quicker than looking for a rarer trigram. */
const rareEnough = 100
/** A wrong letter changes three trigrams, so two slips leave all but this many. */
const slippedTrigramsMax = 6

export type Similar = {
  readonly word: string
  /** In hundredths. */
  readonly similarity: number
  /** See similarity.ts. A search uses loose words only if no item has a near one. */
  readonly isLoose?: true
  /** The term is a part of it: see compounds.ts. */
  readonly isCompound?: true
}

export class Vocabulary {
  /** Words are numbered from 0. The number of a word that is gone is used again. */
  readonly #numbers = new Map<string, number>()
  readonly #words: string[] = []
  /** Of the words. Reading these is faster than reaching for each string. */
  readonly #lengths = new Uint8Array(wordsMax)
  /** Likewise: see pairsOf(). */
  readonly #pairs = new Int32Array(wordsMax)
  readonly #frequencies: number[] = []
  /** Whose share each word takes, and how much of it. */
  readonly #sellers: number[] = []
  readonly #costs: number[] = []
  readonly #unused: number[] = []
  /** The number of the word that sweep() has looked at last. */
  #swept = 0
  readonly #byTrigram = new Map<string, number[]>()
  readonly #sellerShares = new Map<number, number>()
  /** For #resembling(), which leaves it zeroed. */
  readonly #shared = new Uint8Array(wordsMax)

  /** One more item has this word. */
  add(word: string, sellerId: number): void {
    const known = this.#numbers.get(word)
    if (known !== undefined) {
      this.#frequencies[known] = this.#frequencyOf(known) + 1
      return
    }
    const share = this.#sellerShares.get(sellerId) ?? 0
    const trigramsBefore = this.#byTrigram.size
    if (share >= sellerShareMax || Math.max(this.#numbers.size, trigramsBefore) >= wordsMax) return
    const number = this.#unused.pop() ?? this.#words.length
    this.#numbers.set(word, number)
    this.#words[number] = word
    this.#lengths[number] = word.length
    this.#pairs[number] = pairsOf(word)
    this.#frequencies[number] = 1
    for (const trigram of new Set(trigramsOf(word))) {
      const numbers = this.#byTrigram.get(trigram)
      if (numbers === undefined) this.#byTrigram.set(trigram, [number])
      else if (numbers.length < wordsPerTrigramMax) numbers.push(number)
    }
    const cost = 1 + this.#byTrigram.size - trigramsBefore
    this.#sellers[number] = sellerId
    this.#costs[number] = cost
    this.#sellerShares.set(sellerId, share + cost)
  }

  /** Looks at the next `count` words, round and round, and drops those that edits have removed. */
  sweep(count: number, isInUse: (word: string) => boolean): void {
    for (let left = Math.min(count, this.#words.length); left > 0; left -= 1) {
      this.#swept = (this.#swept + 1) % this.#words.length
      const word = this.#words[this.#swept] as string
      if (word !== '' && !isInUse(word)) this.#drop(word, this.#swept)
    }
  }

  #drop(word: string, number: number): void {
    for (const trigram of new Set(trigramsOf(word))) {
      const numbers = this.#byTrigram.get(trigram) ?? []
      const at = numbers.indexOf(number)
      if (at >= 0) numbers.splice(at, 1)
      if (numbers.length === 0) this.#byTrigram.delete(trigram)
    }
    const sellerId = this.#sellers[number] as number
    const share = this.#sellerShares.get(sellerId) ?? 0
    this.#sellerShares.set(sellerId, share - (this.#costs[number] as number))
    this.#numbers.delete(word)
    this.#words[number] = ''
    this.#unused.push(number)
  }

  /**
   * The words that may be meant by a term that no item has. Near words come first, and the most
   * similar first.
   */
  similarTo(term: string): Similar[] {
    const trigrams = trigramsOf(term)
    const letters = trigrams.length - 1
    if (letters < oneSlipLettersMin) return []
    const wanted = new Set(trigrams)
    const least = letters >= longWordMin ? 0.4 : 0.5
    const found = this.#resembling(term, wanted, least)
    const forms = singularsAndPlurals(term)
    // In a short word, a swap leaves too few trigrams to be found by.
    const swapped = withLettersSwapped(term)
    const guessed = [...swapped, ...swapped.flatMap(singularsAndPlurals), ...forms]
    const words = new Set([
      ...guessed.filter((word) => this.#numbers.has(word)),
      ...found.map((number) => this.#words[number] as string),
    ])
    words.delete(term)
    const judged = (word: string): Similar => {
      const bySlip = similarityByOneSlip(term, word)
      // `fly` has few trigrams of `flies`.
      const asWhole = forms.includes(word) ? Math.max(least, bySlip) : bySlip
      const isNear = asWhole > 0 || word.includes(term)
      const bySlips = isNear ? asWhole : similarityByTwoSlips(term, word)
      const similarity = Math.round(100 * Math.max(bySlips, similarityByTrigrams(wanted, word)))
      return isNear ? { word, similarity } : { word, similarity, isLoose: true }
    }
    return [...words]
      .map(judged)
      .filter(({ similarity }) => similarity >= 100 * least)
      .sort((a, b) => Number(!b.isLoose) - Number(!a.isLoose) || b.similarity - a.similarity)
      .slice(0, similarMax)
  }

  /** The `count` most frequent words that have one of these spellings as a part, in that order. */
  compoundsOf(spellings: readonly string[], count: number): Similar[] {
    const byFrequency = (a: number, b: number): number =>
      this.#frequencyOf(b) - this.#frequencyOf(a)
    const similarities = new Map<number, number>()
    for (const term of spellings) {
      const forms = formsOf(term)
      for (const stem of stemsOf(term, forms)) {
        const numbers = this.#containing(stem)
        // Bounds the work, even if a seller invents thousands of words that contain every term.
        const judged =
          numbers.length > 2 * count ? numbers.sort(byFrequency).slice(0, 2 * count) : numbers
        for (const number of judged) {
          const word = this.#words[number] as string
          const similarity = word === term ? 0 : similarityAsPart(term, forms, word)
          if (similarity > (similarities.get(number) ?? 0)) similarities.set(number, similarity)
        }
      }
    }
    const found: Similar[] = []
    let codes = 0
    for (const number of [...similarities.keys()].sort(byFrequency)) {
      if (found.length === count) break
      const word = this.#words[number] as string
      // Hundreds of model numbers may begin alike.
      if (isCode(word) && ++codes > similarMax) continue
      found.push({ word, similarity: similarities.get(number) as number, isCompound: true })
    }
    return found
  }

  /** They are among the words with any of its trigrams. None if it has fewer than three letters. */
  #containing(part: string): number[] {
    let rarest: readonly number[] | undefined
    for (const trigram of trigramsOf(part).slice(2, -1)) {
      if (rarest !== undefined && rarest.length <= rareEnough) break
      const numbers = this.#byTrigram.get(trigram)
      if (numbers === undefined) return []
      if (rarest === undefined || numbers.length < rarest.length) rarest = numbers
    }
    const [pairs, wanted] = [this.#pairs, pairsOf(part)]
    const found: number[] = []
    for (const number of rarest ?? []) {
      if (((pairs[number] as number) & wanted) !== wanted) continue
      if (this.#words[number]?.includes(part)) found.push(number)
    }
    return found
  }

  /**
   * The words that the term is with a slip or two, and those that have most of its trigrams, and at
   * least this share. Frequent ones win a tie.
   */
  #resembling(term: string, trigrams: ReadonlySet<string>, share: number): number[] {
    const shared = this.#shared
    const forShare = Math.ceil(share * trigrams.size)
    const forSlips = Math.max(2, trigrams.size - slippedTrigramsMax)
    const sharing: number[] = []
    let alike: number[] = []
    for (const trigram of trigrams) {
      for (const number of this.#byTrigram.get(trigram) ?? []) {
        const count = (shared[number] as number) + 1
        shared[number] = count
        if (count === forShare) sharing.push(number)
        if (count === forSlips && Math.abs((this.#lengths[number] as number) - term.length) <= 2)
          alike.push(number)
      }
    }
    for (let count = forSlips; alike.length > checkedMax; count += 1) {
      alike = alike.filter((number) => (shared[number] as number) > count)
    }
    const worth = (number: number) => (shared[number] as number) - 1 / this.#frequencyOf(number)
    const slipped = (by: typeof similarityByOneSlip): number[] => {
      const fitting = alike.filter((number) => by(term, this.#words[number] as string) > 0)
      return highest(fitting, similarMax, (number) => this.#frequencyOf(number))
    }
    const best = highest(sharing, comparedMax, worth)
    shared.fill(0, 0, this.#words.length)
    return [...slipped(similarityByOneSlip), ...slipped(similarityByTwoSlips), ...best]
  }

  #frequencyOf(number: number): number {
    return this.#frequencies[number] as number
  }
}

/** A Bloom filter of a word's pairs of neighbouring letters. It has all bits of each of its parts. */
function pairsOf(word: string): number {
  let bits = 0
  for (let at = 1; at < word.length; at += 1) {
    bits |= 1 << (7 * word.charCodeAt(at - 1) + word.charCodeAt(at))
  }
  return bits
}

/** Highest first. Of equals, the earlier. */
function highest(numbers: readonly number[], count: number, worth: (number: number) => number) {
  const best: number[] = []
  for (const number of numbers) {
    const own = worth(number)
    let place = best.length
    while (place > 0 && worth(best[place - 1] as number) < own) place -= 1
    if (place < count) best.splice(place, 0, number)
    if (best.length > count) best.pop()
  }
  return best
}
