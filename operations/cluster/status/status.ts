/** `./agora status`: asks all processes of a cluster for their state. */
import type { Tier } from '../../../common/fair-queue.ts'
import {
  formatHostPort,
  formatMember,
  isSameAddress,
  type Member,
} from '../../../common/host-port.ts'
import { createCustomersClient } from '../../../db-customers/api.ts'
import { createProductsClient } from '../../../db-products/api.ts'
import { closing } from '../../../platform/closing.ts'
import { untilChecked } from '../../../platform/s3/check.ts'
import {
  groupAmong,
  type KnownGroup,
  strangerAdvice,
  withoutStrangers,
} from '../../../replication/identity/reports.ts'
import { presentSeats, type Seat } from '../../../replication/operator/present-members.ts'
import { type MemberAnswer, parseReport } from '../../../replication/operator/report.ts'
import type { ReplicaStatus, StatusReply } from '../../../replication/replica/status.ts'
import type { Cluster } from '../cluster.ts'
import { firstToAsk, lastKnown, pinnedOn } from '../groups/present.ts'
import { silentLogger } from '../operator.ts'
import {
  type Group,
  isDatabaseGroup,
  planCluster,
  type PlannedProcess,
  planReplica,
  replicaGroups,
  serviceOf,
} from '../plan.ts'
import { lastFatalError } from '../processes/last-error.ts'
import { type Probe, probe } from '../processes/readiness.ts'
import { isPaused, runningParts, runningProcesses } from '../processes/running.ts'

export type Warning = {
  readonly kind:
    | 'backup'
    | 'certificate'
    | 'clock'
    | 'damage'
    | 'disk'
    | 'identity'
    | 'parts'
    | 'payments'
    | 'pictures'
    | 'settings'
  readonly found: string
  readonly advice: string
}

/** What a restore of the whole marketplace would lose right now. */
export type AtRisk = {
  /** Null: no changes follow the last backup, so all since then is at risk. */
  readonly changes: number | null
  /** The age of the oldest of them, or of that backup. 0 without changes. */
  readonly sinceMs: number
  /** False: there may be more changes, because no member of some group can count its own. */
  readonly isExact: boolean
  /** False: the repository can take further changes only after a full backup. */
  readonly hasBackup: boolean
  /** Those of a bucket. Only the machine that sends them knows of any. */
  readonly pictures: number
}

/** Neither an `outsider` nor a `removed` process has a seat. */
type ReplicaRole = Seat['role'] | 'outsider' | 'removed'

export type ProcessStatus = {
  readonly name: string
  readonly group: Group
  readonly address: string
  /** If it runs on this machine. */
  readonly pid: number | undefined
  readonly restarts: number
  readonly probe: Probe
  /** The command that stopped it on this machine. */
  readonly heldDownBy: 'kill' | 'pause' | undefined
  /** Why it ended, if that was a moment ago on this machine. */
  readonly lastError: string | undefined
  /** Of replicas, if their group tells. */
  readonly role?: ReplicaRole
  /** Of replicas that answer. */
  readonly replication: ReplicaStatus | undefined
  /** How far the clock of its machine is ahead of this one. Only of replicas that answer. */
  readonly clockAheadMs?: number
  /** Of buyer servers. `waiting` is the same for all: the queue by tier, reviews and refunds. */
  readonly purchases?: {
    readonly drives: number
    readonly waiting: Readonly<Record<Tier | 'reviews' | 'refunds' | 'unpaid', number>>
  }
  /** The variables that it does not have as `.env` says. Only if it runs on this machine. */
  readonly staleSettings?: readonly string[]
  /** Of customers replicas, and the same for all. withWarnings() adds it. */
  readonly atRisk?: AtRisk
  /** Those that concern it. withWarnings() adds them. */
  readonly warnings?: readonly Warning[]
}

const statusTimeoutMs = 2_000

/** Of all processes, or those of one group, on all machines. */
export async function readStatus(cluster: Cluster, only?: Group): Promise<ProcessStatus[]> {
  const { config, directory } = cluster
  const running = runningProcesses(directory).map(({ process }) => process)
  const recorded = runningParts(directory).flatMap((part) => part.processes())
  const plans = planCluster(config)
  const read = async (plan: PlannedProcess): Promise<ProcessStatus> => {
    const { name, group } = plan
    // A member that has moved away leaves its name to what this machine has recorded.
    const isHere = [...plans, ...recorded].some(
      (one) => one.name === name && isSameAddress(one, plan),
    )
    const pid = isHere ? running.find((process) => process.name === name)?.pid : undefined
    const heldDownBy =
      isHere && directory.isHeldDown(name)
        ? 'kill'
        : pid !== undefined && isPaused(pid)
          ? 'pause'
          : undefined
    // A paused process would only delay the answer.
    const answer = heldDownBy === undefined ? await probe(plan) : heldDown
    const lastError = answer.ready ? undefined : lastFatalError(directory.logPath(name), Date.now())
    return {
      name,
      group,
      address: formatHostPort(plan),
      pid,
      restarts: recorded.find((process) => process.name === name)?.restarts ?? 0,
      probe: answer,
      heldDownBy,
      lastError,
      ...(answer.answered ? await readReplication(plan) : { replication: undefined }),
    }
  }
  const isWanted = (group: Group): boolean => only === undefined || group === only
  const replicas = replicaGroups(config)
    .filter(({ kind }) => isWanted(kind))
    .map((group) => {
      const known = { firstToAsk: firstToAsk(config, group), lastKnown: lastKnown(config, group) }
      const pinned = pinnedOn(config, group)
      return readGroup({ listed: group.members, ...known, pinned }, (member) =>
        read(planReplica(config, group, member)),
      )
    })
  const servers = plans.filter(({ group }) => !isDatabaseGroup(group) && isWanted(group)).map(read)
  return (await Promise.all([...replicas, ...servers])).flat()
}

