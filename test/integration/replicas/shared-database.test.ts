/** Processes that share one PostgreSQL, which here does not replicate itself. */
import type { Client } from 'pg'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { lockCounter, seriesCounter } from '../../../db-products/ledger/restored.ts'
import { noteInDatabases } from '../../../operations/restore/after-restore.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import { connectTo, Places, urlOf } from '../postgres/postgres-fixture.ts'
import { checkSharedDatabase } from '../../../operations/doctor/shared-database.ts'
import { clientConfig, newClient } from '../../../platform/postgres/connections.ts'
import { findPrimary } from '../../../platform/postgres/primary.ts'
import { freePort } from '../../../platform/testing/ports.ts'
import { eventually, until } from '../../../platform/until.ts'
import { type GroupName, startThree, type ThreeReplicas } from './three-replicas.ts'

const places = new Places()
let server: Postgres
let three: ThreeReplicas | undefined

beforeAll(async () => {
  server = await places.scratch({ maxConnections: 100 })
})
afterAll(() => places.clean())
afterEach(async () => {
  await three?.remove()
  three = undefined
})

it('are told by doctor if PostgreSQL can lose their writes, or does not answer', async () => {
  const engines = { customers: 'replicas', products: 'postgres' } as const
  const look = (databaseUrl: string, timeoutMs: number) =>
    checkSharedDatabase({ engines, databaseUrl, productGroups: [[]] }, timeoutMs)
  const [alone] = await look(urlOf(server, 'market'), 60_000)
  expect(alone).toMatchObject({ level: 'warning', found: expect.stringContaining('no standby') })
  const nowhere = `postgresql://agora@127.0.0.1:${await freePort()}/market`
  // The time may be up before the refusal has arrived.
  await expect
    .poll(async () => (await look(nowhere, 1_000))[0])
    .toMatchObject({ level: 'error', found: expect.stringContaining('ECONNREFUSED') })
})

const engines = { CUSTOMERS_ENGINE: 'postgres', PRODUCTS_ENGINE: 'postgres' }
const tables = { customers: 'state.accounts', products: 'state.items' }

async function countIn(client: Client, table: string): Promise<number> {
  return (await client.query(`SELECT count(*) AS rows FROM ${table}`)).rows[0].rows
}

it.each<GroupName>(['customers', 'products'])(
  'in the %s group, lose no write and double none when their connections break',
  async (name) => {
    three = await startThree(name, { ...engines, DATABASE_URL: urlOf(server, 'market') })
    const group = three
    const admin = await server.connect('admin')
    let written = 0
    let isOver = false
    const writers = Array.from({ length: 8 }, async () => {
      while (!isOver) {
        await group.write(1)
        written += 1
      }
    })
    for (let breaks = 0; breaks < 3; breaks += 1) {
      const before = written
      await until(() => written > before + 20, 'writes go on')
      await admin.query(
        `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'market_${name}'`,
      )
    }
    const before = written
    await until(() => written > before + 20, 'writes go on')
    isOver = true
    await Promise.all(writers)
    const client = await connectTo(server, `market_${name}`)
    expect(await countIn(client, tables[name])).toBe(written)
    // Each has its own request id, and the first clocks have none.
    expect(await countIn(client, 'state.results')).toBe(written)
    // The writes may have gone on before the last process has its connection again.
    await eventually(async () => {
      const seen = await Promise.all([0, 1, 2].map((id) => group.status(id)))
      for (const { protocol, writable, members } of seen) {
        expect([protocol, writable, members.length]).toEqual(['postgres', true, 3])
      }
    })
    expect([...group.fatal]).toEqual([])
    await Promise.all([admin.end(), client.end()])
  },
)

