/** Tells which form of Unicode some bytes are in. */
import { analyse } from 'chardet'

const unicodeForms = ['UTF-8', 'UTF-16LE', 'UTF-16BE'] as const

export type UnicodeForm = (typeof unicodeForms)[number]

/** In percent. With less, chardet has seen only ASCII, a stray zero, or half a character. */
const CONFIDENCE_MIN = 25

/**
 * Undefined for ASCII, and for all other encodings. chardet's guesses among those are left out,
 * because they are often wrong for a file with few accents. It reads about 5 MB a second.
 */
export function unicodeFormOf(sample: Uint8Array): UnicodeForm | undefined {
  return analyse(sample)
    .filter(({ confidence }) => confidence >= CONFIDENCE_MIN)
    .flatMap(({ name }) => unicodeForms.filter((form) => form === name))[0]
}
