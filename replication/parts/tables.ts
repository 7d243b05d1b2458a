/** The row in which a group stores its binding (common/binding.ts). No row: it is not bound. */
import { hash } from 'node:crypto'
import { type Binding, type Reached, unbound } from '../../common/binding.ts'
import { defineTable, jsonb, type TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Restored } from '../state-machine/application.ts'
import { counters } from '../state-machine/counters.ts'
import { isGroupAt } from '../state-machine/state-tables.ts'

export const bindingSinceVersion = 25

export const bindingSchemaSql = `
  CREATE TABLE IF NOT EXISTS state.binding (
    one         boolean PRIMARY KEY CHECK (one),
    marketplace text COLLATE "C" NOT NULL,
    former      jsonb NOT NULL,
    is_restored boolean NOT NULL,
    reached     jsonb NOT NULL,
    by_time     bigint NOT NULL
  ) WITH (fillfactor = 10);`

export const bindings = defineTable({
  name: 'state.binding',
  key: ['one'],
  columns: {
    one: 'boolean',
    marketplace: 'text',
    former: jsonb<readonly string[]>(),
    is_restored: 'boolean',
    reached: jsonb<readonly Reached[]>(),
    /** How many numbers the group has drawn because time has passed. They are no progress. */
    by_time: 'bigint',
  },
})

export const theOne = { one: true } as const

type Rows = Pick<TableSession, 'get'>

/** The counters whose sum is a group's progress. None of them may ever fall. */
export type ProgressCounters = readonly string[]

async function sumOf(names: ProgressCounters, rows: Rows): Promise<number> {
  const found = await Promise.all(names.map((name) => rows.get(counters, { name })))
  return found.reduce((sum, row) => sum + (row?.value ?? 0), 0)
}

export async function readBinding(names: ProgressCounters, rows: Rows): Promise<Binding> {
  // The counters come last. If a batch is applied meanwhile, the progress is too high, never too low.
  const row = await rows.get(bindings, theOne)
  const progress = (await sumOf(names, rows)) - (row?.by_time ?? 0)
  if (row !== undefined) {
    const { marketplace, former, is_restored: isRestored, reached } = row
    return { marketplace, former, isRestored, progress, reached, awaitsUpgrade: false }
  }
  const isReleased = await isGroupAt(bindingSinceVersion - 1, rows)
  const awaitsUpgrade = isReleased && !(await isGroupAt(bindingSinceVersion, rows))
  return { ...unbound, progress, awaitsUpgrade }
}

/** Runs what time causes, so that the numbers which it draws add no progress. */
export async function withoutProgress<Result>(
  names: ProgressCounters,
  tables: TableSession,
  work: () => Promise<Result>,
): Promise<Result> {
  const row = await tables.get(bindings, theOne)
  if (row === undefined) return await work()
  const before = await sumOf(names, tables)
  const result = await work()
  const drawn = (await sumOf(names, tables)) - before
  if (drawn > 0) tables.put(bindings, { ...row, by_time: row.by_time + drawn })
  return result
}

/** Gives a restored group a new id, so that it refuses the servers of the old one at once. */
export async function markRestored({ gap, atMs }: Restored, tables: TableSession): Promise<void> {
  const before = await tables.get(bindings, theOne)
  tables.put(bindings, {
    ...theOne,
    marketplace: hash('sha256', `${before?.marketplace}/${gap}/${atMs}`).slice(0, 12),
    former: before === undefined ? [] : [...before.former, before.marketplace],
    is_restored: true,
    reached: before?.reached ?? [],
    by_time: before?.by_time ?? 0,
  })
}
