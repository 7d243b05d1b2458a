/** The state of a cluster for people: one line for each process, and notes on the groups. */
import stringWidth from 'string-width'
import { unreachable } from '../../../common/assert.ts'
import { tiers } from '../../../common/fair-queue.ts'
import { plural } from '../../../common/plural.ts'
import { styled } from '../../../platform/terminal/style.ts'
import { type Column, formatTable } from '../../../platform/terminal/table.ts'
import { nameOf } from '../../../replication/halt/halt.ts'
import { notMemberReason, type ReplicaStatus } from '../../../replication/replica/status.ts'
import { serviceOf } from '../plan.ts'
import { answerShortener } from './failed-checks.ts'
import { blockNotes, haltedGroups, haltNote } from './halts.ts'
import { groupsWithoutMajority, tooFewMembers } from './lost-majority.ts'
import type { ProcessStatus } from './status.ts'
import { describeAtRisk } from './unsaved.ts'
import { warningsIn } from './warnings.ts'

type Row = ProcessStatus & { readonly state: string; readonly details: string }

const columns: readonly Column<Row>[] = [
  { title: 'name', value: ({ name }) => name },
  { title: 'address', value: ({ address }) => address },
  { title: 'pid', value: ({ pid }) => String(pid ?? '-') },
  { title: 'state', value: ({ state }) => state },
  { title: '', value: ({ details }) => details },
]

const nothingRuns =
  'No process of this cluster answers. To start it: npm start. If it runs in another folder: --data-dir.'

/** Without the process ids if the table is wider than `width`. Reasons are never cut. */
export function formatStatus(processes: readonly ProcessStatus[], width = Infinity): string {
  if (processes.every(({ pid, probe }) => pid === undefined && !probe.answered)) return nothingRuns
  const shorten = answerShortener()
  const rows = processes.map((process): Row => {
    const { state, details } = describeProcess(process)
    const { name, restarts } = process
    const again = restarts === 0 ? [] : [`${restarts} ${plural(restarts, 'restart')}`]
    return {
      ...process,
      state,
      details: shorten(name, [...details, ...describeDriven(process), ...again].join(', ')),
    }
  })
  const full = formatTable(rows, columns)
  const isTooWide = full.split('\n').some((line) => stringWidth(line) > width)
  const withoutPid = columns.filter(({ title }) => title !== 'pid')
  const table = isTooWide ? formatTable(rows, withoutPid) : full
  const notes = [
    ...new Set(processes.flatMap(describeComparison)),
    ...describePasses(processes),
    ...new Set(processes.flatMap(describeWaiting)),
    ...new Set(
      processes.flatMap(({ atRisk }) => (atRisk ? `backups: ${describeAtRisk(atRisk)}` : [])),
    ),
    ...groupsWithoutMajority(processes).map(tooFewMembers),
    ...haltedGroups(processes).map(haltNote),
    ...blockNotes(processes),
    ...warningsIn(processes).map(
      ({ found, advice }) => `${styled('stdout', 'yellow', 'warning')}: ${found}\n  → ${advice}`,
    ),
  ]
  return notes.length === 0 ? table : `${table}\n\n${notes.join('\n')}`
}

function describeDriven({ purchases }: ProcessStatus): string[] {
  const { drives = 0 } = purchases ?? {}
  return drives === 0 ? [] : [`drives ${drives} ${plural(drives, 'purchase')}`]
}

/**
 * When each group last compared all its rows, and whether it is doing so now. One line for each
 * group, from the replica that is furthest.
 */
function describePasses(processes: readonly ProcessStatus[]): string[] {
  const furthest = new Map<string, ReplicaStatus>()
  for (const process of processes) {
    const { replication, role } = process
    const { lastEndedAtMs, current } = replication?.checkPass ?? {}
    if (replication === undefined || role === 'removed' || !(lastEndedAtMs || current)) continue
    const other = furthest.get(serviceOf(process))
    if (replication.appliedIndex > (other?.appliedIndex ?? -1)) {
      furthest.set(serviceOf(process), replication)
    }
  }
  return [...furthest].map(([group, status]) => `${group}: ${describePass(status)}`)
}

