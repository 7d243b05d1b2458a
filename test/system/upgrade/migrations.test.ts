/** Data of older versions under this program, without a group. */
import type { Client } from 'pg'
import { afterEach, describe, expect, it } from 'vitest'
import { importedOf } from '../../../db-products/items/tables.ts'
import { NewerData } from '../../../common/newer-data.ts'
import { customersApplication } from '../../../db-customers/application.ts'
import { productsApplication } from '../../../db-products/application.ts'
import { fillCommand, rowsCommands } from '../../../operations/restore/commands.ts'
import { readContents } from '../../../operations/restore/restore.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import type { Application } from '../../../replication/state-machine/application.ts'
import { isRestorable, isRestored } from '../../../replication/state-machine/restore.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { stateHash } from '../../../replication/state-machine/state-hash.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { emptiedDatabase, scratchPostgres } from '../../integration/postgres/postgres-fixture.ts'
import { clock, command, ordered } from '../../integration/postgres/state-machine-fixture.ts'
import {
  type Group,
  loadOldData,
  oldCommands,
  oldFile,
  oldVersions,
} from '../../integration/upgrade/old-data.ts'

const postgres = scratchPostgres()
const clients: Client[] = []
afterEach(() => Promise.all(clients.splice(0).map((client) => client.end())))

async function emptyDatabase(): Promise<Client> {
  const client = await emptiedDatabase(postgres(), `migrated_${clients.length}`)
  clients.push(client)
  return client
}

/** Tables, columns and indexes, as PostgreSQL describes them. */
async function shape(client: Client): Promise<unknown[]> {
  const { rows } = await client.query(`
    SELECT table_schema, table_name, column_name, data_type, is_nullable, column_default,
           is_generated, collation_name
    FROM information_schema.columns WHERE table_schema IN ('state', 'replica')
      AND table_name NOT IN ('log', 'meta')
    UNION ALL
    SELECT schemaname, tablename, indexdef, '', '', '', '', '' FROM pg_indexes
    WHERE schemaname IN ('state', 'replica') AND tablename NOT IN ('log', 'meta')
    ORDER BY 1, 2, 3`)
  return rows
}

const applications: readonly (readonly [Group, () => Application<never>])[] = [
  ['customers', () => customersApplication() as unknown as Application<never>],
  ['products', () => productsApplication('USD') as unknown as Application<never>],
]

const cases = oldVersions.flatMap((version) =>
  applications.map(([group, application]) => ({ version, group, application })),
)

describe.each(cases)('data of version $version of the $group group', (one) => {
  const { version, group, application } = one
  // During a rolling upgrade, one replica migrates now and another one later.
  it('gets the tables of a new database, and the rows of a replica that applies the same commands', async () => {
    const [old, fresh] = [await emptyDatabase(), await emptyDatabase()]
    await loadOldData(old, group, version)
    const migrated = await SqlStateMachine.open(old, application())
    const replayed = await SqlStateMachine.open(fresh, application())
    expect(await shape(old)).toEqual(await shape(fresh))
    const commands = oldCommands<never>(group, version)
    for (const index of new Set(commands.map((entry) => entry.index))) {
      const batch = commands.filter((entry) => entry.index === index)
      await replayed.apply(batch, { index, context: undefined })
    }
    expect((await replayed.position()).index).toBe((await migrated.position()).index)
    expect(await stateHash(old)).toEqual(await stateHash(fresh))
    expect(migrated.versions().group).toBe(version)
    expect(replayed.versions().group).toBe(version)
  })
})

/** Since version 18, the office's record notes a backup once it is made. So it is not in its file. */
const withoutBackupsRecord = `
  WITH own AS (DELETE FROM state.actions WHERE action LIKE 'back up%' RETURNING serial)
  UPDATE state.counters SET value = value - (SELECT count(*) FROM own) WHERE name = 'action'`

const backups = cases.filter(({ version }) => isRestorable(version))

