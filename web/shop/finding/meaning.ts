/** Decides whether the words of a search mean a category or a shop, or only items. */
import { spellingsOf } from '../../../common/fold.ts'
import {
  isWithinSlips,
  oneSlipLettersMin,
  singularsAndPlurals,
  twoSlipsLettersMin,
} from '../../../common/spelling.ts'

/** How well typed words fit a text. The higher, the better. */
const fit = { none: 0, misspelt: 1, begun: 2, whole: 3 }

const wordsOf = (folded: string): string[] =>
  folded
    .replace(/['’]/g, '')
    .split(/[^\p{L}\p{N}\p{M}]+/u)
    .filter((word) => !['', 'and', 'the', 'of', 'for'].includes(word))

/** `clothes` is `clothing`. */
const stemOf = (word: string): string => word.replace(/(?<=.{4})(ing|es)$/, '')

function fitOfWord(typed: string, word: string): number {
  const forms = [word, ...singularsAndPlurals(word)]
  if (forms.includes(typed)) return fit.whole
  if (typed.length >= 3 && word.startsWith(typed)) return fit.begun
  if (typed.length < oneSlipLettersMin || typed[0] !== word[0]) return fit.none
  const slips = typed.length >= twoSlipsLettersMin ? 2 : 1
  const isMisspelt =
    isWithinSlips(typed, word, slips) ||
    forms.some((form) => isWithinSlips(typed, form, 1)) ||
    stemOf(typed) === stemOf(word)
  return isMisspelt ? fit.misspelt : fit.none
}

/** That of the typed word that fits worst, in the spelling that fits best. */
function fitOf(typed: string, text: string): number {
  const words = spellingsOf(text).flatMap(wordsOf)
  const bySpelling = spellingsOf(typed).map((spelling) => {
    const fits = wordsOf(spelling).map((one) =>
      Math.max(fit.none, ...words.map((word) => fitOfWord(one, word))),
    )
    return fits.length === 0 ? fit.none : Math.min(...fits)
  })
  return Math.max(...bySpelling)
}

/** A category or a shop, and the filter that gives its items. */
export type Named = {
  readonly name: string
  readonly filter: { readonly category: number } | { readonly seller: number }
}

type Candidates = {
  /** All of them. */
  readonly categories: readonly Named[]
  /** Those that the server has found for the words. */
  readonly shops: readonly Named[]
  /** The first page of those that the words find. */
  readonly items: readonly { readonly name: string; readonly keywords: readonly string[] }[]
}

export type Meaning = {
  readonly categories: readonly Named[]
  /**
   * The one whose items are shown, too. They come first only if its name fits better than any item,
   * so nobody takes over a search by calling a shop `Laptops`.
   */
  readonly meant?: Named & { readonly isFirst: boolean }
}

export function meaningOf(typed: string, { categories, shops, items }: Candidates): Meaning {
  const ofItems = Math.max(
    fit.none,
    ...items.map(({ name, keywords }) => fitOf(typed, [name, ...keywords].join(' '))),
  )
  // `boots` is no misspelling of `Books` where boots are sold.
  const least = ofItems > fit.misspelt ? fit.begun : fit.misspelt
  const fitting = categories.filter(({ name }) => fitOf(typed, name) >= least)
  const [best] = [...fitting, ...shops]
    .map((named) => ({
      named,
      own: Math.max(fit.misspelt, fitOf(typed, named.name)),
      isAllTyped: fitOf(named.name, typed) > fit.none,
    }))
    .sort((a, b) => b.own - a.own || Number(b.isAllTyped) - Number(a.isAllTyped))
  if (best === undefined) return { categories: fitting }
  const isFirst = best.own > ofItems
  const isShown = isFirst || (best.isAllTyped && best.own === ofItems)
  return { categories: fitting, ...(isShown && { meant: { ...best.named, isFirst } }) }
}
