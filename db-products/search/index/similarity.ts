/**
 * How much a word resembles a term. A *near* word is the term as a whole: with one slip, or as a part
 * of a longer word. A *loose* one has two slips, or shares only a fragment, as `label` does with `labtop`.
 */
import { isWithinSlips, oneSlipLettersMin, twoSlipsLettersMin } from '../../../common/spelling.ts'

/** In a short word few trigrams survive a slip, so slips have similarities of their own. */
const slipSimilarity = {
  /** Two swapped letters, or one too many or too few. */
  sameLetters: 0.8,
  /** Less than a word that is only begun: `lapt` is `laptop` before it is `last`. */
  wrongLetter: 0.7,
  otherNumber: 0.65,
  two: 0.6,
}

const withoutPluralS = (word: string): string =>
  word.length > oneSlipLettersMin && word.endsWith('s') ? word.slice(0, -1) : word

/** People seldom get the first letter wrong, and `bike` is not `like`. */
const beginAlike = (term: string, word: string): boolean =>
  term[0] === word[0] || (term[0] === word[1] && term[1] === word[0])

/** 0 unless the term is the word, or its singular or plural, with one slip. */
export function similarityByOneSlip(term: string, word: string): number {
  // `nife`
  if (word.slice(1) === term) return slipSimilarity.sameLetters
  if (!beginAlike(term, word)) return 0
  if (isWithinSlips(term, word, 1)) {
    const hasSameLetters = term.length !== word.length || withLettersSwapped(term).includes(word)
    return hasSameLetters ? slipSimilarity.sameLetters : slipSimilarity.wrongLetter
  }
  const isInOtherNumber = isWithinSlips(withoutPluralS(term), withoutPluralS(word), 1)
  return isInOtherNumber ? slipSimilarity.otherNumber : 0
}

export function similarityByTwoSlips(term: string, word: string): number {
  const fits =
    term.length >= twoSlipsLettersMin &&
    beginAlike(term, word) &&
    isWithinSlips(term, word.length > term.length ? withoutPluralS(word) : word, 2)
  return fits ? slipSimilarity.two : 0
}

/** `red` has `  r`, ` re`, `red` and `ed `. */
export function trigramsOf(word: string): string[] {
  const trigrams: string[] = []
  let [first, second] = [' ', ' ']
  for (const last of `${word} `) {
    trigrams.push(first + second + last)
    first = second
    second = last
  }
  return trigrams
}

/** As PostgreSQL's word_similarity(): the share of common trigrams, in the part that fits best. */
export function similarityByTrigrams(wanted: ReadonlySet<string>, word: string): number {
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
export function withLettersSwapped(word: string): string[] {
  const letters = [...word]
  return letters.slice(1).map((next, at) => letters.toSpliced(at, 2, next + letters[at]).join(''))
}
