/**
 * The terms of descriptions, within limits for each description and for each seller. They stay out of
 * the vocabulary, so a term costs 2 bytes, and 12 more if no other item of its segment has it.
 */
import { HashTable } from './hash-table.ts'
import { hashOf, hashOfLetters } from './postings.ts'
import { TermShare } from './term-share.ts'
import { smallWords, termLengthMax, termsOfText } from '../terms.ts'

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
  #latest: { readonly text: string; readonly hash: number; terms?: readonly number[] } = {
    text: '',
    hash: hashOf(''),
  }

  /** Of the whole text. */
  hashOf(text: string): number {
    return this.#known(text).hash
  }

  /** What the index takes of a description. `replaced`: how many terms it had taken of the one before. */
  take(text: string, item: { sellerId: number; replaced: number }): readonly number[] {
    const known = this.#known(text)
    known.terms ??= this.#hashesOf(text).slice(0, termsMax)
    return this.#share.take(known.terms, item.sellerId, item.replaced)
  }

  #known(text: string) {
    if (text !== this.#latest.text) this.#latest = { text, hash: hashOf(text) }
    return this.#latest
  }

  /** Each once, in the order of the text. */
  #hashesOf(text: string): number[] {
    const hashes: number[] = []
    const seen = this.#seen
    seen.clear()
    for (const hash of smallHashes) seen.swap(hash, 1)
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
  for (; end < text.length && isLetter(text.charCodeAt(end)); end += 1) {
    if (end > from && mayBeDigraph(text.charCodeAt(end - 1), text.charCodeAt(end))) return from
  }
  const next = afterPunctuation(text, end)
  const isWhole = next === text.length || text.charCodeAt(next) <= 0x20
  return isWhole && end - from <= termLengthMax ? end : from
}

const isLetter = (code: number): boolean => (code | 0x20) >= 0x61 && (code | 0x20) <= 0x7a

/** `ae`, `oe`, `ue` or `aa`, in either case. Such a word may have a second spelling. */
function mayBeDigraph(first: number, second: number): boolean {
  const one = first | 0x20
  const next = second | 0x20
  return next === 0x65
    ? one === 0x61 || one === 0x6f || one === 0x75
    : next === 0x61 && one === 0x61
}

function afterPunctuation(text: string, from: number): number {
  let end = from
  while (end < text.length && text[end] !== ' ' && '.,;:!?)'.includes(text.charAt(end))) end += 1
  return end
}
