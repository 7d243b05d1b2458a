/** The cluster that a torture run disturbs, on one machine or on several. */
import type { QueryResultRow } from 'pg'
import type { Random } from '../../../common/random.ts'
import {
  type DatabaseGroup,
  type PlannedProcess,
  serviceOf,
} from '../../../operations/cluster/plan.ts'
import { waitUntilReady } from '../../../operations/cluster/processes/readiness.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { sendSignal } from '../../../platform/postgres/processes.ts'
import { withDatabase } from './databases.ts'
import type { Machine } from './machine.ts'
import type { Members, Terminal } from './members.ts'
import type { Neighbour } from './neighbour.ts'
import type { Network } from './network.ts'
import type { WrongClock } from './settings.ts'

export type TortureCluster = {
  readonly report: ReadyReport
  /** The present ones: members come and go. */
  processes(): readonly PlannedProcess[]
  /** Undefined while the process does not run. */
  pidOf(name: string): number | undefined
  /** Resolves when these processes are ready. Rejects if that takes too long. */
  untilReady(names: readonly string[]): Promise<void>
  readonly hosts: readonly Host[]
  /** A terminal that no fault takes away. */
  readonly operator: Terminal
  readonly members: Members
  /** Those with logs of processes, now or earlier. */
  logFolders(): string[]
  /** Moves all logs into this folder. */
  saveLogs(to: string): void
  readonly neighbour: Neighbour
  /** Stops what it has started outside of namespaces, and deletes that data. */
  remove(): Promise<void>
  /** Undefined if everything runs on one machine. */
  readonly machines: Machines | undefined
  /** Undefined if each replica has a PostgreSQL of its own. */
  readonly shared?: SharedDatabase
}

/** What an operator can do on a machine, be it a namespace or this one. */
export type Host = Terminal & { readonly address: string; readonly clock: WrongClock }

/** A PostgreSQL that replicates itself, for both groups (docs/operating/own-postgresql.md). */
export type SharedDatabase = {
  /** Resolves with the rows of a query in the database of the group. */
  read(group: DatabaseGroup, sql: string): Promise<readonly QueryResultRow[]>
  readonly faults: readonly FaultKind[]
}

export type Machines = {
  /** Those that have processes at present. */
  readonly all: readonly Machine[]
  readonly network: Network
}

export type InjectedFault = {
  readonly what: string
  /** The processes that it disturbs. Without them, the others can work as usual. */
  readonly disturbs: readonly string[]
  readonly isClockFast?: boolean
  readonly isClockSlow?: boolean
  /**
   * Ends the fault. For faults of the network, it returns the number of packets dropped or delayed.
   * Undefined for faults that do not last, such as killed processes, which the supervisor restarts.
   */
  readonly end?: () => Promise<unknown> | unknown
}

export type FaultKind = {
  readonly name: string
  /** Faults of one family never overlap. Default: its name. */
  readonly family?: string
  /** Default: half a second. */
  readonly lastsMinMs?: number
  /** No other fault overlaps with it. */
  readonly isAlone?: true
  /** Chooses its victims at random. */
  inject(cluster: TortureCluster, random: Random): Promise<InjectedFault> | InjectedFault
}

/** Far more than any process needs, so that a slow machine fails no test. */
const readyTimeoutMs = 900_000

/** Follows a member that moves meanwhile, and forgets one that is removed. */
export async function readyOrThrow(
  processes: TortureCluster['processes'],
  names: readonly string[],
): Promise<void> {
  const { signal } = new AbortController()
  const plans = processes().filter(({ name }) => names.includes(name))
  const blockedBy = ({ name, host, port }: PlannedProcess): string | undefined =>
    processes().some((one) => one.name === name && one.host === host && one.port === port)
      ? undefined
      : 'it has left'
  const late = await waitUntilReady(plans, { timeoutMs: readyTimeoutMs, signal, blockedBy })
  if (late.length === 0) return
  if (late.every(({ isBlocked }) => isBlocked)) return await readyOrThrow(processes, names)
  const reasons = late.map(({ plan, reason }) => `${plan.name}: ${reason}`)
  throw new Error(`Not ready after ${readyTimeoutMs / 1_000} s:\n${reasons.join('\n')}`)
}

export function namesIn({ processes }: TortureCluster, group: string): string[] {
  return processes().flatMap((process) => (process.group === group ? [process.name] : []))
}

/** The names of the processes on a machine. */
export function namesAt({ processes }: TortureCluster, address: string): string[] {
  return processes().flatMap((process) => (process.host === address ? [process.name] : []))
}

/** Sends a signal to a process. Does nothing if it is not running. */
export function signal(cluster: TortureCluster, name: string, what: NodeJS.Signals): void {
  const pid = cluster.pidOf(name)
  if (pid !== undefined) sendSignal(pid, what)
}

/** `customers`, `products`, `products2`, … */
export function teamsOf({ processes }: TortureCluster, group: DatabaseGroup): string[] {
  return [...new Set(processes().flatMap((one) => (one.group === group ? serviceOf(one) : [])))]
}

/**
 * Asks the database of each group of this kind. A replica may lack the latest writes, so `all` asks
 * every replica, and returns their rows together.
 */
export async function readRows(
  cluster: TortureCluster,
  group: DatabaseGroup,
  sql: string,
  replicas: 'first' | 'all' = 'first',
): Promise<readonly QueryResultRow[]> {
  const { shared, report } = cluster
  if (shared !== undefined) return shared.read(group, sql)
  const firstOf = (team: string): string =>
    cluster.processes().find((one) => serviceOf(one) === team)?.name ?? ''
  const names = replicas === 'all' ? namesIn(cluster, group) : teamsOf(cluster, group).map(firstOf)
  const ask = (name: string) => withDatabase(report.dataDir, name, (client) => client.query(sql))
  return (await Promise.all(names.map(ask))).flatMap(({ rows }) => rows)
}
