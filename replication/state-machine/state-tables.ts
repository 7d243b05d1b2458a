/**
 * The tables that every replica has besides its application's. Schema `state` is the same on all
 * replicas: results of requests, clocks, group time, date, version, cut. Schema `replica` is this
 * one's own: the position.
 */
import {
  defineTable,
  jsonb,
  type RowOf,
  type TableSession,
} from '../../platform/postgres/tables/tables.ts'
import { assert } from '../../common/assert.ts'
import type { Outcome } from '../../common/errors.ts'
import type { LogIndex, Position } from '../replicated-log.ts'
import type { Migration } from './application.ts'
import { cutSchemaSql } from './cut.ts'
import { type Release, versionOf } from './versions.ts'

// Results are never updated, so their table reserves no space for that. The small tables do.
export const stateSchemaSql = `
  CREATE SCHEMA IF NOT EXISTS state;
  CREATE SCHEMA IF NOT EXISTS replica;
  CREATE TABLE IF NOT EXISTS state.results (
    request_id    text COLLATE "C" PRIMARY KEY,
    fingerprint   text COLLATE "C" NOT NULL,
    outcome       jsonb NOT NULL,
    applied_at_ms bigint NOT NULL,
    kept_until_ms bigint NOT NULL
  );
  CREATE INDEX IF NOT EXISTS results_by_end ON state.results (kept_until_ms);
  CREATE TABLE IF NOT EXISTS state.clock (
    member   integer PRIMARY KEY,
    stamp_ms bigint NOT NULL,
    ahead_ms bigint NOT NULL
  ) WITH (fillfactor = 10);
  CREATE TABLE IF NOT EXISTS state.group_time (
    one          boolean PRIMARY KEY CHECK (one),
    unix_ms      bigint NOT NULL,
    gap_from_ms  bigint NOT NULL,
    gap_to_ms    bigint NOT NULL,
    forgotten_ms bigint NOT NULL,
    corrected_ms bigint NOT NULL
  ) WITH (fillfactor = 10);
  CREATE TABLE IF NOT EXISTS state.group_date (
    one       boolean PRIMARY KEY CHECK (one),
    behind_ms bigint NOT NULL,
    gap_ms    bigint NOT NULL,
    gap_to_ms bigint NOT NULL
  );
  CREATE TABLE IF NOT EXISTS state.group_version (
    one     boolean PRIMARY KEY CHECK (one),
    version integer NOT NULL
  );
  ${cutSchemaSql}
  CREATE TABLE IF NOT EXISTS replica.position (
    one     boolean PRIMARY KEY CHECK (one),
    applied bigint NOT NULL,
    context bytea
  ) WITH (fillfactor = 10);
  INSERT INTO replica.position (one, applied, context) VALUES (true, 0, NULL)
    ON CONFLICT (one) DO NOTHING;`

export const groupMigrations: readonly Migration[] = [
  {
    to: 2,
    sql: `
      ALTER TABLE state.clock ADD COLUMN ahead_ms bigint NOT NULL DEFAULT 0;
      ALTER TABLE state.clock ALTER COLUMN ahead_ms DROP DEFAULT;
      ALTER TABLE state.group_time ADD COLUMN corrected_ms bigint NOT NULL DEFAULT 0;
      ALTER TABLE state.group_time ALTER COLUMN corrected_ms DROP DEFAULT`,
  },
]

export const resultsTable = defineTable({
  name: 'state.results',
  key: ['request_id'],
  columns: {
    request_id: 'text',
    fingerprint: 'text',
    outcome: jsonb<Outcome<unknown>>(),
    applied_at_ms: 'bigint',
    kept_until_ms: 'bigint',
  },
  isReadOnce: true,
})

export type ResultRow = RowOf<typeof resultsTable>

/** The latest reading of each member (group-time.ts). */
export const clockTable = defineTable({
  name: 'state.clock',
  key: ['member'],
  columns: { member: 'integer', stamp_ms: 'bigint', ahead_ms: 'bigint' },
})

export type ClockRow = RowOf<typeof clockTable>

export const groupTimeTable = defineTable({
  name: 'state.group_time',
  key: ['one'],
  columns: {
    one: 'boolean',
    unix_ms: 'bigint',
    gap_from_ms: 'bigint',
    gap_to_ms: 'bigint',
    /** Group time when expired results were last deleted. */
    forgotten_ms: 'bigint',
    corrected_ms: 'bigint',
  },
})

/** `dateBehindMs` and `earlierGap` of GroupTime. No row: there is neither. */
export const groupDateTable = defineTable({
  name: 'state.group_date',
  key: ['one'],
  columns: { one: 'boolean', behind_ms: 'bigint', gap_ms: 'bigint', gap_to_ms: 'bigint' },
})

/** In which version the group writes commands (versions.ts). No row: version 1. */
export const groupVersionTable = defineTable({
  name: 'state.group_version',
  key: ['one'],
  columns: { one: 'boolean', version: 'integer' },
})

/**
 * Whether the group had been upgraded to `release` at this place in its log. A command that gets a
 * new rule asks this, so that an entry from before the upgrade writes the rows that it wrote then.
 */
export async function isGroupAt(
  release: Release,
  tables: Pick<TableSession, 'get'>,
): Promise<boolean> {
  const version = (await tables.get(groupVersionTable, { one: true }))?.version ?? 1
  return version >= versionOf[release]
}

/** Deletes the $2 oldest results that have expired at $1. NULL: all of them. */
export const deleteExpiredResultsSql = `
  WITH deleted AS (
    DELETE FROM state.results WHERE request_id IN (
      SELECT request_id FROM state.results WHERE kept_until_ms <= $1
      ORDER BY kept_until_ms, request_id LIMIT $2
    )
    RETURNING 1
  )
  SELECT count(*)::integer AS count FROM deleted`

export const movePositionSql =
  'UPDATE replica.position SET applied = $1::bigint, context = $2::bytea WHERE one'

export const readPositionSql = 'SELECT applied, context FROM replica.position'

/** A row of readPositionSql. */
export type PositionRow = { readonly applied: number; readonly context: Uint8Array | null }

export function positionFrom(row: PositionRow | undefined): Position {
  assert(row !== undefined, 'a replica has a position')
  const { applied, context } = row
  return {
    index: applied as LogIndex,
    context: context === null ? undefined : new Uint8Array(context),
  }
}
