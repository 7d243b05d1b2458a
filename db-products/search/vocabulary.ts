/**
 * Each distinct word of all names and keywords once, and how often it has come. What people type is
 * compared with these words, not with the items. That forgives typing errors, and finds parts of
 * words. Similarity is that of PostgreSQL's word_similarity(): the share of common trigrams.
 */

/** Bounds the memory. Words that appear after so many are found only if they are spelt right. */
const wordsMax = 500_000
/** How many new words and trigrams one seller may bring. Otherwise one could leave no room for others. */
const sellerShareMax = wordsMax / 10
/** Bounds the work for one term. A word beyond this limit is still found by its other trigrams. */
const wordsPerTrigramMax = 10_000
/** Of the words with the most common trigrams, this many are compared with a term. */
const comparedMax = 60
/** How many similar words a search uses for one term. */
const similarMax = 20
/** Shorter words resemble many others, so they must be more similar. */
const longWordMin = 6
/** Two swapped letters, or one too many or too few. In a short word, few trigrams survive it. */
const slipSimilarity = 0.8

/** `similarity`: in hundredths. */
export type Similar = { readonly word: string; readonly similarity: number }

export class Vocabulary {
  /** Words are numbered from 0. The number of a word that is gone is used again. */
  readonly #numbers = new Map<string, number>()
  readonly #words: string[] = []
  readonly #frequencies: number[] = []
  /** Whose share each word takes, and how much of it. */
  readonly #sellers: number[] = []
  readonly #costs: number[] = []
  readonly #unused: number[] = []
  /** The number of the word that sweep() has looked at last. */
  #swept = 0
  readonly #byTrigram = new Map<string, number[]>()
  readonly #sellerShares = new Map<number, number>()
  /** For #sharing(), which leaves it zeroed. */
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
   * The other words that a search for this term uses, the most similar first: its longer forms, and its singular
   * or plural. If no item has the term, also words that resemble it. So a word that is spelt right
   * brings few unrelated items.
   */
  similarTo(term: string, isSpeltRight = this.#numbers.has(term)): Similar[] {
    const trigrams = trigramsOf(term)
    const letters = trigrams.length - 1
    if (letters < 3) return []
    const wanted = new Set(trigrams)
    const least = letters >= longWordMin ? 0.4 : 0.5
    const mayBeMisspelt = letters > 3 && !isSpeltRight
    const near = mayBeMisspelt ? this.#sharing(wanted, least) : this.#longerForms(term, trigrams)
    const swapped = mayBeMisspelt ? withLettersSwapped(term) : []
    const forms = singularsAndPlurals(term)
    const words = new Set([
      ...[...swapped, ...forms].filter((word) => this.#numbers.has(word)),
      ...near.map((number) => this.#words[number] as string),
    ])
    words.delete(term)
    const isSlip = (word: string) =>
      swapped.includes(word) || lacksOneLetter(term, word) || lacksOneLetter(word, term)
    const share = (word: string) =>
      Math.max(
        similarityOf(wanted, word),
        mayBeMisspelt && isSlip(word) ? slipSimilarity : 0,
        // `fly` has few trigrams of `flies`.
        forms.includes(word) ? least : 0,
      )
    return [...words]
      .map((word) => ({ word, similarity: Math.round(100 * share(word)) }))
      .filter(({ similarity }) => similarity >= 100 * least)
      .sort((a, b) => b.similarity - a.similarity)
      .slice(0, similarMax)
  }

  /** The most frequent words that begin with the term. They have all its trigrams but the last. */
  #longerForms(term: string, trigrams: readonly string[]): number[] {
    const longer = trigrams
      .slice(0, -1)
      .map((trigram) => this.#byTrigram.get(trigram) ?? [])
      .reduce((shortest, list) => (list.length < shortest.length ? list : shortest))
      .filter((number) => this.#words[number]?.startsWith(term))
    return highest(longer, similarMax + 1, (number) => this.#frequencyOf(number))
  }

  /** The words that have most of these trigrams, and at least this share. Frequent ones win a tie. */
  #sharing(trigrams: ReadonlySet<string>, share: number): number[] {
    const shared = this.#shared
    const needed = Math.ceil(share * trigrams.size)
    const found: number[] = []
    for (const trigram of trigrams) {
      for (const number of this.#byTrigram.get(trigram) ?? []) {
        shared[number] = (shared[number] as number) + 1
        if (shared[number] === needed) found.push(number)
      }
    }
    const worth = (number: number) => (shared[number] as number) - 1 / this.#frequencyOf(number)
    const best = highest(found, comparedMax, worth)
    shared.fill(0, 0, this.#words.length)
    return best
  }

  #frequencyOf(number: number): number {
    return this.#frequencies[number] as number
  }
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

/** `red` has `  r`, ` re`, `red` and `ed `. */
function trigramsOf(word: string): string[] {
  const letters = [...`  ${word} `]
  return letters.slice(2).map((last, at) => `${letters[at]}${letters[at + 1]}${last}`)
}

/** From 0 to 1, for the part of the word that fits best. */
function similarityOf(wanted: ReadonlySet<string>, word: string): number {
  const trigrams = trigramsOf(word)
  const areAsked = trigrams.map((trigram) => wanted.has(trigram))
  const earlier = trigrams.map((trigram, at) =>
    at === 0 ? -1 : trigrams.lastIndexOf(trigram, at - 1),
  )
  let best = 0
  for (let from = 0; from < trigrams.length; from += 1) {
    // The best part begins with a run of common trigrams.
    if (!areAsked[from] || areAsked[from - 1]) continue
    let common = 0
    let others = 0
    for (let at = from; at < trigrams.length; at += 1) {
      if ((earlier[at] as number) >= from) continue
      if (areAsked[at]) common += 1
      else others += 1
      best = Math.max(best, common / (wanted.size + others))
    }
  }
  return best
}

/** `lmap` gives `mlap`, `lamp` and `lmpa`. */
function withLettersSwapped(word: string): string[] {
  const letters = [...word]
  return letters.slice(1).map((next, at) => letters.toSpliced(at, 2, next + letters[at]).join(''))
}

/** True for `tepot` and `teapot`. */
function lacksOneLetter(short: string, long: string): boolean {
  if (short.length + 1 !== long.length) return false
  let at = 0
  while (short[at] === long[at]) at += 1
  return short.slice(at) === long.slice(at + 1)
}

const endings = [
  ['', 's'],
  ['', 'es'],
  ['y', 'ies'],
  ['f', 'ves'],
  ['fe', 'ves'],
] as const

/** What may be the English singular or plural of a word: `boxes`, `batteries`, `knives`. */
export function singularsAndPlurals(word: string): string[] {
  if (word.length < 3) return []
  const swap = (from: string, to: string): string[] =>
    word.endsWith(from) ? [word.slice(0, word.length - from.length) + to] : []
  return endings
    .flatMap(([one, many]) => [...swap(one, many), ...swap(many, one)])
    .filter(({ length }) => length >= 3)
}
