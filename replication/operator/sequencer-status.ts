/**
 * The state of the customers group, from what its members report. It has no leader, so each member
 * is asked about itself. When members disagree about the view, the status shows all their views.
 */
import { formatHostPort, type Member } from '../../common/host-port.ts'
import { type MemberId, quorumOf } from '../../common/member.ts'
import { standings } from '../sequencer/wire/message.ts'
import { describeTransfer, type MemberAnswer, type MemberReport, ownAnswer } from './report.ts'

export type SequencerGroupStatus = {
  readonly protocol: 'sequencer'
  /** Whether any member accepts writes. If none does, `reason` says why. */
  readonly writable: boolean
  readonly reason: string
  readonly configured: number
  /** How many members a view needs. */
  readonly quorum: number
  /** The group has had a view before: it is not new. */
  readonly isFounded: boolean
  /** The views that members report, the most frequent first. More than one: they disagree. */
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
  /** Why it does not answer; empty when it does. */
  readonly problem: string
  readonly state: Details['state']
  readonly condition: Details['condition']
  /** An alias of `condition`. */
  readonly standing: string | undefined
  readonly view: string | undefined
  readonly promised: string | undefined
  readonly installed: string | undefined
  readonly incarnation: number | undefined
  readonly receivedUpTo: number | undefined
  readonly stableUpTo: number | undefined
  readonly deliveredUpTo: number | undefined
  /** In its database. */
  readonly appliedUpTo: number | undefined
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
  const reports = answers.flatMap(({ report }) =>
    report?.protocol === 'sequencer' ? [report] : [],
  )
  const details = reports.map(({ protocolDetails }) => protocolDetails)
  const writable = reports.some((report) => report.writable)
  // A member that looks for the others knows more than one that waits for its own disk.
  const gathering = reports.find(({ protocolDetails }) => protocolDetails.state === 'gather')
  const reason = (gathering ?? reports[0])?.reason ?? 'no member answers'
  return {
    protocol: 'sequencer',
    writable,
    reason: writable ? '' : reason,
    configured: configured.length,
    quorum:
      details.find(({ quorum }) => quorum !== undefined)?.quorum ?? quorumOf(configured.length),
    isFounded: details.some(({ installed }) => installed !== undefined),
    views: viewsOf(reports),
    members: configured.map((member) => memberStatus(member, reports, group)),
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

function memberStatus(
  member: Member,
  reports: readonly MemberReport[],
  { answers, nowUnixMs }: GroupAnswers,
): SequencerMemberStatus {
  const { report, problem, at = member } = ownAnswer(answers, member.id, member)
  const details = report?.protocolDetails
  const opinions = reports.flatMap(({ self, members }) => {
    const seen = members.find(({ id }) => id === member.id)
    return seen === undefined || self === member.id ? [] : [{ self, ...seen }]
  })
  return {
    id: member.id,
    address: formatHostPort(at),
    problem,
    state: details?.state,
    condition: details?.condition,
    standing: details?.condition && standings[details.condition],
    view: details?.viewId,
    promised: details?.promised,
    installed: details?.installed,
    incarnation: details?.incarnation,
    receivedUpTo: details?.receivedUpTo,
    stableUpTo: details?.stableUpTo,
    deliveredUpTo: details?.deliveredUpTo,
    // The log counts from 1, and 0 means none.
    appliedUpTo: report && report.appliedIndex - 1,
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
