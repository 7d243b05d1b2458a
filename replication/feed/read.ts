/** Reads the feed's tables at one replica: from the rows in memory, or else with SQL. */
import { AppError } from '../../common/errors.ts'
import {
  findRows,
  fittingSql,
  noCommittedRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import type { AnyRow } from '../../platform/postgres/tables/table-sql.ts'
import type { Cursor, StatePlace } from './cursor.ts'
import { type ChangeRow, changes, type Extent, extent, theOne } from './feed.ts'

/** What a reader wants. */
export type Selection = {
  /** Names of kinds. */
  readonly kinds: readonly string[]
  /** Undefined: the rows of everybody. */
  readonly owner: number | undefined
}

type Position = Pick<Cursor, 'epoch' | 'number'>

/** Undefined: the feed has not begun. */
export async function readExtent(source: ReadSource): Promise<Extent | undefined> {
  return (await findRows(source, extent, [theOne]))[0]
}

/** A commit reaches the rows in memory a moment after it reaches the database. */
export function withoutMemory({ pool }: ReadSource): ReadSource {
  return { pool, rows: noCommittedRows }
}

/** How far the feed is, and a source whose rows are at least that new. */
export async function readFeedFirst(
  given: ReadSource,
): Promise<{ readonly feed: Extent | undefined; readonly source: ReadSource }> {
  const source = given.rows.find(extent, theOne) ? given : withoutMemory(given)
  return { feed: await readExtent(source), source }
}

/** Whether the feed has everything that follows `position`. */
export function goesOnFrom({ epoch, number }: Position, kept: Extent | undefined): boolean {
  return kept?.epoch === epoch && number >= kept.first - 1 && number <= kept.last
}

/** Throws CURSOR_EXPIRED. It asks the database, which is a moment ahead of the rows in memory. */
export async function requireKept({ pool }: ReadSource, position: Position): Promise<void> {
  const kept = await readExtent({ pool, rows: noCommittedRows })
  if (goesOnFrom(position, kept)) return
  const reason =
    kept?.epoch === position.epoch && position.number < kept.first
      ? 'The changes after this cursor are no longer kept'
      : 'This cursor is from another marketplace, or from before a restore'
  const message = `${reason}. Drop your copy, and begin again without a cursor`
  throw new AppError('CURSOR_EXPIRED', { message })
}

/** Bounds the work for a reader that is far behind, and wants few of the changes. */
const scannedMax = 20_000

const changesSql = fittingSql(
  `SELECT * FROM state.changes
   WHERE number > $1 AND number <= $2 AND kind = ANY($3::text[])
     AND ($4::bigint IS NULL OR owner = $4)
   ORDER BY number LIMIT $5`,
  // This function does not fetch a long value.
  { bytes: 'octet_length(data)', order: 'number' },
)

type Changes = {
  readonly found: readonly ChangeRow[]
  /** The last number that was looked at. */
  readonly reached: number
  /** They end at the limit of their number or their size. */
  readonly isFull: boolean
}

export type ChangeRange = {
  readonly after: Position
  readonly upTo: number
  readonly limit: number
}

/** The selected changes at the beginning of a range. Throws CURSOR_EXPIRED. */
export async function readChanges(
  source: ReadSource,
  { kinds, owner }: Selection,
  { after, upTo, limit }: ChangeRange,
): Promise<Changes> {
  const found: ChangeRow[] = []
  let reached = after.number
  for (; reached < upTo && found.length < limit; reached += 1) {
    const change = source.rows.find(changes, { number: reached + 1 })?.row
    if (change === undefined) break
    const isOwn = owner === undefined || change.owner === owner
    if (isOwn && kinds.includes(change.kind)) found.push(change)
  }
  if (reached > after.number || reached >= upTo)
    return { found, reached, isFull: found.length >= limit }

  // The next change is not in memory.
  const end = Math.min(upTo, reached + scannedMax)
  const values = [reached, end, kinds, owner ?? null, limit]
  const selected = await selectRows<ChangeRow & { found: number }>(
    source.pool,
    'changes',
    changesSql,
    values,
  )
  // Afterwards, because a trim may have come in between. It would leave a gap that nobody sees.
  await requireKept(source, after)
  const last = selected.at(-1)
  const isFull = last !== undefined && (selected.length >= limit || selected.length < last.found)
  return { found: selected, reached: isFull ? last.number : end, isFull }
}

/**
 * The next rows of a kind, in the order of their keys. They are exactly as they were after the
 * change `asOf`, because one statement reads both. Undefined: there are no more.
 */
export async function readState(
  { pool }: ReadSource,
  { kind, after }: StatePlace,
  { owner, limit }: { readonly owner: number | undefined; readonly limit: number },
): Promise<{ readonly rows: readonly AnyRow[]; readonly asOf: number } | undefined> {
  const { table } = kind
  const values: unknown[] = [limit]
  const parameter = (value: unknown): string => `$${values.push(value)}`
  const key = table.key.join(', ')
  const conditions = [
    after.length === 0 ? 'true' : `(${key}) > (${after.map(parameter).join(', ')})`,
    owner === undefined ? 'true' : `${kind.owner} = ${parameter(owner)}`,
  ]
  const text = `
    SELECT *, (SELECT last FROM state.feed) AS as_of FROM ${table.name}
    WHERE ${conditions.join(' AND ')} ORDER BY ${key} LIMIT $1`
  const name = `state of ${kind.name} ${after.length} ${owner === undefined}`
  const rows = await selectRows<AnyRow>(pool, name, text, values)
  return rows[0] && { rows, asOf: Number(rows[0].as_of) }
}
