/**
 * Splits text into the terms by which search finds it. Both sides, items and what people type, are
 * folded: case, accents and the like do not matter.
 *
 * - A word is a term. So are the parts of one with a hyphen or apostrophe, and the parts together:
 *   `wi`, `fi`, `wifi`.
 * - An item has each word in all its spellings: `Müsli` is `musli` and `muesli`.
 * - People write a number and its unit as one word or as two: `500ml`, `500 ml`. An item has the
 *   terms of both.
 * - Some languages write no spaces between words. There, each character is a term, and each pair of
 *   neighbours. So any part of a name can be found.
 * - An emoji is a term, and so is any other symbol: `c++` is `c` and `+`.
 * - Punctuation is a term only in a text that has no others, such as the keyword `?!`.
 */
import { fold, spellingsOf, unspacedScripts } from '../../common/fold.ts'
import { nfc } from '../../common/unicode.ts'

/** Bounds the work of a search. Nobody describes an item in more words. */
const askedTermsMax = 24
/** Many names have them: `the lamp` does not mean The Quiet Forest. */
export const smallWords: ReadonlySet<string> = new Set([
  'an',
  'and',
  'by',
  'for',
  'from',
  'in',
  'of',
  'on',
  'or',
  'the',
  'to',
  'with',
])

/** Bounds the work of comparing two words. */
export const termLengthMax = 64

/** Most texts are as plain as this, and need none of the costly steps. */
const plain = /^[A-Za-z0-9 ,]{0,64}$/

const run = `[${unspacedScripts}\u30fc]+`
const word = `(?:(?!${run})[\\p{L}\\p{N}\\p{M}])+`
const joiner = "['’ʼ.&/\\p{Pd}]"
const symbol = '\\p{Regional_Indicator}{2}|\\p{Extended_Pictographic}|[\\p{S}#]'
const compound = `${word}(?:${joiner}${word})*`
const pieces = new RegExp(`(${run})|(${compound})|(${symbol})`, 'gu')

/** All terms of an item's name and keywords, each once. */
export function termsOfItem(name: string, keywords: readonly string[]): string[] {
  return [...new Set([name, ...keywords].flatMap((text) => orSigns(termsOfText(text), text)))]
}

/** In all their spellings, each once. */
export function termsOfText(text: string): string[] {
  const texts: string[] = []
  for (const spelling of spellingsOf(text)) texts.push(...spacings(spelling))
  return terms(texts, (characters) => [...characters, ...pairs(characters)])
}

/** `found`, or if there are none, whatever stands between the spaces of the text. */
function orSigns(found: string[], text: string): string[] {
  if (found.length > 0) return found
  return nfc(text)
    .split(/[\s\p{Cc}\p{Cs}]/u)
    .flatMap((signs) => (signs === '' ? [] : shortened(signs)))
}

type ItemWords = {
  /** In all their spellings. What people type is compared with them. */
  readonly words: readonly string[]
  /** The spellings that the item does not use itself: `muesli` for `Müsli`. */
  readonly respelt: readonly string[]
}

export function wordsOfItem(name: string, keywords: readonly string[]): ItemWords {
  const texts = [name, ...keywords].map(spellingsOf)
  const written = terms(
    texts.map(([own = '']) => own),
    () => [],
  )
  const others = terms(texts.filter(({ length }) => length > 1).flat(), () => [])
  const respelt = others.filter((word) => !written.includes(word))
  // Only words can be misspelt.
  const words = [...written, ...respelt].filter((term) => /^[\p{L}\p{N}\p{M}]{3}/u.test(term))
  return { words, respelt }
}

/** Gives all spellings of a term, first the term itself. */
export type Speller = (term: string) => readonly string[]

/** Terms have no accents, so only the typed texts can tell that `ol` is also `oel`. */
export function spellerFor(texts: readonly string[]): Speller {
  const marked = texts
    .filter((text) => !plain.test(text))
    .flatMap((text) => text.split(/[^\p{L}\p{N}\p{M}]+/u))
    .filter((word) => !plain.test(word))
    .slice(0, askedTermsMax)
    .map(spellingsOf)
  return (term) => marked.find(([folded]) => folded === term) ?? spellingsOf(term)
}

/** The terms to look for. */
export function termsAskedFor(texts: readonly string[]): string[] {
  const terms = [...new Set(texts.flatMap((text) => orSigns(typedTerms(fold(text)), text)))]
  const telling = terms.filter((term) => !smallWords.has(term))
  return (telling.length > 0 ? telling : terms).slice(0, askedTermsMax)
}

