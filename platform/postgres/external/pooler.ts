/**
 * Refuses a connection pooler that does not give each connection a session of its own. Locks,
 * prepared statements and settings belong to a session.
 *
 * Poolers do not identify themselves, and harmless proxies hide the server's process ids, too. So
 * this watches which server process answers. It changes nothing in a session that others share.
 */
import type { Client } from 'pg'
import { messageOf } from '../../../common/errors.ts'
import { briefly } from '../connections.ts'
import { UnusableDatabase } from '../errors.ts'
import type { UrlTarget } from './client.ts'

/** A pooler that chooses at random must be lucky in each of them. */
const rounds = 4
const timeoutMs = 10_000

/** Throws UnusableDatabase. */
export async function requireSessions(target: UrlTarget, runtimeName: string): Promise<void> {
  const withClient = (use: (client: Client) => Promise<void>): Promise<void> =>
    briefly(target, runtimeName, use, timeoutMs)
  await withClient(async (first) => {
    await withClient(async (second) => {
      if (await shareSessions(first, second)) throw new UnusableDatabase(sharing)
      await second.query(`SET agora.used = 'yes'`)
    })
    // A pool usually hands out the session that it got back last.
    await withClient(async (third) => {
      const { rows } = await third.query(`SELECT current_setting('agora.used', true) AS used`)
      if (rows[0].used === 'yes') throw new UnusableDatabase(keeping)
    })
  }).catch((cause: unknown) => {
    throw messageOf(cause) === 'Query read timeout' ? new Error(full, { cause }) : cause
  })
}

/**
 * A pool that hands out the session it got back last gives the same one to both clients, even if it
 * is idle. One that takes turns gives different ones to a client that asks twice.
 */
async function shareSessions(first: Client, second: Client): Promise<boolean> {
  const pids = new Map<Client, number>()
  for (let round = 0; round < rounds; round += 1) {
    for (const client of [first, first, second, second]) {
      const { pid } = (await client.query('SELECT pg_backend_pid() AS pid')).rows[0]
      if ((pids.get(client) ?? pid) !== pid) return true
      pids.set(client, pid)
    }
    if (pids.get(first) === pids.get(second)) return true
  }
  return false
}

const sharing =
  'DATABASE_URL leads to a connection pooler, such as PgBouncer, in transaction or statement ' +
  'mode. Agora keeps locks and settings in its sessions. Set pool_mode = session, or name ' +
  'PostgreSQL itself (Neon: the host without -pooler; Supabase: port 5432)'

const keeping =
  'DATABASE_URL leads to a connection pooler, such as PgBouncer, that does not reset sessions, ' +
  'so the locks of a stopped process would stay. Set server_reset_query = DISCARD ALL'

const full =
  'The server accepts connections, but answers no query. If it is a connection pooler, such as ' +
  'PgBouncer, raise default_pool_size'
