/**
 * Chooses the rows of a pass's next step: several small tables, or a range of a large one. Only the
 * replica that orders the step does this. The ranges of a pass also cover rows that this replica
 * lacks. They leave out only keys that a table has grown by since the pass reached it, or the pass
 * would never get past a table that grows faster than it is read.
 */
import { isDeepStrictEqual } from 'node:util'
import pg, { type Pool } from 'pg'
import type { PassCursor, PassStep } from '../state-machine/group-commands.ts'
import {
  type KeyRange,
  type StateTable,
  tablesOfState,
  withinRange,
} from '../state-machine/state-hash.ts'

export type ChosenRanges = Pick<PassStep, 'ranges' | 'next'>

/** Some tens of milliseconds of hashing. A step's snapshot is open for no longer than that. */
const stepBytes = 2 * 1024 * 1024
/** A row costs as much as this many bytes, besides its own. */
const rowBytes = 100
/** Binary columns are hashed as they are, which is about this much faster than through text. */
const binarySpeedup = 8

/** Without `from`: the first step of a pass. */
export async function chooseRanges(
  pool: Pick<Pool, 'query'>,
  from: PassCursor | undefined,
): Promise<ChosenRanges> {
  const { rows: tables } = await pool.query<{ name: string; bytes: number }>(
    `SELECT relname AS name, pg_table_size(oid) AS bytes FROM pg_class
     WHERE relnamespace = 'state'::regnamespace AND relkind = 'r' AND relname >= $1 COLLATE "C"
     ORDER BY relname COLLATE "C"`,
    [from?.table ?? ''],
  )
  const ranges: KeyRange[] = []
  let leftBytes = stepBytes
  for (const { name: table, bytes } of tables) {
    leftBytes -= bytes
    if (leftBytes < 0 && ranges.length > 0) return { ranges, next: { table } }
    const { last, ...range }: Part = leftBytes < 0 ? await partOf(pool, table, from) : { table }
    ranges.push(range)
    if (range.upTo !== undefined) return { ranges, next: { table, after: range.upTo, last } }
  }
  return { ranges }
}

type Part = KeyRange & Pick<PassCursor, 'last'>

/** Reads the sizes of a step's rows, but not the values that are stored out of line. */
async function partOf(
  pool: Pick<Pool, 'query'>,
  name: string,
  from: PassCursor | undefined,
): Promise<Part> {
  const [table] = await tablesOfState(pool, [name])
  if (table === undefined || table.key.length === 0) return { table: name }
  // An upgrade may have changed the key since the last step.
  const isResumed = from?.table === name && from.after?.length === table.key.length
  const after = isResumed ? from.after : undefined
  const key = table.key.map((column) => `r.${column}`)
  const selectKey = `SELECT ARRAY[${key.map((column) => `${column}::text`).join(', ')}] AS key`
  const top = await pool.query<{ key: string[] }>(
    `${selectKey} FROM state.${pg.escapeIdentifier(name)} r
     ORDER BY ${key.map((column) => `${column} DESC`).join(', ')} LIMIT 1`,
  )
  const highest = top.rows[0]?.key
  const last = (isResumed ? from.last : undefined) ?? highest
  if (isResumed && isDeepStrictEqual(after, last)) return { table: name, after: highest }
  const within = withinRange(table, { after, upTo: last })
  const { rows } = await pool.query<{ key: string[] }>(
    `${selectKey}
     FROM (SELECT ${key.join(', ')},
                  sum(${sizeOfRow(table)}) OVER (ORDER BY ${key.join(', ')} ROWS UNBOUNDED PRECEDING)
                    AS bytes_so_far
           FROM state.${pg.escapeIdentifier(name)} r WHERE ${within.sql}) r
     WHERE bytes_so_far >= ${stepBytes} ORDER BY ${key.join(', ')} LIMIT 1`,
    within.values,
  )
  const upTo = rows[0]?.key ?? (isDeepStrictEqual(last, highest) ? undefined : last)
  return { table: name, after, upTo, last }
}

function sizeOfRow({ columns, binary }: StateTable): string {
  const sizes = columns.map((column) => {
    const size = `coalesce(pg_column_size(r.${column}), 0)`
    return binary.includes(column) ? `${size} / ${binarySpeedup}` : size
  })
  return [rowBytes, ...sizes].join(' + ')
}
