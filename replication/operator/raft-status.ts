/**
 * The state of the products group, from what its members report. The leader is asked about the
 * others, because it knows how far they are. Each member is asked what it has applied itself.
 */
import { formatHostPort, type Member } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import type { Halt } from '../replicated-log.ts'
import {
  describeTransfer,
  leaderAmong,
  type MemberAnswer,
  type MemberReport,
  ownAnswer,
} from './report.ts'

/**
 *   joining   receives the log, and becomes a voter by itself once it has caught up
 *   outsider  runs, but the group does not know its disk
 *   removed   is configured here, but no longer part of the group
 *   member    no member answers, or the group has no leader by design
 */
export type MemberRole =
  'leader' | 'voter' | 'joining' | 'learner' | 'outsider' | 'removed' | 'member'

export type ReplicationState =
  | 'replicate'
  | 'probe'
  /** The log no longer reaches back to where the member stands. */
  | 'needs the state'
  | 'unreachable'
  /** It answers, but with a different disk from the one that belongs to the group. */
  | 'disk lost'
  | 'unknown'

export type RaftMemberStatus = {
  readonly id: MemberId
  readonly address: string
  /** The address that the group has stored. Undefined: it has no seat, or nobody answers. */
  readonly seatAddress: string | undefined
  readonly role: MemberRole
  readonly state: ReplicationState
  /** The last entry that it is known to hold. */
  readonly matchIndex: number | undefined
  /** Entries that it is behind the leader. */
  readonly lag: number | undefined
  readonly lastHeardMsAgo: number | undefined
  /** Undefined when it does not answer. */
  readonly appliedIndex: number | undefined
  /** Set while it applies nothing. */
  readonly halt?: Halt
  /** While it fetches or installs another member's state: `fetching the state, 40 %`. */
  readonly transfer: string | undefined
  /** Why it is not part of the group, and what to do. */
  readonly outside: string | undefined
  /** Why it does not answer. */
  readonly problem: string
}

export type RaftGroupStatus = {
  readonly protocol: MemberReport['protocol'] | undefined
  /** Whether any member accepts writes. If none does, `reason` says why. */
  readonly writable: boolean
  readonly reason: string
  readonly leader: MemberId | undefined
  readonly term: number | undefined
  readonly firstIndex: number | undefined
  readonly lastIndex: number | undefined
  readonly commitIndex: number | undefined
  /** A change of the members is not committed yet. */
  readonly changing: boolean
  readonly transferring: boolean
  /** Processes that have asked to join, with disks that the group does not know. */
  readonly outsiders: readonly MemberId[]
  readonly members: readonly RaftMemberStatus[]
}

/** `configured`: the members in this process's configuration. */
export function raftGroupStatus(
  answers: readonly MemberAnswer[],
  configured: readonly Member[],
): RaftGroupStatus {
  const reports = answers.flatMap(({ report }) => report ?? [])
  const main = leaderAmong(answers)?.report ?? withLatestConfiguration(reports)
  const leader = main?.protocolDetails.role === 'leader' ? main : undefined
  const details = main?.protocolDetails
  const { configuration = [], outsiders = [] } = details ?? {}
  const writable = reports.some((report) => report.writable)
  const ids = new Set([...configuration, ...configured, ...outsiders].map(({ id }) => id))
  const group = { main, leader, answers, configured }
  return {
    protocol: main?.protocol,
    writable,
    reason: writable ? '' : (main?.reason ?? 'no member answers'),
    leader: leader?.self,
    term: details?.term,
    firstIndex: details?.firstIndex,
    lastIndex: details?.lastIndex,
    commitIndex: details?.commitIndex,
    changing: details?.configurationCommitted === false,
    transferring: (details?.transferring ?? false) !== false,
    outsiders: leader === undefined ? [] : outsiders.map(({ id }) => id),
    members: [...ids].sort((a, b) => a - b).map((id) => memberStatus(id, group)),
  }
}

type Seated = { readonly id: MemberId; readonly role: MemberRole }

