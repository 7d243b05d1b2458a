/**
 * Replaces this replica's state with a fetched one in a single transaction: the tables of schema
 * `state`, the position, an empty log, and the protocol's durable metadata. Either everything
 * changes or nothing.
 */
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client, QueryConfig } from 'pg'
import { from as copyFrom } from 'pg-copy-streams'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { applicationPrefix } from '../../platform/postgres/connections.ts'
import { movePositionSql } from '../state-machine/state-tables.ts'
import type { ExportedTable, Manifest } from './export-files.ts'
import {
  copyTarget,
  portableTextSql,
  qualifiedNames,
  requireSameSchema,
  stateTables,
} from './state-schema.ts'

export type InstallJob = {
  /** Used for nothing else, and not pipelined. After a rejection its transaction is still open. */
  readonly client: Client
  readonly manifest: Manifest
  /** Rejects when the chunk is damaged. */
  readonly readChunk: (number: number) => Promise<Buffer>
  /** Statements that empty the log and replace the protocol's durable metadata. */
  readonly logStatements: readonly QueryConfig[]
  readonly onInstalled: (sizeBytes: number) => void
  readonly lockTimeoutMs?: number | undefined
}

/** Longer than any statement of the read connections may take. */
const lockTimeoutDefaultMs = 6_000
const lockAttempts = 5
const lockPauseMs = 100

/** After a rejection nothing has changed, unless the connection broke during the commit. */
export async function installState(job: InstallJob): Promise<void> {
  const { client, manifest, logStatements } = job
  assert(!client.pipeline, 'COPY needs the connection for itself')
  requireSameSchema(manifest, await stateTables(client))
  const names = qualifiedNames(client, manifest.tables)
  await lockTables(job, names)
  const restoreIndexes = await dropIndexes(client)
  if (names !== '') await client.query(`TRUNCATE ${names}`)
  let firstChunk = 0
  for (const table of manifest.tables) {
    await fillTable(job, table, firstChunk)
    firstChunk += table.chunks.length
  }
  await restoreIndexes()
  // Otherwise queries are planned with the statistics of the old state.
  if (names !== '') await client.query(`ANALYZE ${names}`)
  const { index, context } = manifest.position
  const moved = await client.query(movePositionSql, [index, context ?? null])
  assert(moved.rowCount === 1, 'a replica has a position')
  for (const statement of logStatements) await client.query(statement)
  await client.query('COMMIT')
}

/** Begins the transaction and locks out everybody else, readers too. */
async function lockTables({ client, lockTimeoutMs }: InstallJob, names: string): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    await client.query('BEGIN')
    await client.query(portableTextSql)
    await client.query(`SET LOCAL lock_timeout = ${lockTimeoutMs ?? lockTimeoutDefaultMs}`)
    await client.query('SET LOCAL synchronous_commit = on')
    if (names === '') return
    try {
      await client.query(`LOCK TABLE ${names} IN ACCESS EXCLUSIVE MODE`)
      return
    } catch (error) {
      await client.query('ROLLBACK')
      if (!isLockFailure(error)) throw error
      if (attempt >= lockAttempts) throw await lockedOut(client, error)
    }
    await endOwnReaders(client)
    await sleep(lockPauseMs)
  }
}

/** lock_not_available, or deadlock_detected with a reader of several tables. */
function isLockFailure(error: unknown): boolean {
  const { code } = error as { readonly code?: unknown }
  return code === '55P03' || code === '40P01'
}

/** The other connections that hold locks on the tables. */
const holdersSql = `
  SELECT DISTINCT a.pid, a.application_name AS name
  FROM pg_locks l
  JOIN pg_class c ON c.oid = l.relation
  JOIN pg_stat_activity a ON a.pid = l.pid
  WHERE c.relnamespace = to_regnamespace('state') AND l.granted AND a.pid <> pg_backend_pid()`

/** Ends this replica's own long reads, such as those of the consistency check. */
async function endOwnReaders(client: Client): Promise<void> {
  await client.query(
    `SELECT pg_terminate_backend(pid) FROM (${holdersSql}) AS holders
     WHERE starts_with(name, $1)`,
    [applicationPrefix],
  )
}

async function lockedOut(client: Client, cause: unknown): Promise<AppError> {
  const { rows } = await client.query(`${holdersSql} ORDER BY a.pid LIMIT 5`)
  const holders = rows.map(({ pid, name }) => `${name || 'an unnamed connection'} (process ${pid})`)
  const who = holders.length === 0 ? 'another connection' : holders.join(', ')
  const message = `the state cannot be replaced while ${who} keeps reading its tables: end that`
  return new AppError('INTERNAL', { message, cause })
}

/** Names and definitions as the server writes them: with the schema, and quoted. */
const foreignKeysSql = `
  SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname) AS remove,
         format('ALTER TABLE %s ADD CONSTRAINT %I %s',
                conrelid::regclass, conname, pg_get_constraintdef(oid)) AS restore
  FROM pg_constraint
  WHERE contype = 'f' AND connamespace = to_regnamespace('state')
  ORDER BY oid`

const plainIndexesSql = `
  SELECT format('DROP INDEX %s', i.indexrelid::regclass) AS remove,
         pg_get_indexdef(i.indexrelid) AS restore
  FROM pg_index i
  JOIN pg_class c ON c.oid = i.indexrelid
  WHERE c.relnamespace = to_regnamespace('state') AND NOT i.indisunique
    AND NOT EXISTS (SELECT FROM pg_constraint WHERE conindid = i.indexrelid)
  ORDER BY i.indexrelid`

/**
 * Drops foreign keys, because the tables are filled in any order, and indexes that enforce
 * nothing, because building them at the end is much faster than updating them row by row. Call the
 * returned function in the same transaction to restore them exactly as they were.
 */
export async function dropIndexes(client: Client): Promise<() => Promise<void>> {
  const { rows: foreignKeys } = await client.query(foreignKeysSql)
  const { rows: indexes } = await client.query(plainIndexesSql)
  for (const { remove } of [...foreignKeys, ...indexes]) await client.query(remove)
  return async () => {
    // Indexes first: checking a foreign key may use them.
    for (const { restore } of [...indexes, ...foreignKeys]) await client.query(restore)
  }
}

async function fillTable(job: InstallJob, table: ExportedTable, firstChunk: number): Promise<void> {
  const { client, readChunk, onInstalled } = job
  if (table.rows === 0) return
  const copy = client.query(copyFrom(`${copyTarget(client, table)} FROM STDIN`))
  async function* content(): AsyncGenerator<Buffer> {
    for (const place of table.chunks.keys()) {
      const chunk = await readChunk(firstChunk + place)
      yield chunk
      onInstalled(chunk.length)
    }
  }
  await pipeline(Readable.from(content(), { objectMode: true, highWaterMark: 1 }), copy)
  if (copy.rowCount === table.rows) return
  const counts = `${copy.rowCount} rows instead of ${table.rows}`
  throw new AppError('INTERNAL', { message: `state.${table.name} was filled with ${counts}` })
}
