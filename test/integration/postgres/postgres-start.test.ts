import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { chmod, readdir, readFile, realpath, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  removePostgresData,
  stopOrphanIn,
  stopPostgresIn,
} from '../../../platform/postgres/embedded/embedded-server.ts'
import { inTurn } from '../../../platform/postgres/embedded/turns.ts'
import { commandLine, isAlive, isZombie } from '../../../platform/postgres/processes.ts'
import { AlreadyRunning } from '../../../platform/postgres/replica-lock.ts'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { until } from '../../../platform/until.ts'
import { hurried } from '../hurried.ts'
import { kill, Places, urlOf } from './postgres-fixture.ts'

/** Each test has its own, so that those which wait for a time-out can do so together. */
const it = test.extend('places', ({ task: _ }, { onCleanup }) => {
  const places = new Places()
  onCleanup(() => places.clean())
  return places
})

async function valueIn(postgres: Postgres, sql: string): Promise<unknown> {
  const pool = postgres.pool('test', 1)
  const { rows } = await pool.query(`SELECT (${sql}) AS value`)
  await pool.end()
  return rows[0].value
}

/**
 * The data of a killed server, its user, and a function that writes another process id into its
 * pid file.
 */
async function killedServer(places: Places) {
  const dataDir = await places.dataDir()
  const postgres = await places.start(dataDir)
  const cluster = postgres.clusterDir ?? ''
  const pidFile = join(cluster, 'postmaster.pid')
  const lines = (await readFile(pidFile, 'utf8')).split('\n')
  const { uid, gid } = await stat(cluster)
  process.kill(postgres.serverPid ?? 0, 'SIGKILL')
  await until(() => !isAlive(postgres.serverPid ?? 0))
  const leavesProcessId = (pid: number) => writeFile(pidFile, [pid, ...lines.slice(1)].join('\n'))
  const owner = process.getuid?.() === 0 ? { uid, gid } : {}
  return { dataDir, cluster, owner, leavesProcessId }
}

describe('a running server', () => {
  const places = new Places()
  let postgres: Postgres
  beforeAll(async () => {
    postgres = await places.start(await places.dataDir())
  })
  afterAll(() => places.clean())

  it('has the settings that the state machine relies on', async () => {
    const settings = `SELECT jsonb_object_agg(name, setting) FROM pg_settings WHERE name IN
      ('listen_addresses', 'fsync', 'synchronous_commit', 'full_page_writes', 'data_checksums',
       'server_encoding', 'wal_level', 'TimeZone')`
    expect(await valueIn(postgres, settings)).toEqual({
      listen_addresses: '',
      fsync: 'on',
      synchronous_commit: 'on',
      full_page_writes: 'on',
      data_checksums: 'on',
      server_encoding: 'UTF8',
      wal_level: 'minimal',
      TimeZone: 'UTC',
    })
    const locale = `SELECT concat(datlocprovider, datlocale) FROM pg_database
                    WHERE datname = current_database()`
    expect(await valueIn(postgres, locale)).toBe('bC.UTF-8')
    const asynchronous = await postgres.connect('async', { synchronousCommit: 'off' })
    const { rows } = await asynchronous.query('SHOW synchronous_commit')
    expect(rows).toEqual([{ synchronous_commit: 'off' }])
  })

  it('throws for numbers that JavaScript would round', async () => {
    await expect(valueIn(postgres, 'SELECT 9007199254740993::bigint')).rejects.toThrow('too large')
  })

  it('can end a connection that was taken from a pool, without ending this process', async () => {
    const taken = await postgres.pool('taken', 1).connect()
    const { pid } = (await taken.query('SELECT pg_backend_pid() AS pid')).rows[0]
    expect(() => taken.emit('error', new Error('as pg does it'))).not.toThrow()
    await valueIn(postgres, `SELECT pg_terminate_backend(${pid}, 60000)`)
    await expect(taken.query('SELECT 1')).rejects.toThrow()
    taken.release(true)
  })

  it('has its files in the data directory, although only its owner can enter that', async () => {
    const cluster = await realpath(postgres.clusterDir ?? '')
    expect(cluster).toMatch(/\/agora-test-\w+\/replica\/postgres$/)
    expect((await stat(join(cluster, '../..'))).mode & 0o777).toBe(0o700)
  })

  it('has its socket in a private directory', async () => {
    const { mode, uid } = await stat(postgres.socketDir ?? '')
    expect(mode & 0o777).toBe(0o700)
    const isRoot = process.getuid?.() === 0
    // PostgreSQL does not run as root; then it has a user of its own.
    expect(uid === 0).toBe(false)
    expect(uid === process.getuid?.()).toBe(!isRoot)
  })

  it(
    'goes on after the logout of its user, when systemd deletes the files in /dev/shm',
    needs(linux),
    async () => {
      const mapped = await readFile(`/proc/${postgres.serverPid}/maps`, 'utf8')
      // POSIX shared memory lies directly in that folder. This test's data may lie below it.
      expect(mapped).not.toMatch(/ \/dev\/shm\/[^/\n]+$/m)
    },
  )

  it('is used by DATABASE_URL but not stopped, with one replica per database', async () => {
    const admin = await postgres.connect('admin')
    await admin.query('CREATE DATABASE shared')
    const dataDir = await places.dataDir()
    const options = { dataDir, runtimeName: 'remote', databaseUrl: urlOf(postgres, 'shared') }
    const first = await startPostgres(options)
    expect(first.socketDir).toBeUndefined()
    await expect(hurried(() => startPostgres(options))).rejects.toThrow(AlreadyRunning)
    expect(await valueIn(first, 'SELECT current_database()')).toBe('shared')
    await first.stop()
    const again = await startPostgres(options)
    await again.stop()
    // Connections to other databases are still there.
    expect((await admin.query('SELECT 1 AS one')).rows).toEqual([{ one: 1 }])
  })
})

