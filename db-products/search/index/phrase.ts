/**
 * The order in which the terms of a search were typed. A cursor accepts the same words in any order,
 * so the first page decides this one, and the cursor keeps it.
 */
import { z } from 'zod'
import { readName } from './names.ts'

/** Terms are given by their numbers. */
export type Phrase = {
  /** The thing that is asked for: `sleeve` in `laptop sleeve` and in `sleeve for laptop`. */
  readonly head: number | undefined
  readonly order: readonly number[]
}

/** In scoring.ts, 24 terms, the asides, other spellings and 6 pairs each have one of 32 bits. */
const orderMax = 7

/** `terms`: those of the texts, at most 24. */
export function phraseOf(texts: readonly string[], terms: readonly string[]): Phrase {
  if (terms.length === 1) return { head: 0, order: [0] }
  const { words, heads } = readName(texts.join(' '))
  const numbersOf = (some: readonly string[]): number[] =>
    some.map((word) => terms.indexOf(word)).filter((number) => number >= 0)
  return { head: numbersOf(heads)[0], order: [...new Set(numbersOf(words))].slice(0, orderMax) }
}

/** `1.201`, with one digit of base 24 for each term. */
export function phraseText({ head, order }: Phrase): string {
  return `${head?.toString(24) ?? ''}.${order.map((term) => term.toString(24)).join('')}`
}

export const phraseFromText = z
  .string()
  .regex(new RegExp(`^[0-9a-n]?\\.[0-9a-n]{0,${orderMax}}$`))
  .transform((text): Phrase => {
    const [[head] = [], order = []] = text
      .split('.')
      .map((digits) => [...digits].map((digit) => Number.parseInt(digit, 24)))
    return { head, order }
  })
