/**
 * The commands with which a backup fills an empty group.
 *
 *   storeRows  has no effect except that its result is kept: the rows, for a day. So repeating it
 *              is harmless, and what an interrupted restore leaves behind disappears by itself.
 *   restore    puts all stored rows into their tables at once. Rows of an older version first go
 *              through the migrations since then. Then the application leaves a gap in its ids.
 *   skipAhead  only the last of these steps, for data that other tools have put back.
 */
import { DatabaseError, escapeIdentifier, escapeLiteral } from 'pg'
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { isBug } from '../../platform/postgres/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { restartFeed } from '../feed/record.ts'
import { bindings, markRestored } from '../parts/tables.ts'
import type { Application, Command, Restored } from './application.ts'
import { gapSchema } from './gap.ts'
import { migrationsAfter, upgradeSql } from './migrations.ts'
import { isGroupAt } from './state-tables.ts'
import { releasedVersions, stateVersion } from './versions.ts'

/** Of the first release with backups. A `restore` in its log has no `version`, and means this. */
const oldestRestorable = 9

/** Whether this program has the tables of that version, and so can restore its backups. */
export const isRestorable = (version: number): boolean =>
  version === stateVersion ||
  releasedVersions.some((released) => released === version && released >= oldestRestorable)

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
    /** Of the rows. */
    version: z.number().refine(isRestorable, 'must be the data version of a release'),
    gap: gapSchema,
    /** By the clock of the machine that took the backup. Old log entries lack it. */
    takenAtMs: count.optional(),
    tables: z.array(
      z.strictObject({
        name,
        columns: z.array(z.strictObject({ name, type: z.string().regex(/^[a-z ]+$/) })),
        rows: count,
      }),
    ),
  }),
])

type Request<Type> = Extract<z.infer<typeof restoreCommandSchema>, { readonly type: Type }>
/** In an old log, it may lack the version and the gap. */
type Restore = Omit<Request<'restore'>, 'version' | 'gap'> & {
  readonly version?: number | undefined
  readonly gap?: number | undefined
}
export type RestoreBody = Request<'storeRows'> | Restore
export type SkipAheadBody = Restored & { readonly type: 'skipAhead' }
type RestoredTable = Restore['tables'][number]
type Schemas = Pick<Application<never>, 'schemaSql' | 'migrations' | 'formerSchemaSql'>

