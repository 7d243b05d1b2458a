/**
 * The commands with which a backup fills an empty group.
 *
 *   storeRows  has no effect except that its result is kept: the rows, for a day. So repeating it
 *              is harmless, and what an interrupted restore leaves behind disappears by itself.
 *   restore    puts all stored rows into their tables at once
 */
import { DatabaseError, escapeIdentifier } from 'pg'
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'

const name = z.string().regex(/^[a-z][a-z0-9_]*$/)
const count = z.number().int().min(0)
const backupId = z.string().regex(/^[0-9a-f]{16}$/)

export const restoreCommandSchema = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.literal('storeRows'),
    /** Each value as PostgreSQL writes it as text. */
    rows: z.array(z.array(z.string().nullable())),
  }),
  z.strictObject({
    type: z.literal('restore'),
    backupId,
    tables: z.array(
      z.strictObject({
        name,
        columns: z.array(z.strictObject({ name, type: z.string().regex(/^[a-z ]+$/) })),
        rows: count,
      }),
    ),
  }),
])

export type RestoreBody = z.infer<typeof restoreCommandSchema>
type Restore = Extract<RestoreBody, { readonly type: 'restore' }>
type RestoredTable = Restore['tables'][number]

/** The group keeps its own: they belong to its members, its program and its readers. */
const ownTables: ReadonlySet<string> = new Set([
  'clock',
  'group_time',
  'group_version',
  'changes',
  'feed',
])

export function isRestored(table: { readonly name: string }): boolean {
  return !ownTables.has(table.name)
}

/** The request id of a `storeRows`, in the order of the table's rows. */
export function storedRowsId(backup: string, table: string, number: number): string {
  return `${rowsPrefix(backup, table)}${String(number).padStart(9, '0')}`
}

/** Each attempt has its own: a refused one is not the answer to the next. */
export function restoreId(backup: string, attempt: string): string {
  return `restored/${backup}/${attempt}`
}

const rowsPrefix = (backup: string, table: string): string => `restore/${backup}/${table}/`

type AnyBody = { readonly type: string }

export function isRestoreBody(body: AnyBody): body is RestoreBody {
  return body.type === 'storeRows' || body.type === 'restore'
}

/** A group is empty as long as it has numbered nothing: no account, no item. */
const isEmpty = 'NOT EXISTS (SELECT FROM state.counters)'

/** Whether the group is empty, and whether it was filled with the backup $1. */
export const restoreStateSql = `
  SELECT ${isEmpty} AS "isEmpty",
         EXISTS (
           SELECT FROM state.results
           WHERE request_id >= 'restored/' || $1 || '/' AND request_id < 'restored/' || $1 || '0'
             AND (outcome ->> 'ok')::boolean
         ) AS "isRestored"`

/** FORBIDDEN if the group has data; INVALID_ARGUMENT if rows are missing or do not fit. */
export async function applyRestore(
  body: RestoreBody,
  session: TableSession,
): Promise<Outcome<unknown>> {
  if (body.type === 'storeRows') return succeed(body.rows)
  const [found] = (await session.select(`SELECT ${isEmpty} AS "isEmpty"`)).rows
  if (found?.isEmpty !== true)
    return refuse('FORBIDDEN', { message: 'This group has data already' })
  try {
    for (const table of body.tables) {
      const rows = await fill(table, body.backupId, session)
      if (rows === table.rows) continue
      const message = `${table.name} has ${rows} rows instead of ${table.rows}. Restore it again`
      return refuse('INVALID_ARGUMENT', { message })
    }
  } catch (error) {
    if (!isWrongData(error)) throw error
    return refuse('INVALID_ARGUMENT', { message: `The backup does not fit: ${error.message}` })
  }
  return succeed({})
}

/** Classes 22, 23 and 42: every replica finds the same error in the same rows. */
function isWrongData(error: unknown): error is DatabaseError {
  return error instanceof DatabaseError && /^(22|23|42)/.test(error.code ?? '')
}

/** Returns how many rows were stored for this table. */
async function fill(
  { name: table, columns }: RestoredTable,
  backup: string,
  session: TableSession,
): Promise<number> {
  const target = `state.${escapeIdentifier(table)}`
  const names = columns.map((column) => escapeIdentifier(column.name)).join(', ')
  const values = columns.map(({ type }, place) => `(one ->> ${place})::${type}`).join(', ')
  const prefix = rowsPrefix(backup, table)
  // '0' follows '/'.
  const range = [prefix, `${prefix.slice(0, -1)}0`]
  // The results of a new group are those of this restore, and of requests that were refused.
  if (table !== 'results') await session.execute(`DELETE FROM ${target}`)
  const { rows } = await session.execute(
    `WITH stored AS MATERIALIZED (
       SELECT one
       FROM state.results, jsonb_array_elements(outcome -> 'value') AS one
       WHERE request_id >= $1 AND request_id < $2
     ), added AS (
       INSERT INTO ${target} (${names}) SELECT ${values} FROM stored ON CONFLICT DO NOTHING
     )
     SELECT count(*)::integer AS count FROM stored`,
    range,
  )
  await session.execute(
    'DELETE FROM state.results WHERE request_id >= $1 AND request_id < $2',
    range,
  )
  // Otherwise queries are planned as for an empty table.
  await session.execute(`ANALYZE ${target}`)
  return Number(rows[0]?.count)
}
