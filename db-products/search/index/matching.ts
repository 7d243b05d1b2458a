/** Finds the words that stand for each term of a search, where they are, and what they are worth. */
import { singularsAndPlurals } from '../../../common/spelling.ts'
import type { Speller } from '../terms.ts'
import { tellingLettersMin } from './compounds.ts'
import { findInEach, hashOf, type Posting } from './postings.ts'
import type { Segment } from './segment.ts'
import { withLettersSwapped } from './similarity.ts'
import type { Similar, Vocabulary } from './vocabulary.ts'

/** In hundredths of what the term itself is worth in a name or a keyword. */
const worth = {
  itself: 100,
  respelt: 95,
  otherNumber: 90,
  similarMax: 80,
  guessed: 56,
  inDescription: 30,
}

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
  /** Some item has it in any spelling, or is named with its singular or plural. */
  readonly isFound: boolean
  /** It is found here or in another group. */
  readonly isSpeltRight: boolean
  /** It is not found, but some item has a near word (see similarity.ts). */
  readonly isNear: boolean
  /** The term itself, its singular and its plural, in all spellings. */
  readonly forms: readonly Word[]
  /** The same, by spelling. */
  readonly bySpelling: readonly (readonly Word[])[]
  /** By segment: the items whose names have it only in another spelling. */
  readonly respelt: Word['postings'] | undefined
  /** Corrections, the most similar first. Then compounds, the most frequent first. */
  readonly similar: readonly Word[]
}

type Words = {
  readonly segments: readonly Segment[]
  readonly vocabulary: Vocabulary
  readonly speller: Speller
  /** For each term. */
  readonly compoundsMax: number
}

/** Each is told what holds in this index, and answers for the whole search, in all groups. */
type Verdicts = {
  /** If so, no typing error is forgiven. */
  isFound(here: boolean): boolean
  /** If so, loose words are left out. */
  isNear(here: boolean): boolean
}

const lessened = (full: number): number => Math.round((full * worth.inDescription) / 100)

/** Each adds the word to `found`, if some item has it there. */
function findersIn(segments: readonly Segment[]) {
  const parts = {
    named: segments.map(({ named }) => named),
    described: segments.some(({ described }) => described.size > 0)
      ? segments.map(({ described }) => described)
      : [],
  }
  function at(part: Word['part'], found: Word[], text: string, own: number, rough = own): void {
    const postings = findInEach(parts[part], hashOf(text))
    if (postings === undefined) return
    const named = found.at(-1)?.text === text ? found.at(-1) : undefined
    found.push({ text, part, worth: own, roughWorth: rough, postings, named })
  }
  function anywhere(found: Word[], text: string, own: number, rough = own): void {
    at('named', found, text, own, rough)
    if (parts.described.length > 0) at('described', found, text, lessened(own), lessened(rough))
  }
  return { at, anywhere }
}

export function lookUp(text: string, words: Words, verdicts: Verdicts): Term {
  const { segments, vocabulary, speller, compoundsMax } = words
  const { at, anywhere } = findersIn(segments)
  const spellings = speller(text)
  const bySpelling = spellings.map((spelling) => {
    const found: Word[] = []
    anywhere(found, spelling, spelling === text ? worth.itself : worth.respelt, worth.itself)
    for (const word of singularsAndPlurals(spelling))
      anywhere(found, word, worth.otherNumber, worth.itself)
    return found
  })
  const forms = bySpelling.reduce((all, some) => all.concat(some))
  const isFound = forms.some((form) => form.part === 'named' || spellings.includes(form.text))
  const isSpeltRight = verdicts.isFound(isFound)
  // Compounds depend on no verdict, so no new item hides them.
  const compounds = vocabulary.compoundsOf(spellings, compoundsMax)
  const all = isSpeltRight ? compounds : together(vocabulary.similarTo(text), compounds)
  const resembling = all.filter(({ word }) => !forms.some((form) => form.text === word))
  const isNamed = (word: string): boolean => segments.some(({ named }) => named.has(hashOf(word)))
  const isNearName =
    !isSpeltRight && resembling.some(({ word, isLoose }) => !isLoose && isNamed(word))
  const isLost = !isSpeltRight && !isNearName && forms.length === 0
  const guess = isLost ? describedWordNear(text, segments) : undefined
  const similar: Word[] = []
  if (guess !== undefined) at('described', similar, guess, lessened(worth.guessed))
  const isNear = isNearName || similar.length > 0
  const hidesLoose = verdicts.isNear(isNear)
  const shown = resembling.filter(({ isLoose }) => !(isLoose && hidesLoose))
  for (const [number, { word, similarity, isCompound }] of shown.entries()) {
    const own = Math.round((similarity * worth.similarMax) / 100)
    // A long text has some word that resembles any term. So only the best correction counts there,
    // and the compounds of a long term.
    const isCorrection = number === 0 && !isSpeltRight
    if (isCorrection || (isCompound && text.length >= tellingLettersMin))
      anywhere(similar, word, own)
    else at('named', similar, word, own)
  }
  const respelt = findInEach(
    segments.map(({ respelt }) => respelt),
    hashOf(text),
  )
  return { isFound, isSpeltRight, isNear, forms, bySpelling, respelt, similar }
}

/** Each word once, in the order of the corrections. A compound is never loose. */
function together(corrections: readonly Similar[], compounds: readonly Similar[]): Similar[] {
  const all = new Map(corrections.map((one) => [one.word, one]))
  for (const compound of compounds) {
    const similarity = Math.max(compound.similarity, all.get(compound.word)?.similarity ?? 0)
    all.set(compound.word, { ...compound, similarity })
  }
  return [...all.values()]
}

/** How many listings have the term in its commonest spelling, or else the most similar word. */
export function listingsWith(
  { forms, bySpelling, similar }: Term,
  segments: readonly Segment[],
): number {
  const counts = (forms.length > 0 ? bySpelling : [similar.slice(0, 1)]).map((words) => {
    let count = 0
    for (const { postings, named } of words) {
      segments.forEach((segment, number) => {
        const posting = postings[number]
        if (posting !== undefined) count += segment.listingsIn(posting, named?.postings[number])
      })
    }
    return count
  })
  return Math.max(...counts)
}

// Corrects a typo to a word that only descriptions have. They keep hashes and no words, so each word
// that is one slip away is tried.

/** A shorter word is one slip from too many that some description has. A longer one costs more. */
const correctable = /^[a-z]{5,16}$/
const letters = [...'abcdefghijklmnopqrstuvwxyz']
/** Bounds the work. The word is then found in all segments. */
const NEWEST_SEGMENTS = 4

/** The word that the most of the newest items have, if there is one. */
function describedWordNear(term: string, segments: readonly Segment[]): string | undefined {
  if (!correctable.test(term)) return undefined
  const newest = segments.slice(-NEWEST_SEGMENTS)
  let best = { word: undefined as string | undefined, count: 0 }
  for (const word of oneSlipFrom(term)) {
    const hash = hashOf(word)
    let count = 0
    for (const { described } of newest) count += described.find(hash)?.places.length ?? 0
    if (count > best.count) best = { word, count }
  }
  return best.word
}

/** Only a swap changes the first letter, as in similarity.ts. */
function oneSlipFrom(term: string): string[] {
  const words = withLettersSwapped(term)
  for (let at = 1; at <= term.length; at += 1) {
    const [head, from, after] = [term.slice(0, at), term.slice(at), term.slice(at + 1)]
    words.push(head + after)
    for (const letter of letters) words.push(head + letter + from, head + letter + after)
  }
  return words.filter((word) => word !== term)
}
