/** What backups need to know about the marketplace that they are of. */
import { stat } from 'node:fs/promises'
import { identityPattern } from '../../../platform/rpc/members/pin.ts'
import { type Cluster, isOnOneMachine } from '../../cluster/cluster.ts'
import type { ProcessStatus } from '../../cluster/status/status.ts'

/**
 * The id in the names of its backups: the identity of its customers group. So a restored marketplace
 * has a new one, and never thins out the backups that it has come from. Undefined: no replica that
 * takes writes has answered, or the group is about to draw its identity.
 */
export function marketplaceIdOf(processes: readonly ProcessStatus[]): string | undefined {
  const members = processes.filter(({ group, role }) => group === 'customers' && role !== 'removed')
  const { replication } = members.find((one) => one.replication?.writable) ?? {}
  const identity = replication?.protocolDetails.identity
  return typeof identity === 'string' && identityPattern.test(identity) ? identity : undefined
}

/** Whether one dead disk would take both the marketplace and what is at this path. */
export async function isOnDataDisk(cluster: Cluster, path: string): Promise<boolean> {
  if (!isOnOneMachine(cluster)) return false
  try {
    return (await stat(path)).dev === (await stat(cluster.directory.path)).dev
  } catch {
    // Whoever uses the path finds out what is wrong with it.
    return false
  }
}
