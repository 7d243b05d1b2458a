/** What each process of a cluster uses at one moment, from Linux's /proc and from the databases. */
import { execFileSync } from 'node:child_process'
import { readFileSync, readlinkSync } from 'node:fs'
import { join } from 'node:path'
import { childrenOf, readMemoryMiB } from '../../bench/processor-time.ts'
import { isDatabaseGroup } from '../../../operations/cluster/plan.ts'
import { namesOrNone } from '../../../platform/missing-files.ts'
import { findPostmasterIn } from '../../../platform/postgres/embedded/postmaster.ts'
import { withDatabase } from '../cluster/databases.ts'
import type { TortureCluster } from '../cluster/cluster.ts'

export const resources = ['memory MiB', 'files', 'connections', 'disk MiB'] as const
export type Resource = (typeof resources)[number]

export type Sample = {
  readonly atMs: number
  /** By process. A PostgreSQL server counts together with its children. */
  readonly used: Readonly<Record<string, Partial<Record<Resource, number>>>>
  /** By replica. */
  readonly kept: Readonly<Record<string, Kept>>
}

/**
 * What a replica keeps for a while, in rows; and its lasting records, which grow with the sales.
 */
export type Kept = {
  readonly logEntries: number
  readonly results: number
  readonly sessions: number
  readonly changes: number
  readonly recordsMiB: number
  /** The part of the records that is released reservations. They stay, to refuse a late reserve. */
  readonly releasedKiB: number
  /** PostgreSQL's write-ahead log: what is on the disk, its limit, and all that was ever written. */
  readonly walMiB: number
  readonly walMaxMiB: number
  readonly walWrittenMiB: number
}

const dayMs = 86_400_000

const releasedSql = `(SELECT coalesce(sum(pg_column_size(one.*)), 0) / 1024
  FROM state.reservations AS one WHERE state = 'released')::int`

/** When the clocks are a week ahead, the results of the servers' own new work do not count. */
const keptSql = (isCustomers: boolean): string => `
  SELECT (SELECT coalesce(sum(last_index - first_index + 1), 0) FROM replica.log)::int AS "logEntries",
    (SELECT count(*) FROM state.results WHERE applied_at_ms < ${Date.now() + dayMs})::int AS results,
    ${isCustomers ? '(SELECT count(*) FROM state.sessions)::int' : '0'} AS sessions,
    ${isCustomers ? '0' : releasedSql} AS "releasedKiB",
    (SELECT count(*) FROM state.changes)::int AS changes,
    (SELECT sum(size) / 2.0 ^ 20 FROM pg_ls_waldir())::float AS "walMiB",
    (pg_size_bytes(current_setting('max_wal_size')) / 2.0 ^ 20)::float AS "walMaxMiB",
    ((pg_current_wal_lsn() - '0/0') / 2.0 ^ 20)::float AS "walWrittenMiB",
    (SELECT sum(pg_total_relation_size(oid)) / 2.0 ^ 20 FROM pg_class
      WHERE relnamespace = 'state'::regnamespace AND relkind = 'r'
        AND relname NOT IN ('results', 'sessions', 'carts'))::float AS "recordsMiB"`

export async function readKept(cluster: TortureCluster): Promise<Sample['kept']> {
  const kept: Record<string, Kept> = {}
  for (const { name, group } of cluster.processes().filter((one) => isDatabaseGroup(one.group))) {
    const sql = keptSql(group === 'customers')
    kept[name] = (await withDatabase(cluster.report.dataDir, name, (one) => one.query(sql))).rows[0]
  }
  return kept
}

export async function takeSample(cluster: TortureCluster): Promise<Sample> {
  const kept = await readKept(cluster)
  const used: Record<string, Sample['used'][string]> = {}
  const supervisors = new Set<number>()
  for (const { name } of cluster.processes()) {
    const pid = cluster.pidOf(name)
    if (pid === undefined) throw new Error(`${name} has stopped without any fault`)
    used[name] = usedBy([pid])
    const supervisor = Number(
      /^PPid:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1],
    )
    if (!supervisors.has(supervisor)) used[`supervisor of ${name}`] = usedBy([supervisor])
    supervisors.add(supervisor)
    const folder = join(cluster.report.dataDir, name)
    const server = (await findPostmasterIn(folder))?.pid
    if (server === undefined) continue
    const { recordsMiB = 0, walMiB = 0 } = kept[name] ?? {}
    const diskMiB = sizeMiB(join(folder, 'postgres')) - recordsMiB - walMiB
    used[`PostgreSQL of ${name}`] = {
      ...usedBy([server, ...childrenOf(server)]),
      'disk MiB': diskMiB,
    }
  }
  return { atMs: performance.now(), used, kept }
}

/**
 * For files, only the process with the most counts. PostgreSQL starts a process for each
 * connection, and each opens the tables again, so a sum would follow the size of the pool.
 */
export function usedBy(pids: readonly number[]): Sample['used'][string] {
  const open = pids.map(openFilesOf)
  return {
    'memory MiB': readMemoryMiB(pids.map((pid) => ({ kind: '', pid }))),
    files: Math.max(...open.map((own) => own.length)),
    connections: open.flat().filter((target) => target.startsWith('socket:')).length,
  }
}

function openFilesOf(pid: number): string[] {
  const folder = `/proc/${pid}/fd`
  return namesOrNone(folder).flatMap((number) => {
    try {
      return readlinkSync(join(folder, number))
    } catch {
      return [] // It has just been closed.
    }
  })
}

export function sizeMiB(...paths: string[]): number {
  // du fails if a file goes away meanwhile, but still prints the sum.
  const words = ['-c', 'du -Hkcs "$@" 2>/dev/null | tail -n 1', 'sh', ...paths]
  return Number.parseInt(execFileSync('sh', words, { encoding: 'utf8' }), 10) / 1_024
}