describe.each(backups)('a backup of version $version of the $group group', (one) => {
  const { version, group, application } = one
  type Fill = ReturnType<typeof fillCommand>['body']

  /** A new replica with the rows of the backup in its results. `fill` puts them into its tables. */
  async function beginRestore() {
    const client = await emptyDatabase()
    const machine = await SqlStateMachine.open(client, application())
    const path = oldFile(version, 'backup.gz')
    const { header, totals } = await readContents(path)
    const apply = async (requestId: string, body: unknown) => {
      const index = ((await machine.position()).index + 1) as LogIndex
      const batch = ordered(index, [command(body as never, { requestId, fingerprint: '' })])
      return (await machine.apply(batch as never, { index, context: undefined }))[0]?.outcome
    }
    for await (const rows of rowsCommands(path, header.id)) {
      if (rows.group === group) await apply(rows.requestId, rows.body)
    }
    const fill = (change = (body: Fill): Fill => body) => {
      const { requestId, body } = fillCommand(header, totals, group, 1_000)
      return apply(requestId, change({ ...body, gap: undefined }))
    }
    /** The first clock of a new group says its version. Later restores do more. */
    const tick = () => apply('clock', clock(0, 1_700_000_000_000).body)
    return { client, fill, tick }
  }

  it('gives the rows and the stored results of a replica that was upgraded', async () => {
    const upgraded = await emptyDatabase()
    await loadOldData(upgraded, group, version)
    await SqlStateMachine.open(upgraded, application())
    if (group === 'customers') await upgraded.query(withoutBackupsRecord)
    const { client, fill } = await beginRestore()
    expect(await fill()).toEqual({ ok: true, value: {} })
    expect(await shape(client)).toEqual(await shape(upgraded))
    expect(await lastingRows(client)).toEqual(await lastingRows(upgraded))
  })

  // The rest does not depend on the version.
  if (version !== backups[0]?.version && version !== oldVersions.at(-1)) return

  it('leaves a gap in all counters of ids', async () => {
    const counted = async (gap: number | undefined): Promise<Record<string, number>> => {
      const { client, fill, tick } = await beginRestore()
      await tick()
      await fill((body) => ({ ...body, gap }))
      const { rows } = await client.query('SELECT name, value FROM state.counters')
      return Object.fromEntries(rows.map(({ name, value }) => [name, value]))
    }
    const [before, after] = [await counted(undefined), await counted(1_000)]
    // Receipts and credit notes get a new series instead. A shop's revision is no id: only the
    // replicas' own index of names reads it.
    const others =
      /^(client|stores of|held by|latest run|latest payment of|unpaid units of|receipts of|credit notes of|next reminders|reminded|shop revision|suspensions settled|pictures )/
    const ids = Object.keys(before).filter((name) => !others.test(name))
    expect(ids.length).toBeGreaterThan(2)
    for (const name of ids)
      expect([name, after[name]]).toEqual([name, Number(before[name]) + 1_000])
  })

  it('leaves nothing behind if a table does not fit, and can be tried again', async () => {
    const { client, fill } = await beginRestore()
    const before = [await shape(client), await lastingRows(client)]
    const counters = { name: 'counters', columns: [{ name: 'name', type: 'text' }] }
    const wrongTables = [
      { name: 'unknown', columns: counters.columns, rows: 0 },
      { ...counters, rows: 1_000 },
    ]
    for (const wrong of wrongTables) {
      const outcome = await fill((body) => ({ ...body, tables: [...body.tables, wrong] }))
      expect(outcome).toMatchObject({ ok: false, code: 'INVALID_ARGUMENT' })
      expect([await shape(client), await lastingRows(client)]).toEqual(before)
    }
    expect(await fill()).toMatchObject({ ok: true })
  })
})

/**
 * What a backup restores, and of the results those of idempotency keys. Without `catalogues` and
 * `claims`, which the servers have changed between the backup and the stored database.
 */