describe('a server of its own', () => {
  it('keeps its data over a restart, and does not run in between', async ({ places }) => {
    const dataDir = await places.dataDir()
    const first = await places.start(dataDir)
    const client = await first.connect('test')
    await client.query('CREATE TABLE kept AS SELECT 9007199254740991 AS n')
    await first.stop()
    expect(isAlive(first.serverPid ?? 0)).toBe(false)
    const second = await places.start(dataDir)
    expect(second.adopted).toBe(false)
    expect(await valueIn(second, 'SELECT n FROM kept')).toBe(9007199254740991)
  })

  it('has a short socket path when the data directory is deep', async ({ places }) => {
    const dataDir = await places.dataDir(join('d'.repeat(60), 'e'.repeat(60)), 0o755)
    const postgres = await places.start(dataDir)
    expect(Buffer.byteLength(join(postgres.socketDir ?? '', '.s.PGSQL.5432'))).toBeLessThan(104)
    expect((await stat(postgres.socketDir ?? '')).mode & 0o777).toBe(0o700)
    const cluster = await valueIn(postgres, `SELECT current_setting('data_directory')`)
    expect(cluster).toBe(join(dataDir, 'postgres'))
    await postgres.stop()
    await expect(stat(postgres.socketDir ?? '')).rejects.toThrow('ENOENT')
  })

  it('starts on a copy that has lost its owner and its mode, wherever the copy is', async ({
    places,
  }) => {
    const dataDir = await places.dataDir('replica', 0o755)
    const original = await places.start(dataDir)
    await valueIn(original, 'SELECT 1')
    const client = await original.connect('test')
    await client.query('CREATE TABLE kept AS SELECT 7 AS n')
    await original.stop()
    for (const mode of [0o755, 0o700]) {
      const copy = await places.dataDir('replica', mode)
      execFileSync('cp', ['-R', join(dataDir, 'postgres'), copy])
      await chmod(join(copy, 'postgres'), 0o755)
      await stopPostgresIn(copy)
      const postgres = await places.start(copy)
      expect(await valueIn(postgres, 'SELECT n FROM kept')).toBe(7)
      await postgres.stop()
      expect((await places.start(copy)).adopted).toBe(false)
      expect(postgres.clusterDir).toBe(join(copy, 'postgres'))
    }
  })

  it('is left alone while another process starts it', async ({ places }) => {
    const dataDir = await places.dataDir()
    await inTurn(dataDir, async () => {
      const before = await readdir(dataDir)
      await expect(hurried(() => places.start(dataDir))).rejects.toThrow(`(process ${process.pid})`)
      expect(await readdir(dataDir)).toEqual(before)
    })
  })

  it('can start beside three others', async ({ places }) => {
    const dataDirs = await Promise.all(Array.from({ length: 4 }, () => places.dataDir()))
    const all = await Promise.all(dataDirs.map((dataDir) => places.start(dataDir)))
    expect(new Set(all.map((postgres) => postgres.serverPid)).size).toBe(4)
    expect(await Promise.all(all.map((postgres) => valueIn(postgres, 'SELECT 1')))).toEqual(
      Array(4).fill(1),
    )
  })
})

