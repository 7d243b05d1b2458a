/**
 * How a search weighs its terms. That depends on all items, so the first page decides it, and the
 * cursor keeps it. Otherwise each new item would shift the ranks between two pages.
 */
import { z } from 'zod'

export type Weighing = {
  /** See bitsOfTerm(). */
  readonly known: number
  /** For each term, from 1 to 255. */
  readonly rarities: readonly number[]
  /** In an order by price or date: the score that an item needs. 0: that of the best match. */
  readonly least: number
}

/** Of one products group. A single item counts as a listing. */
export type TermCounts = {
  readonly known: number
  readonly listings: number
  /** For each term, the listings that have it, or else the word that it is taken for. */
  readonly withTerm: readonly number[]
}

/** A cursor has room for so many. */
const knownBitsMax = 24

/**
 * A term's bits in `known`. `found`: some item has it, so it is no typing error. `near`: some item
 * has a near word, so loose ones are left out. The `near` bits follow those of all terms.
 * Beyond 12 terms some have none: 0.
 */
export function bitsOfTerm(term: number, terms: number): { found: number; near: number } {
  return { found: 1 << term, near: terms + term < knownBitsMax ? 1 << (terms + term) : 0 }
}

/** For the items of all these groups together. */
export function weigh(groups: readonly TermCounts[]): Weighing {
  const known = groups.reduce((bits, group) => bits | group.known, 0)
  const listings = groups.reduce((sum, group) => sum + group.listings, 0)
  const terms = groups[0]?.withTerm ?? []
  // A group that has guessed, while another one has a better word, has counted the wrong word.
  const withTerm = (term: number): number => {
    const { found, near } = bitsOfTerm(term, terms.length)
    const best = known & found || known & near
    return groups
      .filter((group) => (group.known & best) === best)
      .reduce((sum, group) => sum + (group.withTerm[term] ?? 0), 0)
  }
  const rarities = terms.map((_, term) => (terms.length > 1 ? rarity(withTerm(term), listings) : 1))
  return { known, rarities, least: 0 }
}

/** The inverse document frequency of BM25 (Robertson and Zaragoza, 2009), in sixteenths. */
function rarity(withTerm: number, listings: number): number {
  const inverse = Math.log((listings + 1) / (withTerm + 0.5))
  return Math.max(1, Math.min(255, Math.round(16 * inverse)))
}

/** `3.2a5f.0` */
export function weighingText({ known, rarities, least }: Weighing): string {
  return `${known}.${Buffer.from(rarities).toString('hex')}.${least}`
}

export const weighingFromText = z
  .string()
  .regex(/^\d{1,8}\.((?!00)[0-9a-f]{2}){0,24}\.\d{1,7}$/, { error: 'is not valid' })
  .transform((text): Weighing => {
    const [known, rarities = '', least] = text.split('.')
    return {
      known: Number(known),
      rarities: [...Buffer.from(rarities, 'hex')],
      least: Number(least),
    }
  })
