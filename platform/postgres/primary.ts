/** Finds the primary among the hosts of a PostgreSQL that replicates itself. */
import { setTimeout as sleep } from 'node:timers/promises'
import pg, { type Client } from 'pg'
import { messageOf } from '../../common/errors.ts'
import { anySignal, unlessAborted } from '../abort.ts'
import { briefly, briefTimeoutMs } from './connections.ts'
import { isPassing, UnusableDatabase } from './errors.ts'
import type { UrlTarget } from './external/client.ts'
import { findHome, type HomeSearch, maintenanceDatabases } from './external/home.ts'
import { describeHost, type Host, readUrl } from './external/parameters.ts'
import { parseUrl, withDatabase } from './url.ts'

export type Primary = {
  readonly target: UrlTarget
  /** Such as db2:5432. */
  readonly host: string
  /** Each new primary begins a new timeline, with a higher number. Some providers do not tell it. */
  readonly timeline: number | undefined
  /** When its server was started. It tells servers apart, under whichever name they answer. */
  readonly started: string
  /** The same of the primaries that this process has used before, the latest first. */
  readonly replaced: readonly string[]
}

export type Search = Pick<HomeSearch, 'onlyLooks'> & {
  /** With all hosts. */
  readonly url: string
  /** Such as customers-0, for the names of connections. */
  readonly runtimeName: string
  /** Whose tables to find. Without it, the database is that of the URL. */
  readonly group?: string
  /**
   * The primary that this process has used last. A host with an older timeline, or without the
   * database, lacks what was written there.
   */
  readonly former?: Primary | undefined
}

const askEveryMs = 100

/**
 * Asks all hosts at the same time, again and again, until one of them accepts writes. When `signal`
 * aborts, rejects with what each host has answered. The first search gives up on a host that does
 * not fit the URL, and rejects with UnusableDatabase if none does.
 */
export async function findPrimary(search: Search, signal: AbortSignal): Promise<Primary> {
  const { hosts } = readUrl(search.url)
  const answers = new Map<string, string>()
  const found = new AbortController()
  const end = anySignal(signal, found.signal)
  const askUntilPrimary = async (host: Host): Promise<Primary> => {
    for (;;) {
      end.throwIfAborted()
      try {
        return await unlessAborted(askForLatest(host, search), end)
      } catch (error) {
        if (!end.aborted) answers.set(describeHost(host), reasonOf(error))
        if (error instanceof UnusableDatabase && search.former === undefined) throw error
      }
      await sleep(askEveryMs, undefined, { signal: end })
    }
  }
  try {
    return await Promise.any(hosts.map(askUntilPrimary))
  } catch (cause) {
    const all = [...answers].map(([host, answer]) => `${host}: ${answer}`).join('; ')
    if ((cause as AggregateError).errors.every((error) => error instanceof UnusableDatabase)) {
      throw new UnusableDatabase(all)
    }
    throw new Error(`No host of DATABASE_URL accepts writes (${all || 'no answer'})`, { cause })
  } finally {
    found.abort()
  }
}

/** Short, because writes wait meanwhile, and after a failover one host is usually dead. */
const successorTimeoutMs = 300

/** Without timelines, nobody can tell which of two primaries is the right one. */
async function askForLatest(host: Host, search: Search): Promise<Primary> {
  const first = await ask(host, search)
  const other = await findSuccessor(first, search, successorTimeoutMs)
  if (other === undefined) return first
  if (first.timeline !== undefined && other.timeline !== undefined) return other
  throw new Error(`${other.host} is a primary, too; stop the one that was replaced`)
}

/**
 * The primary that has replaced this one, or without timelines any other one. This one may not know
 * it: its standbys have left it, but nobody has stopped it.
 */
export async function findSuccessor(
  former: Primary,
  search: Search,
  timeoutMs = briefTimeoutMs,
): Promise<Primary | undefined> {
  const others = readUrl(search.url).hosts.filter((host) => describeHost(host) !== former.host)
  const answers = await Promise.all(
    others.map((other) =>
      Promise.race([
        ask(other, { ...search, former }).catch(() => undefined),
        sleep(timeoutMs, undefined, { ref: false }),
      ]),
    ),
  )
  const isLater = ({ timeline, started }: Primary): boolean =>
    timeline === undefined || former.timeline === undefined
      ? started !== former.started
      : timeline > former.timeline
  return answers.find((answer) => answer !== undefined && isLater(answer))
}

const replacedMax = 16

/** Rejects unless the host is a primary. At the first search, creates a missing database. */
async function ask(host: Host, search: Search): Promise<Primary> {
  const { url, runtimeName, group, former } = search
  const server: UrlTarget = { ...former?.target, kind: 'url', url, host }
  const isKnown = former !== undefined || group === undefined
  const target = isKnown ? server : await findHome(server, { ...search, group })
  const { timeline, started } = await briefly(target, runtimeName, readPrimary)
  const primary = { target, host: describeHost(host), timeline, started }
  if (former === undefined) return { ...primary, replaced: [] }
  const ifRight = 'if that is right, restart Agora'
  if (timeline !== undefined && former.timeline !== undefined) {
    if (timeline < former.timeline) {
      throw new Error(`it has an older timeline than ${former.host} had; ${ifRight}`)
    }
  } else if (former.replaced.includes(started)) {
    // A primary becomes a standby only by a restart. So this one has missed all writes since.
    throw new Error(`it was replaced by ${former.host}; ${ifRight}`)
  }
  const left = started === former.started ? [] : [former.started]
  return { ...primary, replaced: [...left, ...former.replaced].slice(0, replacedMax) }
}

const stateSql = `
  SELECT pg_is_in_recovery() AS standby,
         extract(epoch FROM pg_postmaster_start_time())::text AS started`

/** A file of the write-ahead log has the timeline in the first 8 digits of its name. */
const timelineSql = 'SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) AS timeline'

async function readPrimary(client: Client): Promise<Pick<Primary, 'timeline' | 'started'>> {
  const { standby, started } = (await client.query(stateSql)).rows[0]
  if (standby === true) throw new Error('it is a standby')
  try {
    const { timeline } = (await client.query(timelineSql)).rows[0]
    return { started, timeline: Number.parseInt(timeline, 16) }
  } catch (error) {
    if (isPassing(error)) throw error
    return { started, timeline: undefined }
  }
}

/** DROP DATABASE waits for a checkpoint, and up to 5 s for the connections to end. */
const dropTimeoutMs = 30_000

/** Ends all connections to it. Does nothing if there is none of this name. */
export async function dropDatabase(url: string, signal: AbortSignal): Promise<void> {
  const found = new AbortController()
  const end = anySignal(signal, found.signal)
  const searches = maintenanceDatabases.map((name) =>
    findPrimary({ url: withDatabase(url, () => name), runtimeName: 'drop' }, end),
  )
  const { target } = await Promise.any(searches)
    .catch(({ errors }: AggregateError) => Promise.reject(errors[0]))
    .finally(() => found.abort())
  const drop = `DROP DATABASE IF EXISTS ${pg.escapeIdentifier(parseUrl(url).path)} WITH (FORCE)`
  await briefly(target, 'drop', (client) => client.query(drop), dropTimeoutMs)
}

function reasonOf(error: unknown): string {
  if (error instanceof AggregateError) return error.errors.map(reasonOf).join(', ')
  return messageOf(error)
}
