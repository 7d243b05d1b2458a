/**
 * The state of the customers group, from what its members report. It has no leader, so each member
 * is asked about itself. When members disagree about the view, the status shows all their views.
 */
import { formatHostPort, isSameAddress, type Member } from '../../common/host-port.ts'
import { type MemberId, quorumOf } from '../../common/member.ts'
import type { Halt } from '../replicated-log.ts'
import { latestReport, presentSeats, type Seat } from './present-members.ts'
import type { MemberRole } from './raft-status.ts'
import { describeTransfer, type MemberAnswer, type MemberReport, ownAnswer } from './report.ts'

export type SequencerGroupStatus = {
  readonly protocol: 'sequencer'
  /** Whether any member accepts writes. If none does, `reason` says why. */
  readonly writable: boolean
  readonly reason: string
  /** Each change of the members begins a new one. 0: they have never changed. */
  readonly epoch: number
  /** A change is under way, or a member is still joining. */
  readonly changing: boolean
  /** How many members have a vote. */
  readonly configured: number
  /** How many members a view needs. */
  readonly quorum: number
  /** The group has had a view before: it is not new. */
  readonly isFounded: boolean
  /** The views of this epoch, the most frequent first. More than one: the members disagree. */
  readonly views: readonly ReportedView[]
  readonly members: readonly SequencerMemberStatus[]
}

export type ReportedView = {
  readonly id: string
  /** As it was formed. */
  readonly members: readonly MemberId[]
  /** The members that report that they are in it. */
  readonly entered: readonly MemberId[]
  readonly nextGlobalSequence: number | undefined
  /** The member that orders the next entry. */
  readonly nextSequencer: MemberId | undefined
}

type Details = MemberReport['protocolDetails']

/** Positions are global sequences, -1 for none. Undefined when the member does not report it. */
export type SequencerMemberStatus = {
  readonly id: MemberId
  readonly address: string
  /** The address that the group has stored. Undefined: it has no seat, or nobody tells. */
  readonly seatAddress: string | undefined
  /** `member`: no member that answers knows the configuration. */
  readonly role: Exclude<MemberRole, 'leader'>
  readonly epoch: number | undefined
  /** Why the process has no seat, and what to do. */
  readonly outside: string | undefined
  /** Why it does not answer; empty when it does. */
  readonly problem: string
  readonly state: Details['state']
  readonly condition: Details['condition']
  readonly view: string | undefined
  readonly promised: string | undefined
  readonly installed: string | undefined
  readonly incarnation: number | undefined
  readonly receivedUpTo: number | undefined
  readonly stableUpTo: number | undefined
  readonly deliveredUpTo: number | undefined
  /** In its database. */
  readonly appliedUpTo: number | undefined
  /** Set while it applies nothing. */
  readonly halt?: Halt
  /** Why it accepts no writes; empty when it does, or does not answer. */
  readonly reason: string
  /** While it fetches or installs another member's state: `fetching the state, 40 %`. */
  readonly transfer: string | undefined
  /** It has left and come back so often that the others delay its return. */
  readonly isHeldBack: boolean
  readonly notHeardBy: readonly { readonly id: MemberId; readonly forMs: number | undefined }[]
  /** Latest last. `at`: ISO 8601, by the clock of this process. */
  readonly transitions: readonly (Details['transitions'][number] & { readonly at: string })[]
}

type GroupAnswers = {
  readonly answers: readonly MemberAnswer[]
  readonly configured: readonly Member[]
  readonly nowUnixMs: number
}

