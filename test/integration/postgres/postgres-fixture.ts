/** Temporary data directories with PostgreSQL servers, and processes that run one. */
import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { chmod, mkdir, mkdtemp, realpath, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import pg from 'pg'
import type { Client } from 'pg'
import { afterAll, beforeAll } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { clientConfig } from '../../../platform/postgres/connections.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'

export type Held =
  | {
      readonly kind: 'running'
      readonly adopted: boolean
      readonly serverPid: number
      readonly socketDir: string
    }
  | { readonly kind: 'failed'; readonly name: string; readonly message: string }

const holderPath = assetPath('dist/test/integration/postgres/postgres-holder.js')

/** Remembers everything that a test starts, so that clean() can end it. */
export class Places {
  readonly #directories: { root: string; dataDir: string }[] = []
  readonly #children: ChildProcess[] = []
  readonly #started: Postgres[] = []

  /** Makes a data directory: `inside` a temporary directory of this `mode`. */
  async dataDir(inside = 'replica', mode = 0o700): Promise<string> {
    const root = await mkdtemp(join(await realpath(tmpdir()), 'agora-test-'))
    await chmod(root, mode)
    const dataDir = join(root, inside)
    await mkdir(dataDir, { recursive: true })
    this.#directories.push({ root, dataDir })
    return dataDir
  }

  async start(dataDir: string, options: { maxConnections?: number } = {}): Promise<Postgres> {
    const postgres = await startPostgres({ dataDir, runtimeName: 'held', ...options })
    this.#started.push(postgres)
    return postgres
  }

  /** A server that no test kills, so it need not wait for its disk. */
  async scratch(options: { maxConnections?: number } = {}): Promise<Postgres> {
    const postgres = await this.start(await this.dataDir(), options)
    const admin = await postgres.connect('admin')
    await admin.query('ALTER SYSTEM SET fsync = off')
    await admin.query('SELECT pg_reload_conf()')
    await admin.end()
    return postgres
  }

  /** Starts postgres-holder.ts as a process. Resolves with its first line. */
  async hold(
    dataDir: string,
    mode: 'idle' | 'busy' = 'idle',
  ): Promise<{ child: ChildProcess; held: Held }> {
    const stdio = ['ignore', 'pipe', 'inherit'] as const
    const child = spawn(process.execPath, [holderPath, dataDir, mode], { stdio: [...stdio] })
    this.#children.push(child)
    for await (const line of createInterface({ input: child.stdout as NodeJS.ReadableStream })) {
      return { child, held: JSON.parse(line) as Held }
    }
    throw new Error('postgres-holder.js has printed nothing. Run npm run build.')
  }

  /** Like hold(), but throws unless the server runs. */
  async holdRunning(
    dataDir: string,
    mode: 'idle' | 'busy' = 'idle',
  ): Promise<{ child: ChildProcess; serverPid: number }> {
    const { child, held } = await this.hold(dataDir, mode)
    if (held.kind === 'failed') throw new Error(held.message)
    return { child, serverPid: held.serverPid }
  }

  async clean(): Promise<void> {
    await Promise.all(this.#children.splice(0).map(kill))
    await Promise.all(this.#started.splice(0).map((postgres) => postgres.stop()))
    for (const { root, dataDir } of this.#directories.splice(0)) {
      await removePostgresData(dataDir)
      await rm(root, { recursive: true, force: true })
    }
  }
}

/** Starts one scratch server for the tests of a file or `describe`. The result gives it to them. */
export function scratchPostgres(): () => Postgres {
  const places = new Places()
  let postgres: Postgres
  beforeAll(async () => {
    postgres = await places.scratch()
  })
  afterAll(() => places.clean())
  return () => postgres
}

/** kill -9; resolves when the process is gone. */
export async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const gone = new Promise((resolve) => child.once('exit', resolve))
  child.kill('SIGKILL')
  await gone
}

let databases = 0

/** A pipelined connection to a new, empty database. The caller ends it. */
export async function freshDatabase(postgres: Postgres): Promise<Client> {
  const admin = await postgres.connect('admin')
  databases += 1
  const name = `fresh_${process.pid}_${databases}`
  await admin.query(`CREATE DATABASE ${name}`)
  await admin.end()
  return connectTo(postgres, name)
}

/**
 * Like freshDatabase(), but much quicker: takes the database of this name away from whoever has
 * used it before, and drops the tables of the replica in it.
 */
export async function emptiedDatabase(postgres: Postgres, name: string): Promise<Client> {
  const admin = await postgres.connect('admin')
  const found = await admin.query('SELECT FROM pg_database WHERE datname = $1', [name])
  if (found.rowCount === 0) await admin.query(`CREATE DATABASE ${name}`)
  const endOthers = 'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = $1'
  await admin.query(endOthers, [name])
  await admin.end()
  const client = await connectTo(postgres, name)
  await client.query('DROP SCHEMA IF EXISTS state, replica CASCADE')
  return client
}

/** As DATABASE_URL names it. */
export function urlOf({ socketDir = '' }: Postgres, database: string): string {
  return `postgresql://agora@socket/${database}?host=${encodeURIComponent(socketDir)}`
}

export async function connectTo(postgres: Postgres, database: string): Promise<Client> {
  const socketDir = postgres.socketDir ?? ''
  const config = clientConfig({ kind: 'socket', socketDir }, 'test', { pipeline: true })
  const client = new pg.Client({ ...config, database })
  client.on('error', () => {}) // Tests stop servers; then the next query fails.
  await client.connect()
  return client
}
