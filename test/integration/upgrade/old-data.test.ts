/** Data of older versions under this program, without a group. */
import type { Client } from 'pg'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { customersApplication } from '../../../db-customers/application.ts'
import { productsApplication } from '../../../db-products/application.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import type { Application } from '../../../replication/state-machine/application.ts'
import { NewerData } from '../../../replication/state-machine/migrations.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { stateHash } from '../../../replication/state-machine/state-hash.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { freshDatabase, Places } from '../postgres/postgres-fixture.ts'
import { type Group, loadOldData, oldCommands, oldVersions } from './old-data.ts'

const places = new Places()
let postgres: Postgres
const clients: Client[] = []
beforeAll(async () => {
  postgres = await places.start(await places.dataDir())
})
afterEach(() => Promise.all(clients.splice(0).map((client) => client.end())))
afterAll(() => places.clean())

async function emptyDatabase(): Promise<Client> {
  const client = await freshDatabase(postgres)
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
  it('gets the tables of a new database', async () => {
    const [old, fresh] = [await emptyDatabase(), await emptyDatabase()]
    await loadOldData(old, group, version)
    await SqlStateMachine.open(old, application())
    await SqlStateMachine.open(fresh, application())
    expect(await shape(old)).toEqual(await shape(fresh))
  })

  // During a rolling upgrade, one replica migrates now and another one later.
  it('ends up with the rows of a replica that has applied the same commands as this version', async () => {
    const [old, fresh] = [await emptyDatabase(), await emptyDatabase()]
    await loadOldData(old, group, version)
    const migrated = await SqlStateMachine.open(old, application())
    const replayed = await SqlStateMachine.open(fresh, application())
    const commands = oldCommands<never>(group, version)
    for (const index of new Set(commands.map((command) => command.index))) {
      const batch = commands.filter((command) => command.index === index)
      await replayed.apply(batch, { index, context: undefined })
    }
    expect((await replayed.position()).index).toBe((await migrated.position()).index)
    expect(await stateHash(old)).toEqual(await stateHash(fresh))
    expect(migrated.versions().group).toBe(version)
    expect(replayed.versions().group).toBe(version)
  })
})

it('there is stored data of every older version', () => {
  const older = Array.from({ length: stateVersion - 1 }, (_, place) => place + 1)
  expect(oldVersions).toEqual(expect.arrayContaining(older))
})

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

it('refuses data of a newer version with one sentence', async () => {
  const client = await emptyDatabase()
  await SqlStateMachine.open(client, customersApplication())
  await client.query('UPDATE replica.version SET version = version + 1')
  const opening = SqlStateMachine.open(client, customersApplication())
  await expect(opening).rejects.toThrow(NewerData)
  await expect(opening).rejects.toThrow(
    `This data is of version ${stateVersion + 1}, and this program knows versions up to ` +
      `${stateVersion}. Start the newer version of Agora that has written it.`,
  )
})
