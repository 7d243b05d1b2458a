/** Finds the words that stand for each term of a search, where they are, and what they are worth. */
import { singularsAndPlurals } from '../../../common/spelling.ts'
import { describedWordNear } from './described-typos.ts'
import { findInEach, hashOf, type Posting } from './postings.ts'
import type { Segment } from './segment.ts'
import type { Vocabulary } from './vocabulary.ts'

/** In hundredths of what the term itself is worth in a name or a keyword. */
const worth = { itself: 100, otherNumber: 90, similarMax: 80, guessed: 56, inDescription: 30 }

export type Word = {
  readonly text: string
  readonly part: 'named' | 'described'
  /** In hundredths. */
  readonly worth: number
  /** The same if singular and plural count alike. */
  readonly roughWorth: number
  /** By segment. */
  readonly postings: readonly (Posting | undefined)[]
  /** For a word in descriptions: the same word in names and keywords. */
  readonly named?: Word | undefined
}

export type Term = {
  /** Some item has it as it was typed, or is named with its singular or plural. */
  readonly isFound: boolean
  /** It is not found, but some item has a near word (see similarity.ts). */
  readonly isNear: boolean
  /** The term itself, its singular and its plural. */
  readonly forms: readonly Word[]
  /** The most similar first. */
  readonly similar: readonly Word[]
}

type Words = { readonly segments: readonly Segment[]; readonly vocabulary: Vocabulary }

/** Each is told what holds in this index, and answers for the whole search, in all groups. */
type Verdicts = {
  /** If so, no typing error is forgiven. */
  isFound(here: boolean): boolean
  /** If so, loose words are left out. */
  isNear(here: boolean): boolean
}

export function lookUp(text: string, { segments, vocabulary }: Words, verdicts: Verdicts): Term {
  const parts = {
    named: segments.map(({ named }) => named),
    described: segments.some(({ described }) => described.size > 0)
      ? segments.map(({ described }) => described)
      : [],
  }
  const at = (part: Word['part'], word: string, own: number, rough = own): Word[] => {
    const postings = findInEach(parts[part], hashOf(word))
    return postings ? [{ text: word, part, worth: own, roughWorth: rough, postings }] : []
  }
  const lessened = (full: number): number => Math.round((full * worth.inDescription) / 100)
  const anywhere = (word: string, own: number, rough = own): Word[] => {
    const named = at('named', word, own, rough)
    const [described] = at('described', word, lessened(own), lessened(rough))
    return described ? [...named, { ...described, named: named[0] }] : named
  }
  const itself = anywhere(text, worth.itself)
  const others = singularsAndPlurals(text)
  const isNamed = (word: string): boolean => at('named', word, 0).length > 0
  const isFound = itself.length > 0 || others.some(isNamed)
  const isSpeltRight = verdicts.isFound(isFound)
  const resembling = vocabulary
    .similarTo(text, isSpeltRight, others)
    .filter(({ word }) => !others.includes(word))
  const forms = others.flatMap((word) => anywhere(word, worth.otherNumber, worth.itself))
  const isNearName = resembling.some(({ word, isLoose }) => !isLoose && isNamed(word))
  const isLost = !isSpeltRight && !isNearName && forms.length === 0
  const guess = isLost ? describedWordNear(text, segments) : undefined
  const guessed = guess === undefined ? [] : at('described', guess, lessened(worth.guessed))
  const isNear = !isSpeltRight && (isNearName || guessed.length > 0)
  const hidesLoose = verdicts.isNear(isNear)
  const similar = resembling
    .filter(({ isLoose }) => !(isLoose && hidesLoose))
    .flatMap(({ word, similarity }, number) => {
      const own = Math.round((similarity * worth.similarMax) / 100)
      // A long text has some word that resembles any term. Only the best correction counts there.
      return number === 0 && !isSpeltRight ? anywhere(word, own) : at('named', word, own)
    })
  return { isFound, isNear, forms: [...itself, ...forms], similar: [...guessed, ...similar] }
}

/** How many listings have the term, or else the word that is most similar to it. */
export function listingsWith({ forms, similar }: Term, segments: readonly Segment[]): number {
  let count = 0
  for (const { postings, named } of forms.length > 0 ? forms : similar.slice(0, 1)) {
    segments.forEach((segment, number) => {
      const posting = postings[number]
      if (posting !== undefined) count += segment.listingsIn(posting, named?.postings[number])
    })
  }
  return count
}
