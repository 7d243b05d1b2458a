/**
 * Tells whether a term is a part of a longer word. German, Dutch and the Nordic languages write
 * compounds as one word: `Schraube` is in `Schraubendreher`, `Holzschraubenset` and `Holzschraube`.
 * The answer depends only on the two words, and never on what else is for sale.
 */
import { singularsAndPlurals } from '../../../common/spelling.ts'

/** From a singular to its plural, and back. The English ones are in spelling.ts. */
const endings: readonly (readonly [RegExp, string])[] = [
  // Schrauben, skruer, Stühle, boeken, Bilder, skruvar
  [/(?<=e)[nr]$/, ''],
  [/(?<=e[lr])n$/, ''],
  [/(?:e|en|er|ar)$/, ''],
  // Swedish: lampor, lampskärm, pinnar
  [/a$/, ''],
  [/a$/, 'or'],
  [/or$/, 'a'],
  [/e$/, 'ar'],
  [/ar$/, 'e'],
  // Dutch: schroeven, laarzen, messen, noten
  [/f$/, 'ven'],
  [/ven$/, 'f'],
  [/s$/, 'zen'],
  [/zen$/, 's'],
  [/(.)\1en$/, '$1'],
  [/([aeou])\1([^aeiou])$/, '$1$2en'],
  [/(?<![aeiou])([aeou])([^aeiou])en$/, '$1$1$2'],
]
const pluralEnding = /^(?:e|n|r|s|en|er|es|ar|or)?$/

/** A shorter term is in the middle of too many words. */
const innerLettersMin = 4
/** A shorter term often ends a word by chance, as `table` ends `portable`. */
export const tellingLettersMin = 6

/** Such as a model number. It is found only by its beginning. */
export const isCode = (word: string): boolean => /\d/.test(word)

/** What may be the term's singular or plural, unless that only adds letters to it. */
export function formsOf(term: string): string[] {
  const forms = singularsAndPlurals(term)
  for (const [ending, other] of endings) {
    if (ending.test(term)) forms.push(term.replace(ending, other))
  }
  // `Uhren` is `Uhr`, but `tape` is not `tap`.
  const lettersMin = term.length > innerLettersMin ? 3 : innerLettersMin
  return forms.filter((form) => form.length >= lettersMin && !form.includes(term))
}

/** Each word that the term is a part of contains one of these. */
export function stemsOf(term: string, forms: readonly string[]): string[] {
  if (forms.length === 0) return [term]
  const all = [...new Set([term, ...forms])]
  return all.filter((one) => !all.some((other) => other !== one && one.includes(other)))
}

/**
 * In hundredths, or 0 if the term is no part of the word. As in similarity.ts, it is about the
 * share of the term's trigrams that the word has. `forms`: see formsOf().
 */
export function similarityAsPart(term: string, forms: readonly string[], word: string): number {
  const lacking = (trigrams: number): number => Math.round(100 * (1 - trigrams / (term.length + 1)))
  const isFirst = word.startsWith(term)
  if (isCode(word)) return isFirst ? lacking(1) : 0
  const isWhole = isFirst ? pluralEnding.test(word.slice(term.length)) : forms.includes(word)
  // The last part says what a thing is: a `Holzschraube` is a screw, and a `Schraubendreher` is not.
  const isTelling = term.length >= tellingLettersMin
  if (isWhole && isTelling) return lacking(0.4)
  if (isFirst) return lacking(1)
  const isLast = (part: string): boolean => endsWithPart(word, part)
  const asLast = lacking(isTelling ? 0.7 : 2)
  if (isLast(term) && word.endsWith(term)) return asLast
  if (isWhole || isLast(term) || forms.some(isLast)) return asLast - 1
  const isInner = term.length >= innerLettersMin && word.includes(term, 2)
  // A first part may lose its ending: `Wolle` in `Wollsocken`.
  const isCut = (form: string): boolean =>
    form.length >= innerLettersMin && word.length >= form.length + 4 && word.startsWith(form)
  return isInner || forms.some(isCut) ? lacking(3) : 0
}

/** Also in the plural. What stands before the part must be long enough: a `clamp` is no `lamp`. */
function endsWithPart(word: string, part: string): boolean {
  const at = word.lastIndexOf(part)
  return (
    at >= (part.length < innerLettersMin ? 3 : 2) && pluralEnding.test(word.slice(at + part.length))
  )
}
