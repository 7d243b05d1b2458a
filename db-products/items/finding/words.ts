/**
 * Says whether an item has words that begin with those of a search. Each side has a Bloom filter of
 * all beginnings of its words. So comparing four numbers rules out most items that do not match, and
 * only the others have their text read.
 */
import { termsAskedFor, termsOfItem } from '../../search/terms.ts'

/** Four times 30 bits, which V8 keeps inside the object. */
type Filter = Readonly<Record<'bits0' | 'bits1' | 'bits2' | 'bits3', number>>

/** `words`: each has a space before it. */
export type ItemWords = Filter & { readonly words: string }

export function wordsOf(name: string, codes: readonly string[]): ItemWords {
  const terms = termsOfItem(name, codes)
  return { ...filterOf(terms), words: ['', ...terms].join(' ') }
}

/** Every item matches an empty text. */
export function matcherOf(text: string): (item: ItemWords) => boolean {
  const terms = termsAskedFor([text])
  const { bits0, bits1, bits2, bits3 } = filterOf(terms)
  const beginnings = terms.map((term) => ` ${term}`)
  return (item) =>
    (item.bits0 & bits0) === bits0 &&
    (item.bits1 & bits1) === bits1 &&
    (item.bits2 & bits2) === bits2 &&
    (item.bits3 & bits3) === bits3 &&
    beginnings.every((beginning) => item.words.includes(beginning))
}

/** The hash is FNV-1a, which passes through that of each beginning. */
function filterOf(terms: readonly string[]): Filter {
  const bits: [number, number, number, number] = [0, 0, 0, 0]
  for (const term of terms) {
    let hash = 0x811c9dc5
    for (let place = 0; place < term.length; place += 1) {
      hash = Math.imul(hash ^ term.charCodeAt(place), 0x01000193)
      const bit = (hash >>> 0) % 120
      bits[(bit & 3) as 0 | 1 | 2 | 3] |= 1 << (bit >> 2)
    }
  }
  return { bits0: bits[0], bits1: bits[1], bits2: bits[2], bits3: bits[3] }
}
