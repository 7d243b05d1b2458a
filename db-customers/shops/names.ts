/** Compares the names of shops with what people type. Case and accents do not count. */
import { spellingsOf, unspacedScripts } from '../../common/fold.ts'

/** Bounds the work of a search. A name has at most 32 characters. */
const TERMS_MAX = 8
/** People add them, or write `and` for `&`. */
const fillers: ReadonlySet<string> = new Set(['the', 'and'])
/** With fewer letters, one typo makes another word: `lamp` does not mean Lamb Shop. */
const typoLengthsMin = { term: 4, search: 5 }

const apostrophes = /['’ʼ`´]/g
const separators = /[^\p{L}\p{N}\p{M}\p{So}]+/u
const unspaced = new RegExp(`[${unspacedScripts}\\p{So}]`, 'u')

const split = (folded: string): string[] => folded.split(separators).filter((word) => word !== '')
const wordsOf = (folded: string): string[] => split(folded.replace(apostrophes, ''))

export type Name = {
  /** Orders the directory. */
  readonly key: string
  /** Each between spaces. */
  readonly words: string
}

/** `L'Atelier Nord` has the words `latelier`, `nord`, `atelier` and `lateliernord`. */
export function nameOf(text: string): Name {
  const spellings = spellingsOf(text)
  const all = spellings.flatMap((folded) => {
    const words = wordsOf(folded)
    return [...words, ...split(folded).filter((part) => part.length > 1), words.join('')]
  })
  const [own = ''] = spellings
  // Joining gives a flat string, which takes less memory than a concatenation.
  return { key: wordsOf(own).join(' ') || own, words: ['', ...new Set(all), ''].join(' ') }
}

/** Undefined: the name does not match. Otherwise 0 if it begins with the search, or else 1. */
export type Matcher = (name: Name) => 0 | 1 | undefined

/** Each term must begin a word. `withTypo`: or else one of them must almost be a word. */
export function matcherFor(search: string, withTypo: boolean): Matcher {
  const { key } = nameOf(search.trim())
  const typed = wordsOf(key)
  // The directory, or a name such as `!!!`.
  if (typed.length === 0) return (name) => (name.key.startsWith(key) ? 0 : undefined)
  const telling = typed.filter((term) => !fillers.has(term))
  const terms = (telling.length > 0 ? telling : typed).slice(0, TERMS_MAX)
  // Spellings differ only in letters, so each has the same words at the same places.
  const spellings = spellingsOf(search.trim()).map(wordsOf)
  const sought = terms.map((term) =>
    [...new Set(spellings.map((words) => words[typed.indexOf(term)] ?? term))].map((one) =>
      unspaced.test(one) ? one : ` ${one}`,
    ),
  )
  const typosMax = withTypo && key.length >= typoLengthsMin.search ? 1 : 0
  return (name) => {
    let typos = 0
    for (let place = 0; place < terms.length; place += 1) {
      if (sought[place]?.some((one) => name.words.includes(one))) continue
      typos += 1
      if (typos > typosMax || !almostHas(name.words, terms[place] as string)) return undefined
    }
    return name.key.startsWith(key) ? 0 : 1
  }
}

/** Only among the words with the same first letter, which people rarely get wrong. */
function almostHas(words: string, term: string): boolean {
  if (term.length < typoLengthsMin.term) return false
  const start = ` ${term[0]}`
  for (let at = words.indexOf(start); at >= 0; at = words.indexOf(start, at + 1)) {
    if (isOneTypoApart(words.slice(at + 1, words.indexOf(' ', at + 1)), term)) return true
  }
  return false
}

/** A letter is wrong, missing or too many, or two neighbours are swapped. */
function isOneTypoApart(a: string, b: string): boolean {
  if (Math.abs(a.length - b.length) > 1) return false
  let at = 0
  while (at < a.length && a[at] === b[at]) at += 1
  const goOnAlike = (inA: number, inB: number): boolean => a.slice(at + inA) === b.slice(at + inB)
  if (a.length !== b.length) return a.length > b.length ? goOnAlike(1, 0) : goOnAlike(0, 1)
  return goOnAlike(1, 1) || (a[at] === b[at + 1] && a[at + 1] === b[at] && goOnAlike(2, 2))
}
