/**
 * A shared database that PostgreSQL's tools have restored. `./agora after-restore` leaves a note in
 * it. The first process that starts skips ahead, before group time can move and end anything.
 */
import { randomUUID } from 'node:crypto'
import type { Client } from 'pg'
import { assert } from '../../common/assert.ts'
import { dateSql } from '../state-machine/date.ts'
import { skipAheadCommand } from '../state-machine/restore.ts'
import type { SharedStateMachine } from './state-machine.ts'

async function has(client: Client, sql: string): Promise<boolean> {
  return (await client.query(`SELECT ${sql} IS NOT NULL AS found`)).rows[0].found
}

/** The moment of the copy, in Unix ms. Undefined: the database has no data of this group. */
export async function lastGroupTime(client: Client): Promise<number | undefined> {
  if (!(await has(client, "to_regclass('state.group_time')"))) return undefined
  // The tables of 0.5.0 and earlier have no date.
  const hasDate = await has(client, "to_regclass('state.group_date')")
  const sql = hasDate ? `SELECT ${dateSql} AS unix_ms` : 'SELECT unix_ms FROM state.group_time'
  return (await client.query(sql)).rows[0]?.unix_ms || undefined
}

/** It replaces a note that no process has found yet. */
export async function noteRestore(client: Client, gap: number): Promise<void> {
  assert(Number.isSafeInteger(gap), 'a gap is a whole number')
  // Statements that are sent together are one transaction.
  await client.query(`
    CREATE SCHEMA IF NOT EXISTS replica;
    CREATE TABLE IF NOT EXISTS replica.restored (id text NOT NULL, gap bigint NOT NULL);
    DELETE FROM replica.restored;
    INSERT INTO replica.restored (id, gap) VALUES ('${randomUUID()}', ${gap})`)
}

/**
 * Several processes may find the note. Its id is that of their request, so it has one effect.
 * False: there is none.
 */
export async function finishRestore<Body extends { readonly type: string }>(
  client: Client,
  stateMachine: SharedStateMachine<Body>,
): Promise<boolean> {
  if (!(await has(client, "to_regclass('replica.restored')"))) return false
  const [note] = (await client.query('SELECT id, gap FROM replica.restored')).rows
  if (note === undefined) return false
  const restored = { gap: note.gap, atMs: Date.now() }
  const command = skipAheadCommand<Body>(note.id, restored, stateMachine.applied.time.unixMs)
  const { results } = await stateMachine.apply([command])
  assert(results[0]?.outcome.ok === true, 'skipping ahead is never refused')
  await client.query('DELETE FROM replica.restored WHERE id = $1', [note.id])
  return true
}