async function lastingRows(client: Client): Promise<unknown> {
  const { results: _, catalogues: __, claims: ___, ...hashes } = await stateHash(client)
  const results = await client.query(
    "SELECT * FROM state.results WHERE fingerprint <> '' ORDER BY request_id",
  )
  return [Object.entries(hashes).filter(([name]) => isRestored({ name })), results.rows]
}

it('sales without numbers, from the first databases, are numbered', async () => {
  const client = await emptyDatabase()
  await loadOldData(client, 'products', 1)
  const before = await client.query('SELECT * FROM state.sales ORDER BY sale_serial')
  await client.query(`
    DROP INDEX state.sales_by_seller;
    ALTER TABLE state.sales DROP COLUMN sale_serial, ADD PRIMARY KEY (purchase_id, serial);
    CREATE INDEX sales_by_seller ON state.sales (seller_id, sold_at_ms, purchase_id, serial);
    DELETE FROM state.counters WHERE name = 'sale_serial'`)
  await SqlStateMachine.open(client, productsApplication('USD'))
  const { rows } = await client.query('SELECT * FROM state.sales ORDER BY sale_serial')
  expect(rows).toEqual(before.rows.map((row) => ({ ...row, refunded: 0, returned: 0 })))
  const counted = await client.query("SELECT value FROM state.counters WHERE name = 'sale_serial'")
  expect(counted.rows).toEqual([{ value: before.rows.length }])
})

it('what imports of 0.5.0 have noted in the ids of counts opens as fields', async () => {
  const known = (quantities: number[], more = {}) => ({ quantities, doubts: [], ...more })
  const needing = (needed: number) => ({ needed, isSubtracted: false })
  const fields = Object.entries({
    '0': known([0]),
    '1000000': known([1_000_000]),
    '000': known([0], needing(2)),
    '30(17)': known([30], needing(17)),
    'v3>5': known([5], { exportVersion: 3 }),
    '10 v3>05': known([10, 5], { exportVersion: 3, ...needing(1) }),
    '10 v3>5(40)': known([10, 5], { exportVersion: 3, ...needing(40) }),
    '0010 v3>5 price?': known([5, 10], { exportVersion: 3, doubts: ['price'], ...needing(2) }),
    '7 price? quantity?': known([7], { doubts: ['price', 'quantity'] }),
    ' quantity?': known([], { doubts: ['quantity'] }),
    'Monday price?': known([], { doubts: ['price'] }),
    '2026-03-01': null,
    '20260301': null,
    undone: null,
  })
  const client = await emptyDatabase()
  await loadOldData(client, 'products', 24)
  await client.query(
    `INSERT INTO state.items
     SELECT (jsonb_populate_record(model, jsonb_build_object('serial', 9000 + at, 'count_id', id))).*
     FROM unnest($1::text[]) WITH ORDINALITY AS ids (id, at), state.items AS model
     WHERE model.serial = (SELECT min(serial) FROM state.items)`,
    [fields.map(([id]) => id)],
  )
  await SqlStateMachine.open(client, productsApplication('USD'))
  const { rows } = await client.query('SELECT count_id, imported FROM state.items ORDER BY serial')
  expect(rows.slice(-fields.length).map((row) => [row.count_id, importedOf(row)])).toEqual(fields)
})

it('refuses data of a newer version with one sentence', async () => {
  const client = await emptyDatabase()
  await SqlStateMachine.open(client, customersApplication())
  await client.query('UPDATE replica.version SET version = version + 1')
  const opening = SqlStateMachine.open(client, customersApplication())
  await expect(opening).rejects.toThrow(NewerData)
  await expect(opening).rejects.toThrow(
    `The database is of version ${stateVersion + 1} and this Agora reads versions up to ` +
      `${stateVersion}, so use the newer Agora that wrote it.`,
  )
  const { rows } = await client.query('SELECT version FROM replica.version')
  expect(rows).toEqual([{ version: stateVersion + 1 }])
})
