/** `./agora kill leader`: finds the process that this word stands for. */
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { serviceOf } from '../plan.ts'
import { readStatus } from '../status/status.ts'

/** The name of the first products group's leader, or an exit code after saying that it has none. */
export async function findLeader(cluster: Cluster): Promise<string | ExitCode> {
  const leader = (await readStatus(cluster, 'products')).find(
    (one) => serviceOf(one) === 'products' && one.replication?.protocolDetails.role === 'leader',
  )
  if (leader !== undefined) return leader.name
  say(`The products group has no leader now. To see why: ./agora status${cluster.directory.flag}`)
  return exitCodes.unavailable
}
