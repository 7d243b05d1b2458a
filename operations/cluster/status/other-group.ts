/** Finds the groups in whose place only another group answers, for `status`, `doctor` and `up`. */
import { knownMembers, pinnedIdentity } from '../../../platform/rpc/members/known-members.ts'
import {
  describeOtherGroup,
  isOfOtherGroup,
  workingGroups,
} from '../../../platform/rpc/members/other-group.ts'
import type { Cluster } from '../cluster.ts'
import { onMachine } from '../groups/present.ts'
import { type ReplicaGroup, replicaGroups, serviceOf } from '../plan.ts'
import type { ProcessStatus, Warning } from './status.ts'

type OtherGroup = { readonly group: string; readonly found: string; readonly advice: string }

/** Asks only the groups that `processes` leave in doubt. Never rejects. */
export async function otherGroups(
  processes: readonly ProcessStatus[],
  { config }: Pick<Cluster, 'config'>,
): Promise<OtherGroup[]> {
  const check = async (group: ReplicaGroup): Promise<OtherGroup[]> => {
    const machine = onMachine(config, group)
    const own = { ...machine, pinned: pinnedIdentity(machine), known: knownMembers(machine) }
    if (own.pinned === undefined && own.known === undefined) return []
    const isWorking = ({ replication }: ProcessStatus): boolean =>
      replication?.writable === true &&
      (replication.protocolDetails.identity ?? undefined) === own.pinned
    if (processes.some((one) => serviceOf(one) === group.name && isWorking(one))) return []
    const working = await workingGroups(machine, group.kind)
    const [other] = working
    if (other === undefined || !working.every((told) => isOfOtherGroup(told, own))) return []
    return [{ group: group.name, ...describeOtherGroup(group.name, other, own.pinned) }]
  }
  return (await Promise.all(replicaGroups(config).map(check))).flat()
}

/** For `up`: a line for each such group, by its name. */
export async function otherGroupNotes(
  processes: readonly ProcessStatus[],
  cluster: Pick<Cluster, 'config'>,
): Promise<Map<string, string>> {
  const others = await otherGroups(processes, cluster)
  return new Map(others.map(({ group, found, advice }) => [group, `${found}\n  → ${advice}`]))
}

/** Adds a warning to the replicas of each such group. Call it after withWarnings(). */
export async function withOtherGroups(
  processes: readonly ProcessStatus[],
  cluster: Pick<Cluster, 'config'>,
): Promise<ProcessStatus[]> {
  const others = await otherGroups(processes, cluster)
  return processes.map((process) => {
    const added = others
      .filter(({ group }) => group === serviceOf(process))
      .map(({ found, advice }): Warning => ({ kind: 'identity', found, advice }))
    return { ...process, warnings: [...added, ...(process.warnings ?? [])] }
  })
}
