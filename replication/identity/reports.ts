/** Tells from the members' statuses which of them hold the data of another group. */
import type { MemberId } from '../../common/member.ts'
import type { MemberAnswer, MemberReport } from '../operator/report.ts'
import { identityFromText, type Stamp } from './stamp.ts'

export type KnownGroup = {
  /** Undefined: the group has none yet. */
  readonly identity: string | undefined
  readonly isSealed: boolean
  /** Whether any of its members takes writes. */
  readonly isWorking: boolean
}

/**
 * The group that is meant: the pinned one, or else the one with the most members that take writes,
 * and then with the most disks. Undefined: nothing is pinned, and only empty disks answer.
 */
export function groupAmong(
  answers: readonly MemberAnswer[],
  pinned: string | undefined,
): KnownGroup | undefined {
  const used = answers.flatMap(({ report }) => (report && hasData(report) ? [report] : []))
  const of = (identity: string | undefined): MemberReport[] =>
    used.filter(({ protocolDetails }) => protocolDetails.identity === identity)
  const writable = (reports: MemberReport[]): number => reports.filter((one) => one.writable).length
  const [largest] = used
    .map(({ protocolDetails }) => of(protocolDetails.identity))
    .sort((a, b) => writable(b) - writable(a) || b.length - a.length)
  if (pinned === undefined && largest === undefined) return undefined
  const identity = pinned ?? largest?.[0]?.protocolDetails.identity
  const isSealed = of(identity).some(({ protocolDetails }) => protocolDetails.isSealed)
  return { identity, isSealed, isWorking: writable(of(identity)) > 0 }
}

/** A stranger's report is left out, so that it counts for nothing. Its problem says why. */
export function withoutStrangers(
  answers: readonly MemberAnswer[],
  group: KnownGroup | undefined,
): MemberAnswer[] {
  return answers.map((answer) => {
    const problem = answer.report && group && whyStranger(answer.report, group)
    return problem ? { ...answer, report: undefined, problem, isStranger: true } : answer
  })
}

/** Undefined: the member belongs to the group, or may join it. */
function whyStranger(report: MemberReport, group: KnownGroup): string | undefined {
  const { identity, isSealed } = report.protocolDetails
  if (identity === group.identity || !hasData(report)) return undefined
  // Until an identity is sealed, some members of its group may not know it.
  if (identity === undefined ? !group.isSealed : group.identity === undefined && !isSealed) {
    return undefined
  }
  const own = identity === undefined ? 'one without an identity' : identity
  const wanted = group.identity === undefined ? '' : `, not of ${group.identity}`
  return `its data is of another group (${own}${wanted})`
}

/** Only for a group that works. Otherwise the stranger may be its successor, and the only copy. */
export function strangerAdvice(name: string): string {
  return (
    'That data may be from before a restore, or of another marketplace. To set it aside, and ' +
    `start with an empty disk: ./agora wipe ${name}`
  )
}

/** The answers that a member's core may learn from. An empty disk chooses its group first. */
export function believedBy(
  core: { believes(from: MemberId, stamp: Stamp | undefined): boolean },
  answers: readonly MemberAnswer[],
): MemberAnswer[] {
  const isBelieved = ({ report }: MemberAnswer): boolean =>
    report !== undefined && core.believes(report.self, stampOf(report))
  for (const answer of answers) isBelieved(answer)
  return answers.filter(isBelieved)
}

function stampOf({ protocolDetails, writable }: MemberReport): Stamp | undefined {
  const { identity, isSealed } = protocolDetails
  if (identity === undefined) return undefined
  const standing = isSealed ? 'sealed' : 'learnt'
  return { identity: identityFromText(identity), standing, isWorking: writable }
}

function hasData({ appliedIndex, protocolDetails }: MemberReport): boolean {
  return appliedIndex > 0 || protocolDetails.isEmpty === false
}
