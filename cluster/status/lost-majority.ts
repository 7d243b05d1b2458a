/** Finds the groups that have too few members with data, and says how that data can be reached. */
import { quorumOf } from '../../common/member.ts'
import { isDatabaseGroup, serviceOf } from '../plan.ts'
import type { ProcessStatus } from './status.ts'

type MemberState = {
  /** Undefined if the member does not answer. */
  readonly appliedIndex: number | undefined
  readonly role?: string
}

export const salvageAdvice =
  'If a majority of the disks is lost for good, wipe nothing, and save what is left: ' +
  './agora backup --salvage FILE'

/** Whether some members answer with their data, but too few to continue. Empty disks do not count. */
export function lacksMajority(group: {
  readonly writable: boolean
  readonly members: readonly MemberState[]
}): boolean {
  const voters = group.members.filter(({ role }) => role !== 'learner' && role !== 'removed')
  const withData = voters.filter(({ appliedIndex = 0 }) => appliedIndex > 0).length
  return !group.writable && withData > 0 && withData < quorumOf(voters.length)
}

/** Their names. A group that keeps its data in a PostgreSQL of the operator's is never among them. */
export function groupsWithoutMajority(processes: readonly ProcessStatus[]): string[] {
  const replicas = processes.filter(({ group }) => isDatabaseGroup(group))
  return [...new Set(replicas.map(serviceOf))].filter((name) => {
    const reports = replicas.filter((one) => serviceOf(one) === name).map((one) => one.replication)
    if (reports.some((report) => report?.protocol === 'postgres')) return false
    return lacksMajority({
      writable: reports.some((report) => report?.writable),
      members: reports.map((report) => ({ appliedIndex: report?.appliedIndex })),
    })
  })
}

export function tooFewMembers(group: string): string {
  return `${group}: too few members answer with their data. Start those that are stopped. ${salvageAdvice}`
}