it('leave a gap in the ids, once, and lock payouts after their database was restored [M13, M18]', async () => {
  const databaseUrl = urlOf(server, 'copy')
  const engine = { customers: 'replicas', products: 'postgres' } as const
  const config = { engines: engine, databaseUrl, productGroups: [[]] }
  await expect(noteInDatabases(config)).rejects.toThrow('has no marketplace')
  three = await startThree('products', { ...engines, DATABASE_URL: databaseUrl })
  const group = three
  await group.write(1)
  await expect(noteInDatabases(config)).rejects.toThrow('is running, and nothing was changed')
  await Promise.all([0, 1, 2].map((id) => group.stop(id)))
  // PostgreSQL may notice a little later that the processes are gone.
  let gap = 0
  await eventually(async () => {
    gap = await noteInDatabases(config)
  })
  expect(gap).toBeGreaterThanOrEqual(1_000_000)
  await Promise.all([0, 1, 2].map((id) => group.start(id)))
  await group.serving()
  await group.write(1)
  const client = await connectTo(server, 'copy_products')
  const { rows } = await client.query('SELECT serial FROM state.items ORDER BY serial')
  const { rows: marks } = await client.query(
    'SELECT name FROM state.counters WHERE name = ANY($1) AND value > 0',
    [[lockCounter, seriesCounter]],
  )
  await client.end()
  expect(rows).toEqual([{ serial: 1 }, { serial: gap + 2 }])
  expect(marks).toHaveLength(2)
})

it('refuse a database that has gone back in time, until after-restore has run [M13]', async () => {
  const databaseUrl = urlOf(server, 'older')
  three = await startThree('products', { ...engines, DATABASE_URL: databaseUrl })
  const group = three
  await group.write(1)
  await Promise.all([0, 1, 2].map((id) => group.stop(id)))
  const client = await connectTo(server, 'older_products')
  await client.query('UPDATE state.group_time SET unix_ms = unix_ms - 3600000')
  await client.end()
  await expect(group.start(0)).rejects.toThrow('run ./agora after-restore')
  const engine = { customers: 'replicas', products: 'postgres' } as const
  await eventually(async () => {
    await noteInDatabases({ engines: engine, databaseUrl, productGroups: [[]] })
  })
  await group.start(0)
})

it('do not begin empty when their database is dropped', async () => {
  three = await startThree('customers', { ...engines, DATABASE_URL: urlOf(server, 'lost') })
  const reason = async () => (await three?.status(0))?.reason
  const admin = await server.connect('admin')
  await admin.query('DROP DATABASE lost_customers WITH (FORCE)')
  await eventually(async () => expect(await reason()).toContain('does not exist'))
  await admin.query('CREATE DATABASE lost_customers')
  await eventually(async () => expect(await reason()).toContain('the database is empty'))
  // A new process meets the same after a typo in the name of the database.
  await three.stop(0)
  await expect(three.start(0)).rejects.toThrow('but this group has had data')
  await admin.end()
})

it('do not return to a primary that was replaced', async () => {
  const search = { url: urlOf(server, 'postgres'), runtimeName: 'test' }
  const replaced = await findPrimary(search, AbortSignal.timeout(60_000))
  const former = { ...replaced, timeline: (replaced.timeline ?? 0) + 1 }
  const find = () => findPrimary({ ...search, former }, AbortSignal.timeout(300)).catch(String)
  await expect.poll(find).toContain('older timeline')
})

it('commit durably, whatever options DATABASE_URL has', async () => {
  const options = encodeURIComponent('-c synchronous_commit=off -c work_mem=7MB')
  const url = `${urlOf(server, 'postgres')}&options=${options}`
  const client = newClient(clientConfig({ kind: 'url', url }, 'test'))
  await client.connect()
  const sql = `SELECT current_setting('synchronous_commit') AS ours, current_setting('work_mem') AS theirs`
  const { rows } = await client.query(sql).finally(() => client.end())
  expect(rows).toEqual([{ ours: 'on', theirs: '7MB' }])
})

it('do not let the server compile their statements, which takes longer than running them', async () => {
  const url = `${urlOf(server, 'postgres')}&options=${encodeURIComponent('-c jit=on')}`
  const client = newClient(clientConfig({ kind: 'url', url }, 'test'))
  await client.connect()
  const { rows } = await client.query('SHOW jit').finally(() => client.end())
  expect(rows).toEqual([{ jit: 'off' }])
})