const heldDown: Probe = { ready: false, answered: false, reason: 'held down', tookMs: 0 }

export async function readReplication(
  plan: PlannedProcess,
): Promise<Pick<ProcessStatus, 'replication' | 'clockAheadMs'>> {
  if (!isDatabaseGroup(plan.group)) return { replication: undefined }
  try {
    let askedAtMs = 0
    const replication = await untilChecked(async () => {
      askedAtMs = Date.now()
      const { json } = await askReplica(plan, { metrics: false, timeoutMs: statusTimeoutMs })
      return JSON.parse(json) as ReplicaStatus
    })
    const { clockUnixMs } = replication
    // It has read its clock somewhere between the question and the answer.
    const hereMs = Math.min(Math.max(clockUnixMs, askedAtMs), Date.now())
    return { replication, clockAheadMs: clockUnixMs - hereMs }
  } catch {
    // It does not answer, and the probe says why.
    return { replication: undefined }
  }
}

/** Rejects with an AppError. */
export async function askReplica(
  { group, host, port, secret }: PlannedProcess,
  { metrics, timeoutMs }: { readonly metrics: boolean; readonly timeoutMs: number },
): Promise<StatusReply> {
  const connect = group === 'customers' ? createCustomersClient : createProductsClient
  using client = closing(connect({ members: [{ host, port }], secret, logger: silentLogger() }))
  const deadline = { atUnixMs: Date.now() + timeoutMs }
  return await client.getStatus({ metrics, details: true }, { deadline })
}

type Replica = {
  readonly name: string
  readonly pid: number | undefined
  readonly probe: Probe
  readonly replication: ReplicaStatus | undefined
  readonly role?: ReplicaRole
}

type GroupOnList = {
  readonly listed: readonly Member[]
  /** The listed ones, and those that this machine has heard of. */
  readonly firstToAsk: readonly Member[]
  /** The members if none of them tells. */
  readonly lastKnown: readonly Member[]
  /** The identity that this machine has pinned for the group. */
  readonly pinned?: string | undefined
}

type Asked<Status> = { readonly member: Member; readonly status: Status }

/**
 * Asks the replicas that the group has now, and returns them by id. A listed process without a seat
 * is included only while it runs. Each is asked once.
 */
export async function readGroup<Status extends Replica>(
  { listed, firstToAsk, lastKnown, pinned }: GroupOnList,
  read: (member: Member) => Promise<Status>,
): Promise<Status[]> {
  const asked = new Map<string, Asked<Status>>()
  let seats: Seat[] | undefined
  let group: KnownGroup | undefined
  for (let unasked = firstToAsk; unasked.length > 0;) {
    await Promise.all(
      unasked.map(async (member) => {
        asked.set(formatMember(member), { member, status: await read(member) })
      }),
    )
    group = groupAmong([...asked.values()].map(answerOf), pinned ?? group?.identity)
    for (const [key, one] of asked) asked.set(key, unlessStranger(one, group))
    seats = presentSeats([...asked.values()].map(answerOf), listed)
    unasked = (seats ?? []).filter((seat) => !asked.has(formatMember(seat)))
  }
  const members = seats ?? lastKnown
  const unseated = listed.filter(({ id }) => !members.some((member) => member.id === id))
  return [...members, ...unseated]
    .sort((a, b) => a.id - b.id)
    .flatMap((member): Status[] => {
      const status = asked.get(formatMember(member))?.status
      if (status === undefined) return []
      if (!unseated.includes(member)) {
        const role = seats?.find(({ id }) => id === member.id)?.role
        return [role === undefined ? status : { ...status, role }]
      }
      if (status.pid === undefined && !status.probe.answered) return []
      return [{ ...status, role: status.replication?.appliedIndex === 0 ? 'outsider' : 'removed' }]
    })
}

/** What a replica of another group says of writes, halts and rows is not about this one. */
function unlessStranger<Status extends Replica>(
  asked: Asked<Status>,
  group: KnownGroup | undefined,
): Asked<Status> {
  const [answer] = withoutStrangers([answerOf(asked)], group)
  if (answer?.isStranger !== true) return asked
  const { member, status } = asked
  const advice = group?.isWorking ? `. ${strangerAdvice(status.name)}` : ''
  const reason = `${answer.problem}${advice}`
  const probe = { ...status.probe, ready: false, reason }
  return { member, status: { ...status, probe, replication: undefined } }
}

function answerOf({
  member: { host, port },
  status: { replication },
}: Asked<Replica>): MemberAnswer {
  const report = replication && parseReport(JSON.stringify(replication))
  return { host, port, report, problem: '' }
}

const exitBits: Readonly<Record<Group, number>> = {
  customers: 1,
  products: 1,
  buyers: 2,
  sellers: 4,
  payment: 8,
  partners: 32,
}

export const nothingWorks = 15

/**
 * The sum of the bits of all groups that fail: databases without writes, and servers that are
 * down.
 */
export function statusExitCode(processes: readonly ProcessStatus[]): number {
  const writable = new Set(
    processes.filter(({ replication }) => replication?.writable).map(serviceOf),
  )
  return processes.reduce((code, process) => {
    const { group, probe } = process
    const isWorking = isDatabaseGroup(group) ? writable.has(serviceOf(process)) : probe.ready
    const isRefused = process.warnings?.some(({ kind }) => kind === 'parts')
    return isWorking && !isRefused ? code : code | exitBits[group]
  }, 0)
}
