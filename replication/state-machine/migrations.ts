/**
 * Brings the tables of an older version up to date: when a replica starts, and when a backup of
 * that version is restored (restore.ts).
 *
 * During a rolling upgrade, replicas migrate at different positions of the log, and must still end
 * up with the same rows. So a migration is a function of the rows alone, and applying a command of
 * the older version after it must give the same as before it (docs/internals/decisions/0020).
 */
import type { Client } from 'pg'
import { refuseNewer } from '../../common/newer-data.ts'
import { feedSchemaSql } from '../feed/feed.ts'
import { bindingSchemaSql } from '../parts/tables.ts'
import type { Migration } from './application.ts'
import { groupMigrations, stateSchemaSql } from './state-tables.ts'
import { stateVersion } from './versions.ts'

/** The part of an application that describes its tables. */
export type Schema = { readonly schemaSql: string; readonly migrations: readonly Migration[] }

/** Those that data of `version` needs, in their order. */
export function migrationsAfter({ migrations }: Schema, version: number): Migration[] {
  const due = [...groupMigrations, ...migrations].filter(({ to }) => to > version)
  return due.sort((a, b) => a.to - b.to)
}

/** Statements that migrate the tables of `version`, and create the missing ones. */
export function upgradeSql(schema: Schema, version: number): string {
  const changes = migrationsAfter(schema, version).map(({ sql }) => `${sql};`)
  return [...changes, stateSchemaSql, feedSchemaSql, bindingSchemaSql, `${schema.schemaSql};`].join(
    '\n',
  )
}

/** Of this replica's own tables, so in the schema `replica`. */
const versionTableSql = `
  CREATE SCHEMA IF NOT EXISTS replica;
  CREATE TABLE IF NOT EXISTS replica.version (
    one     boolean PRIMARY KEY CHECK (one),
    version integer NOT NULL
  );`

/** Data without a version is of version 1. A database without data needs no migration. */
const readVersionSql = `
  SELECT (SELECT version FROM replica.version) AS version,
         to_regclass('replica.position') IS NOT NULL AS has_data`

/** Whether updateTables() would change nothing. */
export async function isUpToDate(client: Client): Promise<boolean> {
  const { rows } = await client.query(`SELECT to_regclass('replica.version') IS NOT NULL AS exists`)
  if (rows[0].exists !== true) return false
  const [found] = (await client.query('SELECT version FROM replica.version')).rows
  return found?.version === stateVersion
}

/** Migrates old tables and creates missing ones, in one transaction. Throws NewerData. */
export async function updateTables(client: Client, schema: Schema): Promise<void> {
  await client.query(versionTableSql)
  const [found] = (await client.query(readVersionSql)).rows
  const version: number = found?.version ?? (found?.has_data === true ? 1 : stateVersion)
  refuseNewer('The database', { found: version, known: stateVersion })
  // Statements that are sent together are one transaction.
  await client.query(`
    ${upgradeSql(schema, version)}
    INSERT INTO replica.version (one, version) VALUES (true, ${stateVersion})
      ON CONFLICT (one) DO UPDATE SET version = excluded.version`)
}
