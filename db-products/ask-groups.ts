/** Ways to ask several products groups, of which some may be down. */
import type { Deadline } from '../common/deadline.ts'
import { AppError, isRetryable } from '../common/errors.ts'
import { groupOfItem } from '../common/product-groups.ts'
import type { ProductGroup } from './route.ts'

/** If an id names no group, the first one says that there is no such thing. */
export function groupAt(groups: readonly ProductGroup[], number: number): ProductGroup {
  return groups[number - 1] ?? (groups[0] as ProductGroup)
}

type Share = { readonly group: ProductGroup; readonly ids: string[] }

/** Each group that has some of these items, with their ids. */
export function splitByGroup(groups: readonly ProductGroup[], ids: readonly string[]): Share[] {
  const groupOf = (id: string): ProductGroup => groupAt(groups, groupOfItem(id))
  return groups
    .map((group) => ({ group, ids: ids.filter((id) => groupOf(id) === group) }))
    .filter((share) => share.ids.length > 0)
}

/** Longer than an election takes. Then buyers get what the other groups have. */
const PATIENCE_MS = 2_000

/** Undefined for each group that does not answer in time. Rejects if none does. */
export async function thoseThatAnswer<Group, Reply>(
  groups: readonly Group[],
  given: Deadline,
  ask: (group: Group, options: { readonly deadline: Deadline }) => Promise<Reply>,
): Promise<(Reply | undefined)[]> {
  const patienceMs = groups.length > 1 ? PATIENCE_MS : Infinity
  const deadline = { ...given, atUnixMs: Math.min(given.atUnixMs, Date.now() + patienceMs) }
  let silent = 0
  return await Promise.all(
    groups.map((group) =>
      ask(group, { deadline }).catch((error: unknown) => {
        silent += 1
        if (error instanceof AppError && isRetryable(error) && silent < groups.length)
          return undefined
        throw error
      }),
    ),
  )
}

/** Undefined if the group does not answer in time. */
export function orNothing<Reply>(
  given: Deadline,
  ask: (options: { readonly deadline: Deadline }) => Promise<Reply>,
): Promise<Reply | undefined> {
  const deadline = { ...given, atUnixMs: Math.min(given.atUnixMs, Date.now() + PATIENCE_MS) }
  return ask({ deadline }).catch((error: unknown) => {
    if (error instanceof AppError && isRetryable(error)) return undefined
    throw error
  })
}

/**
 * Resolves as soon as one group has found it. That none has it is known only when all have
 * answered.
 */
export function firstFound<Found>(
  groups: readonly ProductGroup[],
  find: (group: ProductGroup, number: number) => Promise<Found | undefined>,
): Promise<Found | undefined> {
  return new Promise((resolve, reject) => {
    const calls = groups.map(async (group, place) => {
      const found = await find(group, place + 1)
      if (found !== undefined) resolve(found)
    })
    void Promise.allSettled(calls)
      .then(() => Promise.all(calls))
      .then(() => resolve(undefined), reject)
  })
}
