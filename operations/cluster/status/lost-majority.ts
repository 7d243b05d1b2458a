/** Finds the groups that have too few members with data, and says how that data can be reached. */
import { quorumOf } from '../../../common/member.ts'
import { isDatabaseGroup, serviceOf } from '../plan.ts'
import type { ProcessStatus } from './status.ts'

type MemberState = {
  /** Undefined if the member does not answer. */
  readonly appliedIndex?: number | undefined
  /** The same in the customers group, which counts from 0. */
  readonly appliedUpTo?: number | undefined
  readonly role?: string | undefined
}

const withoutVote: readonly unknown[] = ['joining', 'learner', 'outsider', 'removed']

export const salvageAdvice =
  'If a majority of the disks is lost for good, wipe nothing, and save what is left: ' +
  './agora backup --salvage FILE'

/** Whether some members answer with their data, but too few to continue. Empty disks do not count. */
export function lacksMajority(group: {
  readonly writable: boolean
  readonly members: readonly MemberState[]
}): boolean {
  const voters = group.members.filter(({ role }) => !withoutVote.includes(role))
  const withData = voters.filter(
    ({ appliedUpTo = -1, appliedIndex = appliedUpTo + 1 }) => appliedIndex > 0,
  ).length
  return !group.writable && withData > 0 && withData < quorumOf(voters.length)
}

/** Their names. A group that keeps its data in a PostgreSQL of the operator's is never among them. */
export function groupsWithoutMajority(processes: readonly ProcessStatus[]): string[] {
  const replicas = processes.filter(({ group }) => isDatabaseGroup(group))
  return [...new Set(replicas.map(serviceOf))].filter((name) => {
    const members = replicas.filter((one) => serviceOf(one) === name)
    const reports = members.map((one) => one.replication)
    if (reports.some((report) => report?.protocol === 'postgres')) return false
    return lacksMajority({
      writable: reports.some((report) => report?.writable),
      members: members.map(({ role, replication }) => ({
        role,
        appliedIndex: replication?.appliedIndex,
      })),
    })
  })
}

export function tooFewMembers(group: string): string {
  return `${group}: too few members answer with their data. Start those that are stopped. ${salvageAdvice}`
}