export function memberOf<Status extends Seated>(
  group: { readonly members: readonly Status[] },
  id: MemberId,
): Status | undefined {
  return group.members.find((member) => member.id === id)
}

/** Whether the member belongs to the group, as far as is known. */
export function belongsToGroup(
  group: { readonly members: readonly Seated[] },
  id: MemberId,
): boolean {
  const role = memberOf(group, id)?.role
  return role !== undefined && role !== 'outsider' && role !== 'removed'
}

function withLatestConfiguration(reports: readonly MemberReport[]): MemberReport | undefined {
  const indexOf = (report: MemberReport) => report.protocolDetails.configurationIndex ?? -1
  return [...reports].sort((a, b) => indexOf(b) - indexOf(a))[0]
}

type Group = {
  /** The leader's report, or that of the member with the latest configuration. */
  readonly main: MemberReport | undefined
  readonly leader: MemberReport | undefined
  readonly answers: readonly MemberAnswer[]
  readonly configured: readonly Member[]
}

function memberStatus(id: MemberId, group: Group): RaftMemberStatus {
  const { main, leader, answers, configured } = group
  const seat = main?.protocolDetails.configuration?.find((one) => one.id === id)
  const at = seat ?? configured.find((member) => member.id === id)
  const own = ownAnswer(answers, id, at)
  const seen = leader?.members.find((one) => one.id === id)
  const lastIndex = leader?.protocolDetails.lastIndex
  const matchIndex = id === leader?.self ? lastIndex : matchIndexOf(seen)
  const isKnown = lastIndex !== undefined && matchIndex !== undefined
  return {
    id,
    address: own.at === undefined ? '' : formatHostPort(own.at),
    seatAddress: seat && formatHostPort(seat),
    role: roleOf(id, group, own.report),
    state: stateOf(id, group, own.report),
    matchIndex,
    lag: isKnown ? Math.max(0, lastIndex - matchIndex) : undefined,
    lastHeardMsAgo: seen?.lastHeardMsAgo,
    appliedIndex: own.report?.appliedIndex,
    ...(own.report?.halt && { halt: own.report.halt }),
    transfer: describeTransfer(own.report),
    outside: own.report?.protocolDetails.outside,
    problem: own.problem,
  }
}

/** Nothing is left of what a lost disk held. */
function matchIndexOf(seen: MemberReport['members'][number] | undefined): number | undefined {
  return seen?.details.diskLost === true ? undefined : seen?.details.matchIndex
}

function roleOf(id: MemberId, { main, leader }: Group, own: MemberReport | undefined): MemberRole {
  if (main?.protocol !== 'raft') return 'member'
  if (id === leader?.self) return 'leader'
  const { configuration = [], outsiders } = main.protocolDetails
  const seat = configuration.find((one) => one.id === id)
  if (seat !== undefined) return seat.role
  // A removed member still knows a configuration. A new disk has none.
  if (own?.protocolDetails.configuration !== undefined) return 'removed'
  return own !== undefined || outsiders.some((one) => one.id === id) ? 'outsider' : 'removed'
}

/** A member that the leader has not heard for longer than this counts as unreachable. */
const unreachableAfterMs = 3_000

function stateOf(id: MemberId, { leader }: Group, own: MemberReport | undefined): ReplicationState {
  if (id === leader?.self) return 'replicate'
  const { configuration = [], outsiders = [] } = leader?.protocolDetails ?? {}
  if (!configuration.some((one) => one.id === id)) {
    return own !== undefined || outsiders.some((one) => one.id === id) ? 'unknown' : 'unreachable'
  }
  const seen = leader?.members.find((one) => one.id === id)
  if (seen?.details.diskLost === true) return 'disk lost'
  if ((seen?.lastHeardMsAgo ?? Number.POSITIVE_INFINITY) > unreachableAfterMs) return 'unreachable'
  switch (seen?.details.state) {
    case 'replicate':
    case 'probe':
      return seen.details.state
    case 'needsSnapshot':
      return 'needs the state'
    default:
      return 'unknown'
  }
}
