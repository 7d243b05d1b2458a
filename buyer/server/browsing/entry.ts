/** An answer as the cache keeps it, and how old it is. */
import type { Basis__Output } from '../../../db-products/api.ts'
import { elapsedMs, type Moment } from '../../../platform/moment.ts'

/** On what an item depends in its products group (db-products/browsing/renewal.ts). */
export type Basis = {
  readonly group: number
  readonly position: NonNullable<Basis__Output['position']>
  readonly subjects: readonly string[]
}

/** It reflects every write that was acknowledged `lagMs` before `askedAt`, or earlier. */
export type Dated = { askedAt: Moment; lagMs: number }

export type Entry = Dated & {
  readonly json: string
  /** The first `askedAt`. Renewals do not move it. */
  readonly readAt: Moment
  /** Without one, it cannot be renewed. */
  basis: Basis | undefined
  readonly sizeBytes: number
  /** The latest read in its place that no replica has answered, and the age that it accepted. */
  failure: { readonly at: Moment; readonly maxAgeMs: number } | undefined
}

export function ageMsOf({ askedAt, lagMs }: Dated, now: Moment): number {
  return elapsedMs(askedAt, now) + lagMs
}

/** The objects of an entry, and of each of its subjects. */
const OVERHEAD_BYTES = { entry: 450, subject: 32 }

/** At most: a character takes one byte or two. */
export function sizeBytesOf(key: string, json: string, basis: Basis | undefined): number {
  const subjects = basis?.subjects ?? []
  return subjects.reduce(
    (sum, subject) => sum + OVERHEAD_BYTES.subject + 2 * subject.length,
    OVERHEAD_BYTES.entry + 2 * (key.length + json.length),
  )
}
