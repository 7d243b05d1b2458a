/** How a replica describes its halt, to programs and to people (docs/operating/halts.md). */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import type { EntryId, Halt, LogIndex } from '../replicated-log.ts'

const entry = {
  index: z
    .number()
    .int()
    .positive()
    .transform((index) => index as LogIndex),
  place: z.number().int().nonnegative(),
  type: z.string().max(100),
}

/** The promise not to apply an entry before the log has a verdict on this attempt to refuse it. */
export const promiseSchema = z.object({ ...entry, attempt: z.string().min(1).max(100) })
export type Promised = z.output<typeof promiseSchema>

/** In a status. `isRefused`: the replica has seen such a verdict since it started. */
export const reportedPromiseSchema = promiseSchema.extend({ isRefused: z.boolean().optional() })

export const haltSchema: z.ZodType<Halt> = z.object({
  ...entry,
  error: z.string().optional(),
  isRefusable: z.boolean(),
})

/**
 * A replica applies entries for this long after a barrier, or after it has asked a majority for
 * their promises. It is longer than the interval of its clock commands, which are barriers.
 */
export const inTouchMs = 8_000

export const runbook = 'docs/operating/halts.md'

/** `1234`, or `1234.2` for the second command of that index. */
export function nameOf({ index, place }: EntryId): string {
  return place === 0 ? `${index}` : `${index}.${place + 1}`
}

/** Whether a call has failed because its replica has halted. */
export function isHalt(error: unknown): boolean {
  return error instanceof AppError && error.details.halted === true
}

export function isSameEntry(one: EntryId, other: EntryId): boolean {
  return one.index === other.index && one.place === other.place
}

/** Without a subject: `halted at position 1234 (vote): …`. */
export function describeHalt(halt: Halt): string {
  const why = halt.error ?? 'it waits for the verdict on a refusal'
  return `halted at position ${nameOf(halt)} (${halt.type}): ${why}`
}

export function adviceOn(halt: Halt, group: string): string {
  if (halt.error === undefined) return 'It goes on by itself within a minute'
  const refusal = halt.isRefusable
    ? `, or refuse the entry: ./agora refuse ${group} ${nameOf(halt)}`
    : '. This entry cannot be refused'
  return `Install a corrected build${refusal} (${runbook})`
}
