/** Reads the database and the log of a replica that has stopped, as text for the stored data. */
import { join } from 'node:path'
import type { Client } from 'pg'
import { assert } from '../../../../common/assert.ts'
import { type Postgres, startPostgres } from '../../../../platform/postgres/postgres.ts'
import { identityIn } from '../../../../replication/identity/stamp.ts'
import type { StoredEntry } from '../../../../replication/protocol.ts'
import { decodeEntry as decodeRaftEntry } from '../../../../replication/raft/log/entry.ts'
import { isChange } from '../../../../replication/sequencer/log/change.ts'
import { decodeEntry as decodeSequence } from '../../../../replication/sequencer/log/disk-format.ts'
import { isRestored } from '../../../../replication/state-machine/restore.ts'
import { JournaledLog } from '../../../../replication/storage/journaled-log.ts'
import { PostgresLogStorage } from '../../../../replication/storage/postgres-log.ts'
import type { Group } from '../old-data.ts'

export type Dump = {
  readonly version: number
  /** Creates the tables that a restore fills. It builds their indexes afterwards. */
  readonly stateSchemaSql: string
  /** Creates and fills all tables. */
  readonly sql: string
  /** JSON lines. */
  readonly commands: string
}

type Table = {
  /** With its schema. */
  readonly name: string
  /** Without the generated ones. */
  readonly columns: readonly string[]
  readonly createSql: string
}

/** From PostgreSQL's catalogue, so that nothing depends on where a version keeps its schema. */
const tablesSql = `
  SELECT t.oid::regclass::text AS name,
    ARRAY(SELECT quote_ident(attname) FROM pg_attribute
          WHERE attrelid = t.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
          ORDER BY attnum) AS columns,
    format(E'CREATE TABLE %s (\\n  %s\\n);', t.oid::regclass, array_to_string(
      ARRAY(SELECT concat_ws(' ', quote_ident(attname), format_type(atttypid, atttypmod),
                     'COLLATE ' || nullif(attcollation, 0)::regcollation,
                     CASE WHEN attnotnull THEN 'NOT NULL' END,
                     CASE attgenerated WHEN '' THEN 'DEFAULT ' || pg_get_expr(adbin, adrelid)
                       ELSE 'GENERATED ALWAYS AS (' || pg_get_expr(adbin, adrelid) || ') STORED' END)
            FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
            WHERE attrelid = t.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum)
      || ARRAY(SELECT format('CONSTRAINT %I %s', conname, pg_get_constraintdef(oid))
               FROM pg_constraint WHERE conrelid = t.oid AND contype <> 'n' ORDER BY conname),
      E',\\n  '))
    || array_to_string(
      ARRAY(SELECT E'\\n' || pg_get_indexdef(indexrelid) || ';' FROM pg_index
            WHERE indrelid = t.oid AND indexrelid NOT IN (SELECT conindid FROM pg_constraint)
            ORDER BY 1), '') AS "createSql"
  FROM pg_class t
  WHERE t.relkind = 'r' AND (t.relnamespace = 'state'::regnamespace
    OR (t.relnamespace = 'replica'::regnamespace AND t.relname IN ('position', 'version', 'meta')))
  ORDER BY t.relnamespace::regnamespace::text, t.relname`

/** Indexes need them. */
const functionsSql = `
  SELECT pg_get_functiondef(oid) || E';\\n' AS sql FROM pg_proc
  WHERE pronamespace = 'state'::regnamespace ORDER BY proname`

export async function dumpReplica(dataDir: string, group: Group): Promise<Dump> {
  const options = { dataDir: join(dataDir, `${group}-0`), runtimeName: 'dump' }
  const postgres = await startPostgres(options)
  try {
    const client = await postgres.connect('dump')
    const { rows } = await client.query('SELECT * FROM replica.version, replica.position')
    const commands = await dumpLog(postgres, group, rows[0].applied)
    const tables = await dumpTables(client).finally(() => client.end())
    return { version: rows[0].version, ...tables, commands }
  } finally {
    await postgres.stop()
  }
}

async function dumpTables(client: Client): Promise<Pick<Dump, 'stateSchemaSql' | 'sql'>> {
  // A replica can start without its log, as after a state transfer. With 0, it makes a new journal.
  await client.query('UPDATE replica.meta SET generation = 0')
  const tables = (await client.query<Table>(tablesSql)).rows
  const schemaSql = (schema: string, some = tables): string => {
    const own = some.filter(({ name }) => name.startsWith(`${schema}.`))
    return `CREATE SCHEMA ${schema};\n${own.map(({ createSql }) => `${createSql}\n`).join('')}`
  }
  const functions = (await client.query(functionsSql)).rows.map(({ sql }) => sql).join('')
  const state = schemaSql('state').replace('\n', () => `\n${functions}`)
  let sql = schemaSql('replica') + state
  for (const table of tables) sql += await insertSql(client, table)
  const restored = tables.filter(({ name }) => isRestored({ name: name.replace('state.', '') }))
  return { stateSchemaSql: schemaSql('state', restored).replace(/^CREATE INDEX .*\n/gm, ''), sql }
}

async function insertSql(client: Client, { name, columns }: Table): Promise<string> {
  const list = columns.join(', ')
  const { rows } = await client.query(
    `SELECT to_jsonb(r)::text AS json FROM (SELECT ${list} FROM ${name} ORDER BY 1) AS r`,
  )
  if (rows.length === 0) return ''
  const json = `$rows$[\n${rows.map((row) => row.json).join(',\n')}\n]$rows$`
  const source = `jsonb_populate_recordset(NULL::${name}, ${json})`
  return `INSERT INTO ${name} (${list}) SELECT ${list} FROM ${source};\n`
}

async function dumpLog(postgres: Postgres, group: Group, appliedIndex: number): Promise<string> {
  assert(postgres.clusterDir !== undefined, 'the replica has a PostgreSQL of its own')
  const storage = await PostgresLogStorage.open(await postgres.connect('log'))
  const log = new JournaledLog(storage, join(postgres.clusterDir, 'agora_journal'))
  const { entries } = await log.load().finally(() => log.close())
  assert(entries[0]?.index === 1, 'the log was not trimmed yet')
  const linesOf = (entry: StoredEntry): string[] =>
    payloadsOf(entry, group)
      .filter((payload) => identityIn(payload) === undefined)
      .map((payload) => `{"index":${entry.index},"command":${Buffer.from(payload).toString()}}\n`)
  return entries
    .filter(({ index }) => index <= appliedIndex)
    .flatMap(linesOf)
    .join('')
}

function payloadsOf(stored: StoredEntry, group: Group): readonly Uint8Array[] {
  if (group === 'customers') return decodeSequence(stored).payloads.filter((one) => !isChange(one))
  const entry = decodeRaftEntry(stored.index, stored.bytes)
  return entry.kind === 'command' ? [entry.payload] : []
}
