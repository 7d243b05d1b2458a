/**
 * The terms of descriptions, within limits for each description and for each seller. They stay out of
 * the vocabulary, so a term costs 2 bytes, and 12 more if no other item of its segment has it.
 */
import { hashOf, inDescription } from './postings.ts'
import { TermShare } from './term-share.ts'
import { isSmallWord, termsOfText } from './terms.ts'

/** 10,000 characters of English have about 700 different words. */
const termsMax = 1_000

/** Most words need no folding: a to z, perhaps with punctuation at the end. */
const plainWord = /^[A-Za-z]{1,64}(?=[.,;:!?)]*$)/
/** V8 keeps a longer piece as a view of the whole description, which would then stay in memory. */
const rememberedLengthMax = 12
const rememberedMax = 20_000

export class Descriptions {
  readonly #share = new TermShare()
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
  ): number[] {
    if (text !== this.#latest.text) this.#latest = { text, hashes: this.#hashesOf(text) }
    const named = new Set(text === '' ? [] : item.besides)
    const terms = this.#latest.hashes.filter((hash) => !named.has(hash)).slice(0, termsMax)
    return this.#share.take(terms, item.sellerId, item.replaced).map(inDescription)
  }

  /** Each once, in the order of the text. */
  #hashesOf(text: string): number[] {
    const hashes = new Set<number>()
    const pieces = text.split(/\s/)
    for (const [at, piece] of pieces.entries()) {
      if (hashes.size >= termsMax) break
      const word = plainWord.exec(piece)?.[0].toLowerCase()
      if (word !== undefined) {
        if (!isSmallWord(word)) hashes.add(hashOf(word))
        continue
      }
      // The next piece may be the unit of a number.
      const whole = /\p{N}$/u.test(piece) ? `${piece} ${pieces[at + 1] ?? ''}` : piece
      for (const hash of this.#folded(whole)) hashes.add(hash)
    }
    return [...hashes]
  }

  #folded(piece: string): readonly number[] {
    const remembered = this.#remembered.get(piece)
    if (remembered !== undefined) return remembered
    const hashes = termsOfText(piece).flatMap((term) => (isSmallWord(term) ? [] : hashOf(term)))
    if (this.#remembered.size >= rememberedMax) this.#remembered.clear()
    if (piece.length <= rememberedLengthMax) this.#remembered.set(piece, hashes)
    return hashes
  }
}
