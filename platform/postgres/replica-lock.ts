/**
 * Makes sure that only one process runs this replica. The process holds an advisory lock in the
 * database, on a connection that stays open as long as the process lives. When it gets the lock, it
 * first ends all connections of earlier processes.
 *
 * After it has opened another connection, it checks that it still holds the lock. This closes a
 * gap: a later process takes the lock, and then ends all connections that it can see. A connection
 * that it cannot see yet will find that the lock is gone.
 */
import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client, ClientBase } from 'pg'
import { messageOf } from '../../common/errors.ts'
import {
  applicationName,
  applicationPrefix,
  clientConfig,
  newClient,
  type Target,
} from './connections.ts'
import { codeOf, UnusableDatabase } from './errors.ts'
import { waitFor } from './processes.ts'

/** Any number that nobody else uses. These are the letters of "Agora". */
const lockKey = 0x41_67_6f_72_61

/** Groups that have their schemas in one database need a lock each. */
export function lockKeyOf(schemaPrefix: string | undefined): number {
  if (schemaPrefix === undefined) return lockKey
  return createHash('sha256').update(schemaPrefix).digest().readUIntBE(0, 6)
}

export class AlreadyRunning extends Error {
  override readonly name = 'AlreadyRunning'
}

/** `what`: the data directory or the database. */
export function alreadyRunning(what: string, holder: string): AlreadyRunning {
  return new AlreadyRunning(
    `Another process is already running this replica: ${what} is in use (${holder}). ` +
      'Stop that process first, or give this one its own data directory.',
  )
}

export type ReplicaLock = {
  /** Resolves with the reason if the lock is lost: this process is no longer the replica. */
  readonly lost: Promise<Error>
  /** Rejects unless this process still holds the lock, some time after `client` was opened. */
  check(client: ClientBase): Promise<void>
  /** Releases the lock after `last` has run. No other process can take it before. */
  release(last: () => Promise<void>): Promise<void>
}

export type ReplicaLockOptions = {
  readonly target: Target
  readonly runtimeName: string
  /** The data directory or the database, for messages. */
  readonly what: string
}

/** A killed process loses its lock at once on a Unix socket, and after the keepalives over TCP. */
const lockWaitMs = { socket: 3_000, url: 15_000 } as const
const fenceTimeoutMs = 15_000
const closeTimeoutMs = 5_000

/** Throws AlreadyRunning when another process holds the lock. */
export async function takeReplicaLock(options: ReplicaLockOptions): Promise<ReplicaLock> {
  try {
    return await tryToLock(options)
  } catch (error) {
    if (!(error instanceof ConnectionEnded)) throw error
    // Another process started at the same moment, was faster, and ended this connection. The
    // second attempt finds the lock held, or free again.
    return await tryToLock(options)
  }
}

/** SQLSTATE admin_shutdown: another process has ended the connection. */
const adminShutdown = '57P01'
const insufficientPrivilege = '42501'

class ConnectionEnded extends Error {
  override readonly name = 'ConnectionEnded'
}

async function tryToLock({ target, runtimeName, what }: ReplicaLockOptions): Promise<ReplicaLock> {
  const name = applicationName(runtimeName, `lock of ${process.pid}`)
  const client = newClient(clientConfig(target, name))
  let reportLost: (reason: Error) => void = () => {}
  const lost = new Promise<Error>((resolve) => {
    reportLost = resolve
  })
  let isReleasing = false
  let isEnded = false
  const onEnd = (reason: Error): void => {
    isEnded = true
    if (!isReleasing) reportLost(reason)
  }
  client.on('error', onEnd)
  client.on('end', () => onEnd(new Error('the connection that holds the replica lock was closed')))
  await client.connect()
  try {
    await requireUsable(client)
    await lock(client, target, what)
    await endOtherConnections(client)
    const { rows } = await client.query('SELECT pg_backend_pid() AS pid')
    return {
      lost,
      check: (other) => requireHeld(other, rows[0].pid, what),
      release: async (last) => {
        isReleasing = true
        await last()
        // `last` may have stopped the server, or the server may not answer any more.
        const ended = client.end().catch(() => {})
        await Promise.race([ended, sleep(closeTimeoutMs, undefined, { ref: false })])
      },
    }
  } catch (cause) {
    isReleasing = true
    if (isEnded || codeOf(cause) === adminShutdown) {
      throw new ConnectionEnded(messageOf(cause), { cause })
    }
    await client.end().catch(() => {})
    throw cause
  }
}

