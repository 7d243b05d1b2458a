/**
 * The connections to a database that several processes use together, on whichever of its hosts is
 * the primary. When one of them is lost, all are: open new ones then.
 *
 * A primary becomes a standby only by a restart, which ends its connections. So a connection that
 * was opened at the primary either still leads to it, or is broken.
 */
import { Socket } from 'node:net'
import type { Client, ClientBase, Pool, PoolConfig } from 'pg'
import {
  applicationName,
  clientConfig,
  newClient,
  newPool,
  type ConnectOptions,
} from './connections.ts'
import { requireSessions } from './external/pooler.ts'
import { findPrimary, findSuccessor, type Primary, type Search } from './primary.ts'
import { waitFor } from './processes.ts'
import {
  AlreadyRunning,
  holderOfLock,
  lockKeyOf,
  requireUsable,
  tryLock,
  unlock,
} from './replica-lock.ts'

export type SharedPostgresOptions = Search & {
  readonly signal: AbortSignal
  /**
   * Makes sure that this process can use the tables. It may change them only if it `isAlone`.
   * Resolves with false if it must, and is not.
   */
  readonly prepare: (client: Client, isAlone: boolean) => Promise<boolean>
  readonly reads: { readonly size: number } & Required<Pick<ConnectOptions, 'settings'>>
}

export type SharedPostgres = {
  readonly primary: Primary
  /**
   * Pipelined. It holds the lock that keeps others from changing the tables. So whatever it writes
   * fits them.
   */
  readonly writer: Client
  readonly reads: Pool
  /** Why the connections are lost. Undefined: they are not. */
  problem(): Error | undefined
  readonly lost: Promise<void>
  /** Finds out whether the primary answers. If it does not, the connections are lost. */
  probe(): Promise<void>
  /** Finds out whether another host has become the primary. If so, the connections are lost. */
  lookForSuccessor(): Promise<void>
  /** Closes all connections at once. Their queries reject. */
  close(reason: Error): void
}

/** Much longer than a busy server needs. After a power cut, nothing else tells. */
const silentMaxMs = 5_000

/** Throws AlreadyRunning if somebody needs the database alone. */
export async function openSharedPostgres(options: SharedPostgresOptions): Promise<SharedPostgres> {
  const { runtimeName, signal } = options
  const primary = await findPrimary(options, signal)
  await requireSessions(primary.target, runtimeName)
  const sockets = new Set<Socket>()
  let problem: Error | undefined
  let reportLost = (): void => {}
  const lost = new Promise<void>((resolve) => {
    reportLost = resolve
  })
  const close = (reason: Error): void => {
    problem ??= reason
    for (const socket of sockets) socket.destroy()
    reportLost()
  }
  const configOf = (name: string, more: ConnectOptions) => ({
    ...clientConfig(primary.target, applicationName(runtimeName, name), more),
    stream: () => {
      const socket = new Socket()
      sockets.add(socket)
      return socket.once('close', () => sockets.delete(socket))
    },
  })
  // If a connection of a pool breaks, its query rejects, and the pool opens another one.
  const onConnect = async (client: ClientBase): Promise<void> => {
    if (problem !== undefined) throw problem
    await requirePrimary(client)
  }
  const poolOf = (config: PoolConfig): Pool => newPool(config, onConnect).on('error', () => {})
  const probes = poolOf({ ...configOf('probe', {}), max: 1, query_timeout: silentMaxMs })
  const probe = async (): Promise<void> => {
    try {
      await probes.query('SELECT 1')
    } catch (cause) {
      close(new Error(`${primary.host} does not answer`, { cause }))
      throw cause
    }
  }

  const writer = newClient(configOf('apply', { pipeline: true, settings: writerSettings }))
  writer.on('error', close)
  writer.on('end', () => close(new Error('the connection was closed')))
  const probing = setInterval(() => void probe().catch(() => {}), probeEveryMs)
  try {
    await writer.connect()
    await requireUsable(writer)
    await enter(writer, options.prepare, lockKeyOf(primary.target.schemaPrefix))
  } catch (error) {
    close(new Error('the database cannot be used', { cause: error }))
    throw error
  } finally {
    clearInterval(probing)
  }
  writer.on('notice', ({ code, message }) => {
    if (code === warning) close(new Error(message))
  })
  const { size, settings } = options.reads
  return {
    primary,
    writer,
    reads: poolOf({ ...configOf('reads', { settings }), max: size }),
    problem: () => problem,
    lost,
    probe,
    lookForSuccessor: async () => {
      const successor = await findSuccessor(primary, options)
      if (successor !== undefined) close(new Error(`${successor.host} is a primary now`))
    },
    close,
  }
}

const probeEveryMs = 1_000

/** Whatever the server's own settings are. */
const writerSettings = {
  // Each batch waits for the lock of the one before it, and must then see its rows.
  default_transaction_isolation: 'read committed',
  // A server that cancels a COMMIT stops waiting for its standbys, and commits all the same.
  statement_timeout: '0',
  lock_timeout: '0',
  idle_session_timeout: '0',
  // A process that hangs in a transaction must not hold up the others.
  idle_in_transaction_session_timeout: '5s',
}

/** SQLSTATE warning: somebody has cancelled a COMMIT all the same. */
const warning = '01000'

/** A pool may open a connection when the host has just become a standby. */
async function requirePrimary(client: ClientBase): Promise<void> {
  const { rows } = await client.query('SELECT pg_is_in_recovery() AS standby')
  if (rows[0].standby === true) throw new Error('this host has become a standby')
}

/** The first process may need long to prepare the tables. */
const enterTimeoutMs = 60_000

/** Takes the replica lock together with other processes. The first of them prepares the tables. */
async function enter(
  client: Client,
  prepare: SharedPostgresOptions['prepare'],
  key: number,
): Promise<void> {
  const tryToEnter = async (): Promise<boolean> => {
    if (await tryLock(client, key)) {
      await prepare(client, true)
      await tryLock(client, key, 'shared')
      await unlock(client, key)
      return true
    }
    if (!(await tryLock(client, key, 'shared'))) return false
    if (await prepare(client, false)) return true
    await unlock(client, key, 'shared')
    return false
  }
  if (await waitFor(tryToEnter, { timeoutMs: enterTimeoutMs, pollMs: 50 })) return
  throw new AlreadyRunning(
    `The database is in use by ${await holderOfLock(client, key)}, which is a replica that needs it ` +
      'alone, or a process of another version. Stop all processes that use it first.',
  )
}
