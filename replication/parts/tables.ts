/** The row in which a group stores its binding (common/binding.ts). No row: it is not bound. */
import { hash } from 'node:crypto'
import { assert } from '../../common/assert.ts'
import { type Binding, type Reached, unbound } from '../../common/binding.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import {
  defineTable,
  jsonb,
  type RowOf,
  type TableSession,
} from '../../platform/postgres/tables/tables.ts'
import type { Restored } from '../state-machine/application.ts'
import { counters } from '../state-machine/counters.ts'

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

type Stored = {
  readonly row: RowOf<typeof bindings> | undefined
  /** Of the counters of its progress. */
  readonly sum: number
}

function bindingOf({ row, sum }: Stored): Binding {
  if (row === undefined) return { ...unbound, progress: sum }
  const { marketplace, former, is_restored: isRestored, reached, by_time } = row
  return { marketplace, former, isRestored, progress: sum - by_time, reached }
}

/** While a command is applied. */
export async function readBinding(names: ProgressCounters, rows: Rows): Promise<Binding> {
  return bindingOf({ row: await rows.get(bindings, theOne), sum: await sumOf(names, rows) })
}

// One statement, because a sweep changes the counters and `by_time` together. A mix of two moments
// would give a progress that the group never had, and the other parts would record it.
const storedSql = `
  SELECT (SELECT to_jsonb(stored) FROM state.binding AS stored) AS row,
    (SELECT coalesce(sum(value), 0)::bigint FROM state.counters WHERE name = ANY ($1)) AS sum`

export async function committedBinding(
  names: ProgressCounters,
  { pool }: ReadSource,
): Promise<Binding> {
  const [stored] = await selectRows<Stored>(pool, 'binding', storedSql, [names])
  assert(stored !== undefined, 'a statement without FROM has a row')
  return bindingOf({ ...stored, row: stored.row ?? undefined })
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
  // A group can be restored again before it is settled. Nobody has used the id in between.
  const settled = before === undefined || before.is_restored ? [] : [before.marketplace]
  tables.put(bindings, {
    ...theOne,
    marketplace: hash('sha256', `${before?.marketplace}/${gap}/${atMs}`).slice(0, 12),
    former: [...(before?.former ?? []), ...settled],
    is_restored: true,
    reached: before?.reached ?? [],
    by_time: before?.by_time ?? 0,
  })
}
