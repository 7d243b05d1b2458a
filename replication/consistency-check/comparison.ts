/**
 * Compares the hashes that the members have reported for one position of the log.
 *
 * Only a majority of all members decides whose rows are right. Two majorities share a member, so
 * there is never more than one, and every replica that gets enough reports comes to the same
 * result.
 */
import { type MemberId, quorumOf } from '../../common/member.ts'
import type { LogIndex } from '../replicated-log.ts'
import type { AppliedAt } from '../state-machine/group-commands.ts'
import type { StateReport } from '../state-machine/state-hash.ts'

export type Differing = { readonly member: MemberId; readonly tables: readonly string[] }

export type Comparison = {
  /**
   * open      too few members have reported yet
   * settled   a majority has the same rows
   * split     there cannot be a majority, because these tables differ
   * unlike    there cannot be a majority, because members run versions with different tables
   */
  readonly outcome: 'open' | 'settled' | 'split' | 'unlike'
  /** The majority. Without one, everybody who has reported. */
  readonly equal: readonly MemberId[]
  /** Members whose rows differ from the majority's, and in which tables. */
  readonly differing: readonly Differing[]
  /** Members with other tables or columns than the majority: their rows cannot be compared. */
  readonly unlike: readonly MemberId[]
  readonly missing: readonly MemberId[]
  /** Tables in which members with the same columns differ. */
  readonly tables: readonly string[]
}

/** For people, as JSON. */
export type CheckStatus = Comparison & {
  readonly position: number
  /** Group time, Unix ms, when the hash was applied. Undefined: before this process started. */
  readonly orderedAtMs: number | undefined
  /** Members that differed at this check or an earlier one, and have not agreed since. */
  readonly diverged?: readonly MemberId[]
}

type Check = {
  readonly position: LogIndex
  readonly orderedAtMs: number | undefined
  readonly reports: Map<MemberId, StateReport>
  comparison: Comparison | undefined
}

/** Reports for earlier checks are ignored. */
export const recentChecksMax = 8

/** The latest checks. In memory only: after a restart a check may never get enough reports. */
export class RecentChecks {
  /** By position, ascending. */
  #checks: Check[] = []

  begin({ position, groupTimeMs }: AppliedAt): void {
    this.#add(position, groupTimeMs)
  }

  /** Undefined if the check is too long ago, or the member has reported before. */
  addReport(
    member: MemberId,
    { position, report }: { readonly position: LogIndex; readonly report: StateReport },
    members: readonly MemberId[],
  ): Comparison | undefined {
    const check =
      this.#checks.find((one) => one.position === position) ?? this.#add(position, undefined)
    if (check === undefined || check.reports.has(member)) return undefined
    check.reports.set(member, report)
    check.comparison = compareReports(members, check.reports)
    return check.comparison
  }

  /** The latest check that any member has reported for. */
  latest(): CheckStatus | undefined {
    for (const { position, orderedAtMs, comparison } of this.#checks.toReversed()) {
      if (comparison !== undefined) return { position, orderedAtMs, ...comparison }
    }
    return undefined
  }

  #add(position: LogIndex, orderedAtMs: number | undefined): Check | undefined {
    const oldest = this.#checks[0]
    const isOld = oldest !== undefined && position < oldest.position
    if (isOld && this.#checks.length >= recentChecksMax) return undefined
    const check: Check = { position, orderedAtMs, reports: new Map(), comparison: undefined }
    this.#checks.push(check)
    this.#checks.sort((a, b) => a.position - b.position)
    if (this.#checks.length > recentChecksMax) this.#checks.shift()
    return check
  }
}

/** Ignores reports of anybody who is not among `members`. */
export function compareReports(
  members: readonly MemberId[],
  reports: ReadonlyMap<MemberId, StateReport>,
): Comparison {
  const reported = members.flatMap((member) => {
    const report = reports.get(member)
    return report === undefined ? [] : [{ member, report }]
  })
  const missing = members.filter((member) => !reports.has(member))
  const tables = differingTables(reported.map(({ report }) => report))
  const largest = largestGroup(reported)
  const quorum = quorumOf(members.length)
  if (largest === undefined || largest.members.length < quorum) {
    const isHopeless = (largest?.members.length ?? 0) + missing.length < quorum
    const outcome = isHopeless ? (tables.length > 0 ? 'split' : 'unlike') : 'open'
    const equal = reported.map(({ member }) => member)
    return { outcome, equal, differing: [], unlike: [], missing, tables }
  }
  const others = reported.filter(({ member }) => !largest.members.includes(member))
  const comparable = others.filter(({ report }) => report.shape === largest.report.shape)
  return {
    outcome: 'settled',
    equal: largest.members,
    differing: comparable.map(({ member, report }) => ({
      member,
      tables: differingTables([largest.report, report]),
    })),
    unlike: others.filter((one) => !comparable.includes(one)).map(({ member }) => member),
    missing,
    tables,
  }
}

type Reported = { readonly member: MemberId; readonly report: StateReport }
type EqualMembers = { readonly report: StateReport; readonly members: readonly MemberId[] }

function largestGroup(reported: readonly Reported[]): EqualMembers | undefined {
  const groups: { report: StateReport; members: MemberId[] }[] = []
  for (const { member, report } of reported) {
    const group = groups.find((other) => isSame(other.report, report))
    if (group === undefined) groups.push({ report, members: [member] })
    else group.members.push(member)
  }
  return groups.sort((a, b) => b.members.length - a.members.length)[0]
}

function isSame(a: StateReport, b: StateReport): boolean {
  return a.shape === b.shape && differingTables([a, b]).length === 0
}

/** Tables that differ between reports of the same shape. */
function differingTables(reports: readonly StateReport[]): string[] {
  const differing = new Set<string>()
  const firstOf = new Map<string, StateReport>()
  for (const report of reports) {
    const first = firstOf.getOrInsert(report.shape, report)
    for (const table of Object.keys({ ...first.hashes, ...report.hashes })) {
      if (first.hashes[table] !== report.hashes[table]) differing.add(table)
    }
  }
  return [...differing].sort()
}
