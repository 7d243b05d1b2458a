/**
 * Rewrites the copies that a group keeps of its rows: stored results, and the changes of the feed.
 * They stay in place, so a repeated request still has no effect, and the feed has no gap. No index
 * leads to them, so one command looks at a few, and its caller goes on from the cursor.
 */
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import type { Outcome } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type ChangeRow, changes, extent, theOne } from '../feed/feed.ts'
import { isGroupAt, type ResultRow, resultsTable } from './state-tables.ts'

/** Both functions must be deterministic, and leave alone what is not meant. */
export type Traces = {
  /** A regular expression of PostgreSQL. Results whose JSON does not match it are skipped. */
  readonly resultsWith: string
  result(outcome: Outcome<unknown>): Promise<Outcome<unknown>>
  /** Unless the feed shows nothing of it. `rewrite` gets the changes with these keys. */
  readonly changes?: { readonly keys: readonly string[]; rewrite(change: ChangeRow): string }
}

/** Empty to begin. Then `r` and a request id, or `c` and the number of a change. */
export const traceCursor = z
  .string()
  .regex(/^(|r[\x21-\x7e]{1,200}|c\d{1,15})$/, { error: 'must be empty or an earlier cursor' })

/** Each bounds the time for which one command holds up the others. */
const RESULTS_MAX = 1_000
const RESULTS_MAX_BYTES = 2 * 2 ** 20
const CHANGES_MAX = 10_000

/** One result after the other, so that it reads none beyond $3 bytes. */
const resultsSql = `
  WITH RECURSIVE looked (place, request_id, matches, bytes) AS (
    SELECT 0, $1::text COLLATE "C", false, 0::bigint
    UNION ALL
    SELECT place + 1, next.request_id, next.json ~ $2, bytes + octet_length(next.json)
    FROM looked, LATERAL (
      SELECT request_id, outcome::text AS json FROM state.results
      WHERE request_id > looked.request_id ORDER BY request_id LIMIT 1
    ) AS next
    WHERE place < ${RESULTS_MAX} AND bytes < $3
  )
  SELECT request_id, matches, bytes >= $3 AS is_full FROM looked WHERE place > 0 ORDER BY place`

const changesSql = `
  SELECT * FROM state.changes
  WHERE number > $1 AND number <= $2 AND key = ANY($3::text[])
  ORDER BY number`

/** `value` with each object in it, at any depth, as `rewrite` returns it. Inner ones come first. */
export async function mapObjects(
  value: unknown,
  rewrite: (found: object) => object | Promise<object>,
): Promise<unknown> {
  if (typeof value !== 'object' || value === null) return value
  const entries: [string, unknown][] = []
  for (const [name, one] of Object.entries(value))
    entries.push([name, await mapObjects(one, rewrite)])
  if (Array.isArray(value)) return entries.map(([, one]) => one)
  return await rewrite(Object.fromEntries(entries))
}

/** Returns the next cursor. It is empty when all is done. */
export async function rewriteTraces(
  cursor: string,
  traces: Traces,
  tables: TableSession,
): Promise<string> {
  if (cursor.startsWith('c')) return await rewriteChanges(Number(cursor.slice(1)), traces, tables)
  const isLimited = await isGroupAt('0.4.0', tables)
  const maxBytes = isLimited ? RESULTS_MAX_BYTES : Number.MAX_SAFE_INTEGER
  const { rows } = await tables.select(resultsSql, [cursor.slice(1), traces.resultsWith, maxBytes])
  const looked = rows as (Pick<ResultRow, 'request_id'> & { matches: boolean; is_full: boolean })[]
  const keys = looked.filter(({ matches }) => matches).map(({ request_id }) => ({ request_id }))
  await tables.prefetch(resultsTable, keys)
  for (const key of keys) {
    const stored = (await tables.get(resultsTable, key)) as ResultRow
    const outcome = await traces.result(stored.outcome)
    if (!isDeepStrictEqual(outcome, stored.outcome))
      tables.put(resultsTable, { ...stored, outcome })
  }
  const last = looked.at(-1)
  if (last?.is_full || looked.length === RESULTS_MAX) return `r${last?.request_id}`
  return await rewriteChanges(0, traces, tables)
}

async function rewriteChanges(
  after: number,
  traces: Traces,
  tables: TableSession,
): Promise<string> {
  const kept = await tables.get(extent, theOne)
  if (kept === undefined || traces.changes === undefined) return ''
  const from = Math.max(after, kept.first - 1)
  const to = from + CHANGES_MAX
  const { keys, rewrite } = traces.changes
  const { rows } = await tables.select(changesSql, [from, to, keys])
  for (const change of rows as ChangeRow[]) {
    const data = rewrite(change)
    if (data !== change.data) tables.put(changes, { ...change, data })
  }
  return to < kept.last ? `c${to}` : ''
}