function describePass({ checkPass, groupTimeMs }: ReplicaStatus): string {
  const { lastEndedAtMs, current } = checkPass ?? {}
  const since = (atMs: number): string => formatAge(groupTimeMs - atMs)
  const ended = lastEndedAtMs
    ? `the last pass over all rows ended ${since(lastEndedAtMs)} ago`
    : 'no pass over all rows has ended yet'
  if (current === undefined) return ended
  const where = current.table === undefined ? '' : `, now in ${current.table}`
  return `${ended}; one has been under way for ${since(current.beganAtMs)}${where}`
}

function formatAge(ageMs: number): string {
  const minutes = Math.floor(Math.max(0, ageMs) / 60_000)
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h`
}

function describeWaiting({ purchases }: ProcessStatus): string[] {
  if (purchases === undefined) return []
  const { waiting } = purchases
  const queued = tiers.reduce((sum, tier) => sum + waiting[tier], 0)
  const byTier = tiers.map((tier) => `${waiting[tier]} ${tier}`).join(', ')
  const parts = [
    `${queued} in the queue${queued > 0 ? ` (${byTier})` : ''}`,
    `${waiting.reviews} under review`,
    ...(waiting.unpaid > 0 ? [`${waiting.unpaid} waiting for payment`] : []),
    ...(waiting.refunds > 0 ? [`${waiting.refunds} being refunded`] : []),
  ]
  return [`purchases: ${parts.join(', ')}`]
}

type Description = {
  readonly state: 'ready' | 'NOT READY' | 'DOWN' | 'PAUSED' | 'OUTSIDE' | 'HALTED'
  readonly details: readonly string[]
}

export function describeProcess(process: ProcessStatus): Description {
  const { name, role, probe, replication, heldDownBy, lastError } = process
  if (heldDownBy === 'kill') {
    return { state: 'DOWN', details: [`killed; to start it: ./agora restart ${name}`] }
  }
  if (heldDownBy === 'pause') {
    return { state: 'PAUSED', details: [`to continue: ./agora resume ${name}`] }
  }
  const outside = replication && notMemberReason(replication)
  if (outside !== undefined) return { state: 'OUTSIDE', details: [outside] }
  if (role === 'removed') return { state: 'OUTSIDE', details: ['its group has no such member'] }
  const halt = replication?.halt
  // The note on its group has the error.
  if (halt !== undefined) return { state: 'HALTED', details: [`at ${nameOf(halt)} (${halt.type})`] }
  if (!probe.ready) {
    return { state: 'NOT READY', details: [lastError ?? replication?.reason ?? probe.reason] }
  }
  return {
    state: 'ready',
    details: replication === undefined ? (probe.notes ?? []) : describeReplica(replication),
  }
}

function describeReplica(status: ReplicaStatus): string[] {
  const { protocol, protocolDetails: details, appliedIndex, writable, reason } = status
  const role = {
    raft: () => `${details.role} in term ${details.term}`,
    sequencer: () => describeView(details),
    postgres: () => `primary ${details.primary}`,
  }[protocol]()
  const refusal = writable ? [] : [`no writes: ${reason ?? 'unknown reason'}`]
  return [role, `applied ${appliedIndex}`, ...refusal]
}

function describeView(details: ReplicaStatus['protocolDetails']): string {
  if (details.viewId === undefined) return `no view (${details.state})`
  // Number and representative are enough to tell views apart.
  const [number, representative] = String(details.viewId).split('.')
  return `view ${number}.${representative}, next: member ${details.nextSequencer}`
}

/** The latest comparison of the rows of all replicas, as one of them knows it. */
export function describeComparison(process: ProcessStatus): string[] {
  const { replication } = process
  const group = serviceOf(process)
  const check = replication?.lastCheck
  if (check === undefined || process.role === 'removed') return []
  const { outcome, position, equal, differing, missing, unlike, tables } = check
  const alarm = (text: string): string[] => [`${group}: ${styled('stdout', 'red', text)}`]
  switch (outcome) {
    case 'open':
      return []
    case 'unlike':
      return alarm(`rows not comparable at ${position}: the members have different tables`)
    case 'split':
      return alarm(`ROWS DIFFER at ${position}, without a majority: ${tables.join(', ')}`)
    case 'settled': {
      const who = differing.map((one) => `${group}-${one.member} (${one.tables.join(', ')})`)
      if (who.length > 0) return alarm(`ROWS DIFFER at ${position}: ${who.join(', ')}`)
      const members = equal.length + missing.length + unlike.length
      return [`${group}: rows equal at ${position} (${equal.length} of ${members})`]
    }
    default:
      return unreachable(outcome)
  }
}