/** `1 tb` also asks for `1tb`, which a pack of 1 with 2 TB does not have. */
function typedTerms(folded: string): string[] {
  const typed = terms([folded], askedOfRun)
  if (!/\p{N}/u.test(folded)) return typed
  const joined = terms([withUnitsJoined(folded)], () => [])
  return [...typed, ...joined.filter((term) => /^[\d.]+(?!x$)\p{L}{1,2}$/u.test(term))]
}

function withUnitsJoined(text: string): string {
  return text.replace(/(?<=\p{N}) +(?=\p{L})/gu, '')
}

/**
 * As it is, and with its numbers apart from words, joined to the next and to the one before. `1TB`
 * is taken apart, but `A5` is not: single characters are in too many names. The last two are for
 * `10 x 15` and `2x500ml`.
 */
function spacings(text: string): string[] {
  if (!/\p{N}/u.test(text)) return [text]
  return [
    text,
    text.replace(/(?<=\p{N}{2})(?=\p{L}{2})|(?<=\p{L}{2})(?=\p{N}{2})/gu, ' '),
    text.replace(/(?<![\p{L}\p{N}])\p{N}+(?=\p{L})/gu, '$& '),
    withUnitsJoined(text),
    text.replace(/(?<=\p{L}) +(?=\p{N})/gu, ''),
    text.replace(/(?<=\p{N}) *x *(?=\p{N})/gu, 'x'),
    text.replace(/(?<=\p{N})x(?=\p{N})/gu, ' x '),
  ]
}

/** Of folded texts, each once. */
function terms(
  texts: readonly string[],
  ofRun: (characters: readonly string[]) => readonly string[],
): string[] {
  const found = new Set<string>()
  for (const text of new Set(texts)) {
    if (plain.test(text)) {
      for (const term of text.split(/[ ,]/)) if (term !== '') found.add(term)
      continue
    }
    for (const [, run, words, symbol] of text.matchAll(pieces)) {
      if (run !== undefined) for (const term of ofRun([...run])) found.add(term)
      if (words !== undefined) for (const term of wordsOf(words)) found.add(term)
      if (symbol !== undefined) found.add(symbol)
    }
  }
  return [...found]
}

function askedOfRun(characters: readonly string[]): readonly string[] {
  return characters.length === 1 ? characters : pairs(characters)
}

function pairs(characters: readonly string[]): string[] {
  return characters.slice(1).map((character, index) => `${characters[index]}${character}`)
}

/** `men's` has no part `s`, which is in too many names. */
const loneLetter = /(?<![\p{L}\p{N}])\p{L}['’ʼ]|['’ʼ]\p{L}(?![\p{L}\p{N}])/gu
const joiners = new RegExp(joiner, 'u')
/** A point between digits stays: 3.5 is not 35. */
const droppedJoiners = new RegExp(`(?<!\\d)${joiner}|${joiner}(?!\\d)|['’ʼ\\p{Pd}]`, 'gu')

function wordsOf(words: string): string[] {
  const together = words.replace(droppedJoiners, '')
  return together === '' ? partsOf(words) : [...partsOf(words), shortened(together)]
}

function partsOf(words: string): string[] {
  const parts = joiners.test(words) ? words.replace(loneLetter, '').split(joiners) : [words]
  // `ʼ` is a letter, too, and may stand alone.
  return parts.filter((part) => part !== '').map(shortened)
}

const breaks = '(?<!\\d),|,(?!\\d)|[;:|()\\[\\]–—、【】]|\\s-|-\\s'
const inOrder = new RegExp(`(${run})|(${compound})|(?<=\\d)(["”″]|'')|([+&](?= ))|${breaks}`, 'gu')

/**
 * The words of a folded text in their order, with `''` for each sign that breaks it up, `"` for
 * inches, and `and` for `+` or `&`. Where there are no spaces, each pair of neighbouring characters
 * is a word.
 */
export function wordsAndBreaks(folded: string): string[] {
  if (plain.test(folded) && !folded.includes(',')) return folded.split(' ').filter(Boolean)
  const found: string[] = []
  for (const [, run, words, inches, and] of folded.matchAll(inOrder)) {
    if (run !== undefined) found.push(...askedOfRun([...run]))
    else if (words !== undefined) found.push(...partsOf(words))
    else if (and !== undefined) found.push('and')
    else found.push(inches === undefined ? '' : '"')
  }
  return found
}

function shortened(term: string): string {
  return term.length <= termLengthMax ? term : [...term].slice(0, termLengthMax).join('')
}
