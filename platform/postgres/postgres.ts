/**
 * One replica's PostgreSQL, embedded or named by DATABASE_URL: starts it, makes sure that no other
 * process uses it, and opens connections.
 */
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client, Pool } from 'pg'
import type { Logger } from 'pino'
import {
  applicationName,
  clientConfig,
  newClient,
  newPool,
  type ConnectOptions,
  type Target,
} from './connections.ts'
import { type DiskWatch, explainFailure, watchDisk } from './disk-space.ts'
import { type EmbeddedServer, startEmbedded, stopEmbedded } from './embedded/embedded-server.ts'
import { postgresLogPath } from './embedded/postmaster.ts'
import { isCorruption } from './errors.ts'
import { requireSessions } from './external/pooler.ts'
import { type ReplicaLock, takeReplicaLock } from './replica-lock.ts'

export type { ConnectOptions } from './connections.ts'

export type PostgresOptions = {
  /** The replica's own directory, with the cluster in `postgres`. Not used with databaseUrl. */
  readonly dataDir: string
  /** Such as customers-0. Appears in the names of connections and of the socket's directory. */
  readonly runtimeName: string
  /** Use this database instead of an embedded server. Each replica needs its own one. */
  readonly databaseUrl?: string | undefined
  readonly logger?: Logger | undefined
  /** Of the embedded server, for all connections and pools together. */
  readonly maxConnections?: number
}

export type Postgres = {
  /** Opens a dedicated connection. When it breaks, its queries reject; it does not reconnect. */
  connect(name: string, options?: ConnectOptions): Promise<Client>
  /** Creates a pool for concurrent queries. stop() ends it. */
  pool(name: string, size: number, options?: ConnectOptions): Pool
  /** Ends all connections, and then the embedded server. */
  stop(): Promise<void>
  /** The embedded server was already running, because an earlier process was killed. */
  readonly adopted: boolean
  /** For psql -h. Undefined with databaseUrl, like the next two. */
  readonly socketDir: string | undefined
  readonly serverPid: number | undefined
  readonly clusterDir: string | undefined
  /** Resolves when this process has lost the database, or the replica lock. It must end then. */
  readonly lost: Promise<Error>
  /** Resolves when a statement on any of these connections has met a damaged table or index. */
  readonly damaged: Promise<Error>
  /** Returns a DiskFull if a full disk caused `error`, otherwise `error` itself. */
  explain(error: unknown): Promise<unknown>
}

const maxConnectionsDefault = 24

/**
 * Throws AlreadyRunning when another process uses this data directory or database, and DiskFull
 * when there is no room for it.
 */
export async function startPostgres(options: PostgresOptions): Promise<Postgres> {
  const dataDir = resolve(options.dataDir)
  const watch: DiskWatch =
    options.databaseUrl === undefined
      ? await watchDisk(join(dataDir, 'postgres'), postgresLogPath({ dataDir }))
      : { directory: undefined, log: undefined }
  try {
    return await open(options, watch)
  } catch (error) {
    throw await explainFailure(error, watch)
  }
}

async function open(options: PostgresOptions, watch: DiskWatch): Promise<Postgres> {
  const { databaseUrl, runtimeName, dataDir, logger } = options
  if (databaseUrl !== undefined) {
    const target = { kind: 'url', url: databaseUrl } as const
    await requireSessions(target, runtimeName)
    const what = `the database of ${runtimeName}`
    const lock = await takeReplicaLock({ target, runtimeName, what })
    return assemble(options, { target, lock, watch, server: undefined })
  }
  const maxConnections = options.maxConnections ?? maxConnectionsDefault
  const { server, lock } = await startEmbedded({ dataDir, runtimeName, maxConnections }, (server) =>
    takeReplicaLock({ target: targetOf(server), runtimeName, what: dataDir }),
  )
  const { adopted, postmaster } = server
  logger?.info(
    { adopted, serverPid: postmaster.pid },
    adopted ? 'using the PostgreSQL server of an earlier process' : 'PostgreSQL is running',
  )
  return assemble(options, { target: targetOf(server), lock, watch, server })
}

function targetOf({ postmaster }: EmbeddedServer): Target {
  return { kind: 'socket', socketDir: postmaster.socketDir }
}

/** How long stop() waits for a server that no longer answers. */
const closeTimeoutMs = 5_000

type Parts = {
  readonly target: Target
  readonly lock: ReplicaLock
  readonly watch: DiskWatch
  readonly server: EmbeddedServer | undefined
}

function assemble(options: PostgresOptions, { target, lock, watch, server }: Parts): Postgres {
  const { runtimeName, logger } = options
  const clients = new Set<Client>()
  const pools = new Set<Pool>()
  let isStopping = false
  let onDamaged: (error: Error) => void = () => undefined
  const damaged = new Promise<Error>((resolve) => {
    onDamaged = resolve
  })
  const watchForDamage = ({ connection }: Client): void => {
    connection.on('errorMessage', (error) => isCorruption(error) && onDamaged(error))
  }

  return {
    async connect(name, connectOptions) {
      const config = clientConfig(target, applicationName(runtimeName, name), connectOptions)
      const client = newClient(config)
      // The next query fails, too.
      client.on('error', (error) => {
        if (!isStopping) logger?.warn({ err: error, connection: name }, 'a connection was lost')
      })
      client.once('end', () => clients.delete(client))
      await client.connect()
      try {
        await lock.check(client)
      } catch (error) {
        await client.end()
        throw error
      }
      watchForDamage(client)
      clients.add(client)
      return client
    },
    pool(name, size, connectOptions) {
      const config = clientConfig(target, applicationName(runtimeName, name), connectOptions)
      const limits = { max: size, idleTimeoutMillis: 60_000 }
      const pool = newPool({ ...config, ...limits }, (client) => lock.check(client))
      pool.on('error', (error) => {
        if (!isStopping) logger?.warn({ err: error, pool: name }, 'a pooled connection was lost')
      })
      pool.on('connect', (client) => watchForDamage(client as unknown as Client))
      pools.add(pool)
      return pool
    },
    async stop() {
      if (isStopping) return
      isStopping = true
      const open = [...[...pools].filter((pool) => !pool.ended), ...clients]
      const ended = Promise.allSettled(open.map((one) => one.end()))
      await Promise.race([ended, sleep(closeTimeoutMs, undefined, { ref: false })])
      await lock.release(async () => {
        if (server !== undefined) await stopEmbedded(server)
      })
    },
    adopted: server?.adopted ?? false,
    socketDir: server?.postmaster.socketDir,
    serverPid: server?.postmaster.pid,
    clusterDir: server?.location.cluster,
    lost: lock.lost,
    damaged,
    explain: (error) => explainFailure(error, watch),
  }
}