export function sequencerGroupStatus(group: GroupAnswers): SequencerGroupStatus {
  const { answers, configured } = group
  const latest = latestReport(answers)?.protocolDetails
  const epoch = latest?.epoch ?? 0
  const seats = presentSeats(answers, configured)
  const voters = seats?.filter(({ role }) => role === 'voter') ?? configured
  const unseated = configured.filter(({ id }) => !seats?.some((seat) => seat.id === id))
  // What a member of an earlier epoch reports about the group is out of date.
  const reports = answers.flatMap(({ report }) =>
    report?.protocol === 'sequencer' && (report.protocolDetails.epoch ?? 0) === epoch
      ? [report]
      : [],
  )
  const details = reports.map(({ protocolDetails }) => protocolDetails)
  const writable = reports.some((report) => report.writable)
  // A member that looks for the others knows more than one that waits for its own disk.
  const voting = reports.filter(({ self }) => voters.some(({ id }) => id === self))
  const gathering = voting.find(({ protocolDetails }) => protocolDetails.state === 'gather')
  const reason = (gathering ?? voting[0] ?? reports[0])?.reason ?? 'no member answers'
  return {
    protocol: 'sequencer',
    writable,
    reason: writable ? '' : reason,
    epoch,
    changing: reports.some(({ protocolDetails }) => protocolDetails.changing === true),
    configured: voters.length,
    quorum: quorumOf(voters.length),
    isFounded: epoch > 0 || details.some(({ installed }) => installed !== undefined),
    views: viewsOf(reports),
    members: [...(seats ?? []), ...unseated]
      .sort((a, b) => a.id - b.id)
      .map((member) =>
        memberStatus(member, { ...group, reports: voting, seats: latest?.configuration }),
      ),
  }
}

function viewsOf(reports: readonly MemberReport[]): ReportedView[] {
  const views = new Map<string, ReportedView>()
  for (const { self, protocolDetails } of reports) {
    const { viewId, viewMembers, nextGlobalSequence, nextSequencer } = protocolDetails
    if (viewId === undefined) continue
    const known = views.get(viewId)
    // The member that has come furthest knows the next sequencer.
    const isFurther = (nextGlobalSequence ?? -1) > (known?.nextGlobalSequence ?? -1)
    views.set(viewId, {
      ...(known === undefined || isFurther ? { nextGlobalSequence, nextSequencer } : known),
      id: viewId,
      members: viewMembers,
      entered: [...(known?.entered ?? []), self].sort((a, b) => a - b),
    })
  }
  const number = ({ id }: ReportedView): number => Number.parseInt(id, 10)
  return [...views.values()].sort(
    (a, b) => b.entered.length - a.entered.length || number(b) - number(a),
  )
}

type Known = GroupAnswers & {
  /** Of the voters. */
  readonly reports: readonly MemberReport[]
  readonly seats: readonly Seat[] | undefined
}

function memberStatus(
  member: Member,
  { answers, nowUnixMs, reports, seats }: Known,
): SequencerMemberStatus {
  const seat = seats?.find(({ id }) => id === member.id)
  // A process that was replaced may still answer at its old address.
  const candidates = answers.filter(
    (one) => isSameAddress(one, member) || one.report?.protocolDetails.outside === undefined,
  )
  const { report, problem, at = member } = ownAnswer(candidates, member.id, member)
  const details = report?.protocolDetails
  const opinions = reports.flatMap(({ self, members }) => {
    const seen = members.find(({ id }) => id === member.id)
    return seen === undefined || self === member.id ? [] : [{ self, ...seen }]
  })
  return {
    id: member.id,
    address: formatHostPort(at),
    seatAddress: seat && formatHostPort(seat),
    role: seats === undefined ? 'member' : (seat?.role ?? roleWithoutSeat(report)),
    epoch: details?.epoch,
    outside: details?.outside,
    problem,
    state: details?.state,
    condition: details?.condition,
    view: details?.viewId,
    promised: details?.promised,
    installed: details?.installed,
    incarnation: details?.incarnation,
    receivedUpTo: details?.receivedUpTo,
    stableUpTo: details?.stableUpTo,
    deliveredUpTo: details?.deliveredUpTo,
    // The log counts from 1, and 0 means none.
    appliedUpTo: report && report.appliedIndex - 1,
    ...(report?.halt && { halt: report.halt }),
    reason: report?.reason ?? '',
    transfer: describeTransfer(report),
    isHeldBack: opinions.some((seen) => seen.details.damped === true),
    notHeardBy: opinions
      .filter((seen) => seen.details.isHeard === false)
      .map(({ self, lastHeardMsAgo }) => ({ id: self, forMs: lastHeardMsAgo })),
    transitions: (details?.transitions ?? []).map((transition) => {
      const at = new Date(nowUnixMs - transition.msAgo).toISOString()
      return { ...transition, at }
    }),
  }
}

/** A member that was removed has applied entries. A new disk has none. */
function roleWithoutSeat(report: MemberReport | undefined): 'outsider' | 'removed' {
  return report?.appliedIndex === 0 ? 'outsider' : 'removed'
}
