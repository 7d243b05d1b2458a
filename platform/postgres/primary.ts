/** Finds the primary among the hosts of a PostgreSQL that replicates itself. */
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { messageOf } from '../../common/errors.ts'
import { unlessAborted } from '../abort.ts'
import { applicationName, clientConfig } from './connections.ts'
import { hostOf, hostUrls, withDatabase } from './url.ts'

export type Primary = {
  readonly url: string
  /** Such as db2:5432. */
  readonly host: string
  /** Each new primary begins a new timeline, with a higher number. */
  readonly timeline: number
}

export type Search = {
  /** With all hosts. */
  readonly url: string
  /** Such as customers-0, for the names of connections. */
  readonly runtimeName: string
  /**
   * The primary that this process has used last. A host with an older timeline, or without the
   * database, lacks what was written there.
   */
  readonly former?: Primary | undefined
}

const askEveryMs = 100
const askTimeoutMs = 3_000

/**
 * Asks all hosts at the same time, again and again, until one of them accepts writes. When `signal`
 * aborts, rejects with what each host has answered.
 */
export async function findPrimary(search: Search, signal: AbortSignal): Promise<Primary> {
  const answers = new Map<string, string>()
  const found = new AbortController()
  const end = AbortSignal.any([signal, found.signal])
  const askUntilPrimary = async (url: string): Promise<Primary> => {
    for (;;) {
      end.throwIfAborted()
      try {
        return await unlessAborted(ask(url, search), end)
      } catch (error) {
        if (!end.aborted) answers.set(hostOf(url), reasonOf(error))
      }
      await sleep(askEveryMs, undefined, { signal: end })
    }
  }
  try {
    const first = await Promise.any(hostUrls(search.url).map(askUntilPrimary))
    return (await findSuccessor(first, search, successorTimeoutMs)) ?? first
  } catch (cause) {
    const all = [...answers].map(([host, answer]) => `${host}: ${answer}`).join('; ')
    throw new Error(`No host of DATABASE_URL accepts writes (${all || 'no answer'})`, { cause })
  } finally {
    found.abort()
  }
}

/** Short, because writes wait meanwhile, and after a failover one host is usually dead. */
const successorTimeoutMs = 300

/**
 * The primary that has replaced this one. This one may not know it: its standbys have left it, but
 * nobody has stopped it.
 */
export async function findSuccessor(
  former: Primary,
  search: Search,
  timeoutMs = askTimeoutMs,
): Promise<Primary | undefined> {
  const { url, timeline } = former
  const others = hostUrls(search.url).filter((other) => other !== url)
  const answers = await Promise.all(
    others.map((other) =>
      Promise.race([
        ask(other, { ...search, former }).catch(() => undefined),
        sleep(timeoutMs, undefined, { ref: false }),
      ]),
    ),
  )
  return answers.find((answer) => answer !== undefined && answer.timeline > timeline)
}

/** A file of the write-ahead log has the timeline in the first 8 digits of its name. */
const timelineSql = `
  SELECT CASE WHEN NOT pg_is_in_recovery()
    THEN substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) END AS timeline`

/** Rejects unless the host is a primary. At the first search, creates a missing database. */
async function ask(url: string, { runtimeName, former }: Search): Promise<Primary> {
  const timeline = async (): Promise<string | null> =>
    (await queryOnce(url, runtimeName, timelineSql)).rows[0].timeline
  const found = await timeline().catch(async (error: unknown) => {
    if (former !== undefined || !isCode(error, missingDatabase)) throw error
    await createDatabase(url, runtimeName)
    return timeline()
  })
  if (found === null) throw new Error('it is a standby')
  const primary = { url, host: hostOf(url), timeline: Number.parseInt(found, 16) }
  if (former === undefined || primary.timeline >= former.timeline) return primary
  throw new Error(
    `it has an older timeline than ${former.host} had; if that is right, restart Agora`,
  )
}

/** SQLSTATE codes. */
const missingDatabase = '3D000'
const existsAlready = ['42P04', '23505']

async function createDatabase(url: string, runtimeName: string): Promise<void> {
  const { name, server } = besides(url)
  try {
    await queryOnce(server, runtimeName, `CREATE DATABASE ${pg.escapeIdentifier(name)}`)
  } catch (error) {
    // Another process was faster.
    if (isCode(error, ...existsAlready)) return
    throw new Error(`there is no database ${name} (${reasonOf(error)})`, { cause: error })
  }
}

/** Ends all connections to it. Does nothing if there is none of this name. */
export async function dropDatabase(url: string, signal: AbortSignal): Promise<void> {
  const { name, server } = besides(url)
  const primary = await findPrimary({ url: server, runtimeName: 'drop' }, signal)
  const drop = `DROP DATABASE IF EXISTS ${pg.escapeIdentifier(name)} WITH (FORCE)`
  await queryOnce(primary.url, 'drop', drop)
}

/** Whether the primary waits for a standby before it confirms a commit. */
export async function readReplication(
  url: string,
  signal: AbortSignal,
): Promise<{ readonly host: string; readonly isSynchronous: boolean }> {
  const search = { url: besides(url).server, runtimeName: 'doctor' }
  const primary = await findPrimary(search, signal)
  const sql = `SELECT current_setting('synchronous_standby_names') <> '' AS synchronous`
  const { rows } = await queryOnce(primary.url, search.runtimeName, sql)
  return { host: primary.host, isSynchronous: rows[0].synchronous }
}

/** The name of the database, and a URL that leads to another one of the same server. */
function besides(url: string): { readonly name: string; readonly server: string } {
  let name = ''
  const server = withDatabase(url, (present) => {
    name = decodeURIComponent(present)
    return 'postgres'
  })
  return { name, server }
}

async function queryOnce(url: string, runtimeName: string, sql: string): Promise<pg.QueryResult> {
  const client = new pg.Client({
    ...clientConfig({ kind: 'url', url }, applicationName(runtimeName, 'search')),
    connectionTimeoutMillis: askTimeoutMs,
    query_timeout: askTimeoutMs,
  })
  client.on('error', () => {}) // The query fails, too.
  try {
    await client.connect()
    return await client.query(sql)
  } finally {
    client.end().catch(() => {})
  }
}

function isCode(error: unknown, ...codes: readonly string[]): boolean {
  return error instanceof pg.DatabaseError && codes.includes(error.code ?? '')
}

function reasonOf(error: unknown): string {
  if (error instanceof AggregateError) return error.errors.map(reasonOf).join(', ')
  return messageOf(error)
}