describe.concurrent('a server that outlives its process', () => {
  it('is used by the next process, and stopped at the end', async ({ places }) => {
    const dataDir = await places.dataDir()
    const { child, serverPid } = await places.holdRunning(dataDir)
    await kill(child)
    const postgres = await places.start(dataDir)
    expect(postgres.adopted).toBe(true)
    expect(postgres.serverPid).toBe(serverPid)
    expect(await valueIn(postgres, 'SELECT 1')).toBe(1)
    await postgres.stop()
    expect(isAlive(serverPid)).toBe(false)
  })

  it('has no running statements when start returns', async ({ places }) => {
    const dataDir = await places.dataDir()
    const { child } = await places.holdRunning(dataDir, 'busy')
    await kill(child)
    const postgres = await places.start(dataDir)
    expect(postgres.adopted).toBe(true)
    const others = `SELECT count(*) FROM pg_stat_activity
      WHERE application_name LIKE 'agora/%' AND application_name NOT LIKE '%lock%'
        AND pid <> pg_backend_pid()`
    expect(await valueIn(postgres, others)).toBe(0)
    expect(await valueIn(postgres, 'SELECT count(*) FROM late')).toBe(0)
  })

  it('is restarted when settings have changed', async ({ places }) => {
    const dataDir = await places.dataDir()
    const { child, serverPid } = await places.holdRunning(dataDir)
    await kill(child)
    const postgres = await places.start(dataDir, { maxConnections: 30 })
    expect(postgres.adopted).toBe(false)
    expect(isAlive(serverPid)).toBe(false)
    expect(await valueIn(postgres, `SELECT current_setting('max_connections')`)).toBe('30')
  })

  it('is restarted when it does not answer', async ({ places }) => {
    const dataDir = await places.dataDir()
    const { child, serverPid } = await places.holdRunning(dataDir)
    await kill(child)
    process.kill(serverPid, 'SIGSTOP')
    const postgres = await places.start(dataDir)
    expect(postgres.adopted).toBe(false)
    expect(isAlive(serverPid)).toBe(false)
  })

  it('can be stopped by another process', async ({ places }) => {
    const dataDir = await places.dataDir()
    expect(await stopPostgresIn(dataDir)).toBe(false)
    const { child, serverPid } = await places.holdRunning(dataDir)
    await kill(child)
    expect(await stopPostgresIn(dataDir)).toBe(true)
    expect(isAlive(serverPid)).toBe(false)
    expect(await stopPostgresIn(dataDir)).toBe(false)
  })

  it('is an orphan only once its process has died', async ({ places }) => {
    const dataDir = await places.dataDir()
    const { child, serverPid } = await places.holdRunning(dataDir)
    await expect(stopOrphanIn(dataDir)).rejects.toThrow(AlreadyRunning)
    expect(isAlive(serverPid)).toBe(true)
    await kill(child)
    await stopOrphanIn(dataDir)
    expect(isAlive(serverPid)).toBe(false)
  })
})

