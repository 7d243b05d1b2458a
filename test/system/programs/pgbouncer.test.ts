/** DATABASE_URL leads to PgBouncer: session mode works, and the other modes are refused. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { joinedCluster, newCluster } from '../../../operations/cluster/cluster.ts'
import { checkSharedDatabase } from '../../../operations/doctor/shared-database.ts'
import { startServerGroup } from '../../../operations/cluster/start/start-server-group.ts'
import { up } from '../../../operations/cluster/start/up.ts'
import { briefly } from '../../../platform/postgres/connections.ts'
import { chooseServerUser } from '../../../platform/postgres/embedded/server-user.ts'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import { asUser } from '../../../platform/postgres/processes.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { firstPort, freePort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { eventually } from '../../../platform/until.ts'
import {
  type ManagedServer,
  password,
  startManagedServer,
} from '../../integration/postgres/managed-server.ts'
import { startThree } from '../../integration/replicas/three-replicas.ts'

/** Debian puts it where only root has it on the PATH. */
const pgbouncer = ['pgbouncer', '/usr/sbin/pgbouncer'].find((name) => program(name) === undefined)

describe('behind PgBouncer', needs(program(pgbouncer ?? 'pgbouncer')), () => {
  let server: ManagedServer
  let direct: string

  beforeAll(async () => {
    server = await startManagedServer()
    direct = await server.addOwner('shop')
  })
  afterAll(() => server.stop())
  afterEach(() => {
    vi.unstubAllEnvs()
    vi.restoreAllMocks()
  })

  /** Resolves with its URL, once it has `idle` connections to the server. It knows one database. */
  async function startPooler(settings: readonly string[], idle = 1): Promise<string> {
    const port = await freePort()
    const ini = join(server.folder, `${port}.ini`)
    const users = join(server.folder, 'users.txt')
    writeFileSync(users, `"shop" "${password}"\n`)
    const lines = [
      `[databases]\nshop = host=127.0.0.1 port=${server.port}`,
      `[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = ${port}\nunix_socket_dir =`,
      `auth_type = scram-sha-256\nauth_file = ${users}`,
    ]
    writeFileSync(ini, `${[...lines, ...settings].join('\n')}\n`)
    const user = asUser(await chooseServerUser())
    const env = { PATH: process.env.PATH }
    const child = spawn(pgbouncer as string, [ini], { ...user, env, stdio: 'ignore' })
    const ended = once(child, 'exit')
    onTestFinished(async () => {
      child.kill('SIGKILL')
      await ended
    })
    const url = direct.replace(`localhost:${server.port}`, `127.0.0.1:${port}`)
    const hold = (left: number): Promise<void> =>
      briefly({ kind: 'url', url }, 'test', async (client) => {
        if (left === 1) return void (await client.query('SELECT 1'))
        await client.query('BEGIN')
        await hold(left - 1)
        await client.query('COMMIT')
      })
    await eventually(() => hold(idle))
    return url
  }

  const ignoring = 'ignore_startup_parameters = options'
  const sharing = /PgBouncer, in transaction or statement mode.*pool_mode = session/
  const doctor = (databaseUrl: string, engine: 'postgres' | 'replicas') =>
    checkSharedDatabase(
      { engines: { customers: engine, products: engine }, productGroups: [[]], databaseUrl },
      60_000,
    )

  it.each<[string[], number, RegExp]>([
    [['pool_mode = transaction'], 1, sharing],
    [['pool_mode = transaction', ignoring], 3, sharing],
    [['pool_mode = transaction', ignoring, 'default_pool_size = 1'], 1, sharing],
    [['pool_mode = transaction', ignoring, 'server_round_robin = 1'], 2, sharing],
    [['pool_mode = transaction', 'server_reset_query_always = 1'], 1, sharing],
    [['pool_mode = statement', ignoring], 1, sharing],
    [['pool_mode = session', 'server_reset_query ='], 1, /PgBouncer.*DISCARD ALL/],
  ])('%j with %i idle is refused by doctor and a replica', async (settings, idle, message) => {
    const databaseUrl = await startPooler(settings, idle)
    for (const engine of ['postgres', 'replicas'] as const) {
      const found = expect.stringMatching(message)
      expect(await doctor(databaseUrl, engine)).toMatchObject([{ level: 'error', found }])
    }
    const replica = startPostgres({ dataDir: '', runtimeName: 'test', databaseUrl })
    await expect(replica).rejects.toThrow(message)
  })

  it('up and start-server-group start nothing in transaction mode', async () => {
    vi.stubEnv('DATABASE_URL', await startPooler(['pool_mode = transaction', ignoring]))
    vi.stubEnv('CUSTOMERS_ENGINE', 'postgres')
    const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    const options = { json: false, readyFile: undefined, readyTimeoutMs: 60_000 }
    expect(await up(newCluster(temporaryFolder(), { basePort: firstPort }), options)).toBe(1)
    expect(written.mock.calls.join()).toMatch(sharing)
    written.mockClear()
    expect(await startServerGroup(joinedCluster(temporaryFolder()), 'customers')).toBe(1)
    expect(written.mock.calls.join()).toMatch(sharing)
  })

  it.each([[[]], [[ignoring]]])('session mode with %j keeps settings and locks', async (more) => {
    const databaseUrl = await startPooler(['pool_mode = session', ...more])
    expect(await doctor(databaseUrl, 'replicas')).toMatchObject([{ level: 'ok' }])
    for (let start = 0; start < 2; start += 1) {
      const replica = await startPostgres({ dataDir: '', runtimeName: 'test', databaseUrl })
      const client = await replica.connect('test', { synchronousCommit: 'off' })
      const { rows } = await client.query('SHOW synchronous_commit').finally(() => replica.stop())
      expect(rows).toEqual([{ synchronous_commit: 'off' }])
    }
  })

  it('a group works in session mode', async () => {
    const url = await startPooler(['pool_mode = session', 'default_pool_size = 40'])
    const three = await startThree('products', { PRODUCTS_ENGINE: 'postgres', DATABASE_URL: url })
    await three.write(3).finally(() => three.remove())
    expect([...three.fatal]).toEqual([])
    const count = 'SELECT count(*)::int AS items FROM products_state.items'
    expect(await server.run(count, 'shop')).toEqual([{ items: 3 }])
  })
})
