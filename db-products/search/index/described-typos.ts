/**
 * Corrects a typo to a word that only descriptions have. They keep hashes and no words, so each word
 * that is one slip away is tried.
 */
import { hashOf } from './postings.ts'
import type { Segment } from './segment.ts'
import { withLettersSwapped } from './similarity.ts'

/** A shorter word is one slip from too many that some description has. A longer one costs more. */
const correctable = /^[a-z]{5,16}$/
const letters = [...'abcdefghijklmnopqrstuvwxyz']
/** Bounds the work. The word is then found in all segments. */
const NEWEST_SEGMENTS = 4

/** The word that the most of the newest items have, if there is one. */
export function describedWordNear(term: string, segments: readonly Segment[]): string | undefined {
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