describe.concurrent('a crash of the server', () => {
  it('is noticed, and the next start recovers', async ({ places }) => {
    const dataDir = await places.dataDir()
    const postgres = await places.start(dataDir)
    const client = await postgres.connect('test')
    await client.query('CREATE TABLE kept AS SELECT 1 AS n')
    process.kill(postgres.serverPid ?? 0, 'SIGKILL')
    expect((await postgres.lost).message).not.toBe('')
    // Its connections end one after the other.
    const fails = async () => {
      const result = await client.query('SELECT 1').catch(() => undefined)
      return result === undefined
    }
    await until(fails)
    const next = await places.start(dataDir)
    expect(next.adopted).toBe(false)
    // A late stop does not hit the next server.
    await postgres.stop()
    expect(await valueIn(next, 'SELECT n FROM kept')).toBe(1)
  })

  it('may leave a process id that another process has now', async ({ places }) => {
    const { dataDir, owner, leavesProcessId } = await killedServer(places)
    // With the server's user, so that PostgreSQL would believe that its server still runs.
    const stranger = spawn('sleep', ['600'], owner)
    try {
      await leavesProcessId(stranger.pid ?? 0)
      const next = await places.start(dataDir)
      expect(next.adopted).toBe(false)
      expect(isAlive(stranger.pid ?? 0)).toBe(true)
      expect(await valueIn(next, 'SELECT 1')).toBe(1)
    } finally {
      await kill(stranger)
    }
  })

  it('may leave lock files without content', async ({ places }) => {
    const { dataDir, cluster } = await killedServer(places)
    await writeFile(join(cluster, 'postmaster.pid'), '')
    await writeFile(join(cluster, '.s.PGSQL.5432.lock'), Buffer.alloc(64))
    expect(await valueIn(await places.start(dataDir), 'SELECT 1')).toBe(1)
  })

  it('may leave a zombie', async ({ places }) => {
    const { dataDir, owner, leavesProcessId } = await killedServer(places)
    // The shell is replaced by a program that never collects the ended child.
    const parent = spawn('sh', ['-c', 'sleep 600 & echo $!; exec sleep 600'], owner)
    try {
      const said = await new Promise<string>((resolve) =>
        parent.stdout.once('data', (text) => resolve(String(text))),
      )
      const dead = Number(said.trim())
      await until(async () => (await commandLine(parent.pid ?? 0)) === 'sleep 600')
      process.kill(dead, 'SIGKILL')
      await until(() => isZombie(dead))
      await leavesProcessId(dead)
      const next = await places.start(dataDir)
      expect(next.adopted).toBe(false)
      expect(await valueIn(next, 'SELECT 1')).toBe(1)
    } finally {
      await kill(parent)
    }
  })
})

describe.concurrent('one replica, one process', () => {
  it('refuses a second process and names the first, which goes on', async ({ places }) => {
    const dataDir = await places.dataDir()
    const { child, serverPid } = await places.holdRunning(dataDir)
    const second = startPostgres({ dataDir, runtimeName: 'held' })
    await expect(second).rejects.toThrow(AlreadyRunning)
    await expect(second).rejects.toThrow(dataDir)
    await expect(second).rejects.toThrow(`lock of ${child.pid}`)
    expect(isAlive(serverPid)).toBe(true)
    // Other settings do not restart a server in use.
    const third = startPostgres({ dataDir, runtimeName: 'held', maxConnections: 30 })
    await expect(third).rejects.toThrow(`(process ${child.pid})`)
    expect(isAlive(serverPid)).toBe(true)
  })

  it('does not touch a server that runs in another container', async ({ places }) => {
    const dataDir = await places.dataDir()
    const first = await places.start(dataDir)
    const pidFile = join(first.clusterDir ?? '', 'postmaster.pid')
    const text = await readFile(pidFile, 'utf8')
    // There, the server has another process id.
    const { pid: unused } = spawnSync('true')
    await writeFile(pidFile, text.replace(/^\d+/, String(unused)))
    const hidden = 'a process in another container'
    await Promise.all([
      expect(startPostgres({ dataDir, runtimeName: 'held' })).rejects.toThrow(hidden),
      expect(stopPostgresIn(dataDir)).rejects.toThrow(AlreadyRunning),
      expect(removePostgresData(dataDir)).rejects.toThrow(hidden),
    ])
    await writeFile(pidFile, text)
    expect(await valueIn(first, 'SELECT 1')).toBe(1)
  })

  it('lets only one of two processes start if both try at the same time', async ({ places }) => {
    const dataDir = await places.dataDir()
    const both = await Promise.all([places.hold(dataDir), places.hold(dataDir)])
    const said = both.map(({ held }) => (held.kind === 'failed' ? held.message : held.kind))
    expect(said.sort()).toEqual([
      expect.stringContaining('already running this replica'),
      'running',
    ])
  })

  it('refuses all connections after it has lost its lock, and leaves the server to the next', async ({
    places,
  }) => {
    const dataDir = await places.dataDir()
    const postgres = await places.start(dataDir)
    const client = await postgres.connect('test')
    await client.query(`SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory'`)
    await postgres.lost
    await expect(postgres.connect('late')).rejects.toThrow(AlreadyRunning)
    await expect(postgres.pool('late', 1).query('SELECT 1')).rejects.toThrow(AlreadyRunning)
    const { serverPid } = await places.holdRunning(dataDir)
    await postgres.stop()
    expect(serverPid).toBe(postgres.serverPid)
    expect(isAlive(serverPid)).toBe(true)
  })
})
