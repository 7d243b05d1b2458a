/** What backups need to know about the marketplace that they are of. */
import { createHash } from 'node:crypto'
import { stat } from 'node:fs/promises'
import { identityPattern } from '../../platform/rpc/members/pin.ts'
import { reasonsKeyOf } from '../../platform/secrets/cluster-secret.ts'
import { type Cluster, isOnOneMachine } from '../cluster.ts'
import type { ProcessStatus } from '../status/status.ts'

/**
 * The id in the names of its backups: the identity of its customers group. So a restored marketplace
 * has a new one, and never thins out the backups that it has come from. Undefined: no replica that
 * takes writes has answered.
 */
export function marketplaceIdOf(
  { config }: Pick<Cluster, 'config'>,
  processes: readonly ProcessStatus[],
): string | undefined {
  const { replication } =
    processes.find((one) => one.group === 'customers' && one.replication?.writable) ?? {}
  if (replication === undefined) return undefined
  const { identity } = replication.protocolDetails
  if (typeof identity === 'string' && identityPattern.test(identity)) return identity
  // A group of 0.4.0 has no identity until it is upgraded.
  const hash = createHash('sha256').update(reasonsKeyOf(config.clusterSecret)).update('backups')
  return hash.digest('hex').slice(0, 12)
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