/** The group keeps its own: they belong to its members, its program and its readers. */
const ownTables: ReadonlySet<string> = new Set([
  'clock',
  'group_time',
  'group_date',
  'group_version',
  'cut',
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

/** Commands with the same `id` have one effect. */
export function skipAheadCommand<Body extends AnyBody>(
  id: string,
  restored: Restored,
  groupTimeMs: number,
): Command<Body> {
  const command: Command<SkipAheadBody> = {
    request: {
      requestId: `skipped/${id}`,
      fingerprint: '',
      retention: 'day',
      submittedAtMs: Math.max(restored.atMs, groupTimeMs),
    },
    body: { type: 'skipAhead', ...restored },
  }
  // Every state machine knows the commands of a restore, besides those of its application.
  return command as unknown as Command<Body>
}

const rowsPrefix = (backup: string, table: string): string => `restore/${backup}/${table}/`

type AnyBody = { readonly type: string }

export function isRestoreBody(body: AnyBody): body is RestoreBody | SkipAheadBody {
  return body.type === 'storeRows' || body.type === 'restore' || body.type === 'skipAhead'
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
  body: RestoreBody | SkipAheadBody,
  session: TableSession,
  application: Schemas & Pick<Application<never>, 'restored' | 'dateSetBack'>,
  groupTimeMs: number,
): Promise<Outcome<unknown>> {
  if (body.type === 'storeRows') return succeed(body.rows)
  if (body.type === 'skipAhead') {
    await application.restored?.(session, { ...body, isCopy: true })
    await markRestored(body, session)
    // The epoch is that of the copy, which may have been restored before.
    await restartFeed(session, body.gap)
    return succeed({})
  }
  const hasBindings = await isGroupAt('0.6.0', session)
  // Servers may have bound the empty group, and a backup without a binding would leave that.
  if (hasBindings) await session.execute(`DELETE FROM ${bindings.name}`, [], [bindings])
  const outcome = await fillEmpty(body, session, application)
  if (!outcome.ok) return outcome
  if (body.takenAtMs !== undefined) {
    // The date of the lost group may have been ahead. Or the clocks here may be behind.
    const dateMs = Math.max(groupTimeMs, body.takenAtMs)
    await application.dateSetBack?.(session, { dateMs, byMs: 0 })
  }
  if (body.gap) await application.restored?.(session, { gap: body.gap, atMs: groupTimeMs })
  if (hasBindings) {
    await markRestored({ gap: body.gap ?? 0, atMs: groupTimeMs }, session)
  }
  await restartFeed(session, 1)
  return outcome
}

async function fillEmpty(
  body: Restore,
  session: TableSession,
  schemas: Schemas,
): Promise<Outcome<unknown>> {
  const [found] = (await session.select(`SELECT ${isEmpty} AS "isEmpty"`)).rows
  if (found?.isEmpty !== true)
    return refuse('FORBIDDEN', { message: 'This group has data already' })
  const { version = oldestRestorable } = body
  try {
    // Without a migration, a later version has only added tables, so the rows fit.
    if (migrationsAfter(schemas, version).length === 0) return await fillAll(body, 'state', session)
    return await fillMigrated({ ...body, version }, session, schemas)
  } catch (error) {
    if (!isWrongData(error)) throw error
    return refuse('INVALID_ARGUMENT', { message: `The backup does not fit: ${error.message}` })
  }
}

/**
 * Classes 21, 22, 23 and 42: every replica finds the same error in the same rows. But class 42 also
 * has trouble with files, which only this replica may have.
 */
function isWrongData(error: unknown): error is DatabaseError {
  return error instanceof DatabaseError && isBug(error) && /^(21|22|23|42)/.test(error.code ?? '')
}

/**
 * Builds that version of schema `state`, fills it, and upgrades it as a replica does at its start.
 * Migrations name that schema, so the group's own has the name `live` meanwhile. Other connections
 * never see this, and a refusal undoes it.
 */
async function fillMigrated(
  body: Restore & { readonly version: number },
  session: TableSession,
  schemas: Schemas,
): Promise<Outcome<unknown>> {
  const formerSql = schemas.formerSchemaSql?.(body.version)
  assert(formerSql !== undefined, `the tables of version ${body.version} are known`)
  await runScript(`ALTER SCHEMA state RENAME TO live; ${formerSql}`, session)
  const outcome = await fillAll(body, 'live', session)
  if (!outcome.ok) return outcome
  await runScript(upgradeSql(schemas, body.version), session)
  const { rows } = await session.select(stateTablesSql)
  const moves = (rows as { name: string; columns: string }[]).filter(isRestored).map(moveSql)
  const end = 'DROP SCHEMA state CASCADE; ALTER SCHEMA live RENAME TO state'
  await runScript([...moves, end].join(';'), session)
  return outcome
}

/** A session prepares what it runs, and a prepared statement cannot be several. */
async function runScript(sql: string, session: TableSession): Promise<void> {
  await session.execute(`DO ${escapeLiteral(`BEGIN EXECUTE ${escapeLiteral(sql)}; END`)}`)
}

const stateTablesSql = `
  SELECT relname AS name, string_agg(quote_ident(attname), ', ') AS columns
  FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid
  WHERE relnamespace = to_regnamespace('state') AND relkind = 'r'
    AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
  GROUP BY relname ORDER BY relname`

/** The results of a new group are those of this restore, and of requests that were refused. */
const keepsRows = (table: string): boolean => table === 'results'

/** Copies a table instead of taking it over, because other connections have plans for the old one. */
function moveSql({ name: table, columns }: { name: string; columns: string }): string {
  const quoted = escapeIdentifier(table)
  return `
    ${keepsRows(table) ? '' : `DELETE FROM live.${quoted};`}
    INSERT INTO live.${quoted} (${columns}) SELECT ${columns} FROM state.${quoted}
      ON CONFLICT DO NOTHING;
    ANALYZE live.${quoted}`
}

/** Fills schema `state` with the rows that are stored in the results of schema `home`. */
async function fillAll(
  { tables, backupId: backup }: Restore,
  home: 'state' | 'live',
  session: TableSession,
): Promise<Outcome<unknown>> {
  for (const table of tables) {
    const rows = await fill(table, { backup, results: `${home}.results` }, session)
    if (rows === table.rows) continue
    const message = `${table.name} has ${rows} rows instead of ${table.rows}. Restore it again`
    return refuse('INVALID_ARGUMENT', { message })
  }
  return succeed({})
}

/** Returns how many rows were stored for this table. */
async function fill(
  { name: table, columns }: RestoredTable,
  { backup, results }: { readonly backup: string; readonly results: string },
  session: TableSession,
): Promise<number> {
  const target = `state.${escapeIdentifier(table)}`
  const names = columns.map((column) => escapeIdentifier(column.name)).join(', ')
  const values = columns.map(({ type }, place) => `(one ->> ${place})::${type}`).join(', ')
  const prefix = rowsPrefix(backup, table)
  // '0' follows '/'.
  const range = [prefix, `${prefix.slice(0, -1)}0`]
  if (!keepsRows(table)) await session.execute(`DELETE FROM ${target}`)
  const { rows } = await session.execute(
    `WITH stored AS MATERIALIZED (
       SELECT one
       FROM ${results}, jsonb_array_elements(outcome -> 'value') AS one
       WHERE request_id >= $1 AND request_id < $2
     ), added AS (
       INSERT INTO ${target} (${names}) SELECT ${values} FROM stored ON CONFLICT DO NOTHING
     )
     SELECT count(*)::integer AS count FROM stored`,
    range,
  )
  await session.execute(`DELETE FROM ${results} WHERE request_id >= $1 AND request_id < $2`, range)
  // Otherwise queries are planned as for an empty table.
  await session.execute(`ANALYZE ${target}`)
  return Number(rows[0]?.count)
}
