/**
 * The terms of descriptions, within limits for each description and for each seller. They stay out of
 * the vocabulary, so a term costs 2 bytes, and 12 more if no other item of its segment has it.
 */
import { HashTable } from './hash-table.ts'
import { hashOf, hashOfLetters, inDescription } from './postings.ts'
import { TermShare } from './term-share.ts'
import { smallWords, termLengthMax, termsOfText } from './terms.ts'

/** 10,000 characters of English have about 700 different words. */
const termsMax = 1_000

const smallHashes = [...smallWords].map(hashOf)
/** The rest of a piece of text. After a number, the next piece may be its unit. */
const piece = /(\S+)(?:(?<=\p{N})\s\S*)?/uy
/** V8 keeps a longer piece as a view of the whole description, which would then stay in memory. */
const rememberedLengthMax = 12
const rememberedMax = 20_000

export class Descriptions {
  readonly #share = new TermShare()
  readonly #seen = new HashTable()
  /** Folding is slow, and in any language most words are frequent ones. */
  readonly #remembered = new Map<string, readonly number[]>()
  /** The variants of a listing usually come one after the other. */
  #latest = { text: '', hashes: [] as readonly number[] }

  /**
   * What the index takes of a description. `besides`: the hashes of the name and the keywords, which
   * are left out. `replaced`: how many terms it had taken of the item's description before.
   */
  take(
    text: string,
    item: { sellerId: number; besides: readonly number[]; replaced: number },
  ): readonly number[] {
    if (text !== this.#latest.text) this.#latest = { text, hashes: this.#hashesOf(text) }
    const named = this.#seenOnly(text === '' ? [] : item.besides)
    const terms: number[] = []
    for (const hash of this.#latest.hashes) {
      if (named.get(hash) === 0 && terms.length < termsMax) terms.push(inDescription(hash))
    }
    return this.#share.take(terms, item.sellerId, item.replaced)
  }

  #seenOnly(hashes: readonly number[]): HashTable {
    this.#seen.clear()
    for (const hash of hashes) this.#seen.swap(hash, 1)
    return this.#seen
  }

  /** Each once, in the order of the text. */
  #hashesOf(text: string): number[] {
    const hashes: number[] = []
    const seen = this.#seenOnly(smallHashes)
    for (let at = 0; at < text.length && hashes.length < termsMax; at += 1) {
      const end = endOfPlainWord(text, at)
      if (end > at) {
        const hash = hashOfLetters(text, at, end)
        if (seen.swap(hash, 1) === 0) hashes.push(hash)
        at = afterPunctuation(text, end)
        continue
      }
      piece.lastIndex = at
      const [withUnit = '', own = ''] = piece.exec(text) ?? []
      for (const hash of this.#folded(withUnit)) if (seen.swap(hash, 1) === 0) hashes.push(hash)
      at += own.length
    }
    return hashes
  }

  #folded(part: string): readonly number[] {
    const remembered = this.#remembered.get(part)
    if (remembered !== undefined) return remembered
    const hashes = termsOfText(part).map(hashOf)
    if (this.#remembered.size >= rememberedMax) this.#remembered.clear()
    if (part.length <= rememberedLengthMax) this.#remembered.set(part, hashes)
    return hashes
  }
}

/**
 * Most words need no folding: a to z, perhaps with punctuation before the next blank. If no such
 * word begins at `from`, that is returned.
 */
function endOfPlainWord(text: string, from: number): number {
  let end = from
  while (end < text.length && isLetter(text.charCodeAt(end))) end += 1
  const next = afterPunctuation(text, end)
  const isWhole = next === text.length || text.charCodeAt(next) <= 0x20
  return isWhole && end - from <= termLengthMax ? end : from
}

const isLetter = (code: number): boolean => (code | 0x20) >= 0x61 && (code | 0x20) <= 0x7a

function afterPunctuation(text: string, from: number): number {
  let end = from
  while (end < text.length && text[end] !== ' ' && '.,;:!?)'.includes(text.charAt(end))) end += 1
  return end
}
