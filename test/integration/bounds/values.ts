/** The largest values of fields, drawn from the seed of all property tests (PROPERTY_SEED). */
import * as fc from 'fast-check'
import { seededRandom, shuffled } from '../../../common/random.ts'

const random = seededRandom(fc.readConfigureGlobal().seed ?? 1)

export const times = <Value>(count: number, make: (number: number) => Value): Value[] =>
  Array.from({ length: count }, (_, place) => make(place + 1))

export const inAnyOrder = <Value>(values: readonly Value[]): Value[] => shuffled(values, random)

const drawn = (length: number, first: number, last: number): string =>
  times(length, () => String.fromCodePoint(random.integer(first, last))).join('')

/** Each character has four bytes, and PostgreSQL cannot compress them. */
export const text = (length: number): string => drawn(length, 0x20000, 0x2a6d6)

/** For fields whose limit counts UTF-16 units. Each has three bytes. */
export const plainText = (length: number): string => drawn(length, 0x4e00, 0x9fa5)

export const letters = (length: number): string => drawn(length, 0x61, 0x7a)

export const bytes = (length: number): Buffer =>
  Buffer.from(times(length, () => random.integer(0, 255)))

export const usd = (amount: number) => ({ amount, currency: 'USD' })

/** Of a purchase or a refund. */
export const newId = (): string => letters(64)
