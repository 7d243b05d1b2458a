/** Processes that share one PostgreSQL, which here does not replicate itself. */
import pg, { type Client } from 'pg'
import { afterEach, expect, it } from 'vitest'
import { connectTo, Places } from '../postgres/postgres-fixture.ts'
import { checkSharedDatabase } from '../../../launcher/doctor/shared-database.ts'
import { clientConfig } from '../../../platform/postgres/connections.ts'
import { findPrimary } from '../../../platform/postgres/primary.ts'
import { freePort } from '../../ports.ts'
import { until } from '../../until.ts'
import { type GroupName, startThree, type ThreeReplicas } from './three-replicas.ts'

const places = new Places()
let three: ThreeReplicas | undefined

afterEach(async () => {
  await three?.remove()
  three = undefined
  await places.clean()
})

it('are told by doctor if PostgreSQL can lose their writes, or does not answer', async () => {
  const server = await places.start(await places.dataDir())
  const host = encodeURIComponent(server.socketDir ?? '')
  const engines = { customers: 'replicas', products: 'postgres' } as const
  const look = (databaseUrl: string) => checkSharedDatabase({ engines, databaseUrl }, 1_000)
  const [alone] = await look(`postgresql://agora@socket/market?host=${host}`)
  expect(alone).toMatchObject({ level: 'warning', found: expect.stringContaining('no standby') })
  const [missing] = await look(`postgresql://agora@127.0.0.1:${await freePort()}/market`)
  expect(missing).toMatchObject({ level: 'error', found: expect.stringContaining('ECONNREFUSED') })
})

const engines = { CUSTOMERS_ENGINE: 'postgres', PRODUCTS_ENGINE: 'postgres' }
const tables = { customers: 'state.accounts', products: 'state.items' }

async function countIn(client: Client, table: string): Promise<number> {
  return (await client.query(`SELECT count(*) AS rows FROM ${table}`)).rows[0].rows
}

it.each<GroupName>(['customers', 'products'])(
  'in the %s group, lose no write and double none when their connections break',
  async (name) => {
    const { server, url } = await startServer('market')
    three = await startThree(name, { ...engines, DATABASE_URL: url })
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
    for (let breaks = 0; breaks < 5; breaks += 1) {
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
    const seen = await Promise.all([0, 1, 2].map((id) => group.status(id)))
    for (const { protocol, writable, members } of seen) {
      expect([protocol, writable, members.length]).toEqual(['postgres', true, 3])
    }
    expect([...group.fatal]).toEqual([])
    await Promise.all([admin.end(), client.end()])
  },
)

async function startServer(database: string) {
  const server = await places.start(await places.dataDir(), { maxConnections: 100 })
  const host = encodeURIComponent(server.socketDir ?? '')
  return { server, url: `postgresql://agora@socket/${database}?host=${host}` }
}

it('do not begin empty when their database is dropped', async () => {
  const { server, url } = await startServer('market')
  three = await startThree('customers', { ...engines, DATABASE_URL: url })
  const reason = async () => (await three?.status(0))?.reason
  const admin = await server.connect('admin')
  await admin.query('DROP DATABASE market_customers WITH (FORCE)')
  await expect.poll(reason).toContain('does not exist')
  await admin.query('CREATE DATABASE market_customers')
  await expect.poll(reason).toContain('the database is empty')
  await admin.end()
})

it('do not return to a primary that was replaced', async () => {
  const search = { url: (await startServer('postgres')).url, runtimeName: 'test' }
  const replaced = await findPrimary(search, AbortSignal.timeout(60_000))
  const former = { ...replaced, timeline: replaced.timeline + 1 }
  const find = () => findPrimary({ ...search, former }, AbortSignal.timeout(1_000)).catch(String)
  await expect.poll(find).toContain('older timeline')
})

it('commit durably, whatever options DATABASE_URL has', async () => {
  const options = encodeURIComponent('-c synchronous_commit=off -c work_mem=7MB')
  const url = `${(await startServer('postgres')).url}&options=${options}`
  const client = new pg.Client(clientConfig({ kind: 'url', url }, 'test'))
  await client.connect()
  const sql = `SELECT current_setting('synchronous_commit') AS ours, current_setting('work_mem') AS theirs`
  const { rows } = await client.query(sql).finally(() => client.end())
  expect(rows).toEqual([{ ours: 'on', theirs: '7MB' }])
})

it('do not let the server compile their statements, which takes longer than running them', async () => {
  const url = `${(await startServer('postgres')).url}&options=${encodeURIComponent('-c jit=on')}`
  const client = new pg.Client(clientConfig({ kind: 'url', url }, 'test'))
  await client.connect()
  const { rows } = await client.query('SHOW jit').finally(() => client.end())
  expect(rows).toEqual([{ jit: 'off' }])
})