/** Checks a server that DATABASE_URL names. */
export async function requireUsable(client: Client): Promise<void> {
  const { rows } = await client.query(
    `SELECT current_setting('server_version_num')::int AS version,
            current_setting('server_encoding') AS encoding, pg_is_in_recovery() AS standby`,
  )
  const { version, encoding, standby } = rows[0]
  if (version >= 140_000 && encoding === 'UTF8' && standby === false) return
  throw new UnusableDatabase(
    'DATABASE_URL must name a writable database of PostgreSQL 14 or later with the encoding UTF8. ' +
      `This one is ${version}, ${encoding}${standby ? ', a standby' : ''}.`,
  )
}

async function lock(client: Client, target: Target, what: string): Promise<void> {
  const isTaken = await waitFor(() => tryLock(client, lockKey), {
    timeoutMs: lockWaitMs[target.kind],
    pollMs: 50,
  })
  if (!isTaken) throw alreadyRunning(what, await holderOfLock(client, lockKey))
}

/** `shared`: processes that use the database together (shared-postgres.ts) hold it together. */
export async function tryLock(client: ClientBase, key: number, mode?: 'shared'): Promise<boolean> {
  const take = mode === 'shared' ? 'pg_try_advisory_lock_shared' : 'pg_try_advisory_lock'
  const { rows } = await client.query(`SELECT ${take}(${key}) AS taken`)
  return rows[0].taken === true
}

export async function unlock(client: ClientBase, key: number, mode?: 'shared'): Promise<void> {
  const release = mode === 'shared' ? 'pg_advisory_unlock_shared' : 'pg_advisory_unlock'
  await client.query(`SELECT ${release}(${key})`)
}

export async function holderOfLock(client: ClientBase, key: number): Promise<string> {
  const { rows } = await client.query(
    `SELECT application_name FROM pg_stat_activity WHERE pid IN (${lockHolders(key)})`,
  )
  return rows[0]?.application_name ?? 'an unknown process'
}

/** pg_locks shows the two halves of a bigint key as classid and objid. */
const lockHolders = (key: number): string => `
  SELECT pid FROM pg_locks
  WHERE locktype = 'advisory' AND granted AND objsubid = 1
    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
    AND classid = ${Math.floor(key / 2 ** 32)} AND objid = ${key % 2 ** 32}`

async function requireHeld(client: ClientBase, holderPid: number, what: string): Promise<void> {
  const { rows } = await client.query(
    `SELECT EXISTS (SELECT FROM (${lockHolders(lockKey)}) AS held WHERE pid = ${holderPid}) AS held`,
  )
  if (rows[0].held === true) return
  throw new AlreadyRunning(`This process no longer holds the replica lock on ${what}`)
}

/** A statement of an earlier process may still be running. It must end before the log is read. */
async function endOtherConnections(client: Client): Promise<void> {
  const others = `
    FROM pg_stat_activity
    WHERE datname = current_database() AND pid <> pg_backend_pid()
      AND backend_type = 'client backend' AND starts_with(application_name, $1)`
  const areGone = await waitFor(
    async () => {
      await client
        .query(`SELECT pg_terminate_backend(pid) ${others}`, [applicationPrefix])
        .catch((error: unknown) => {
          // Without that permission it waits: the server ends the connections of a dead process.
          if (codeOf(error) !== insufficientPrivilege) throw error
        })
      const { rows } = await client.query(`SELECT count(*) AS left ${others}`, [applicationPrefix])
      return rows[0].left === 0
    },
    { timeoutMs: fenceTimeoutMs },
  )
  if (!areGone) throw new Error("an earlier process's connections to the database do not end")
}
