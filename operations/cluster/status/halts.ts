/** Finds the groups with replicas that have halted, says what to do, and names the blocks. */
import { adviceOn, describeHalt, runbook } from '../../../replication/halt/halt.ts'
import { notMemberReason } from '../../../replication/replica/status.ts'
import { serviceOf } from '../plan.ts'
import type { ProcessStatus } from './status.ts'

export type HaltedGroup = {
  readonly group: string
  readonly found: string
  readonly advice: string
}

/** One for each group, about its earliest halt. */
export function haltedGroups(processes: readonly ProcessStatus[]): HaltedGroup[] {
  return [...new Set(processes.map(serviceOf))].flatMap((group) => {
    const members = processes.filter((one) => serviceOf(one) === group && one.role !== 'removed')
    const [halt] = members
      .flatMap(({ replication }) => replication?.halt ?? [])
      .sort(
        (a, b) =>
          a.index - b.index || Number(b.error !== undefined) - Number(a.error !== undefined),
      )
    if (halt === undefined) return []
    const ahead = members.find(({ replication }) => (replication?.appliedIndex ?? 0) >= halt.index)
    const advice =
      ahead === undefined || halt.error === undefined
        ? adviceOn(halt, group)
        : `${ahead.name} has passed this entry. Install its build on the halted replicas. ` +
          `If they have that build, wipe them (${runbook})`
    return [{ group, found: describeHalt(halt), advice }]
  })
}

export function haltNote({ group, found, advice }: HaltedGroup): string {
  return `${group}: ${found}\n  ${advice}.`
}

/** One for each type of command that a member of a group has blocked. */
export function blockNotes(processes: readonly ProcessStatus[]): string[] {
  const notes = processes.flatMap((process) => {
    const { replication, role } = process
    if (replication === undefined || role === 'removed' || notMemberReason(replication)) return []
    const group = serviceOf(process)
    return (replication.blocked ?? []).map(
      (type) =>
        `${group}: ${type} is blocked until a corrected build runs\n` +
        `  To end that now: ./agora unblock ${group} ${type}`,
    )
  })
  return [...new Set(notes)]
}
