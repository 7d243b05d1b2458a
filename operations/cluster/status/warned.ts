/** The state of all processes with their warnings, as `./agora status` shows it. */
import type { Cluster } from '../cluster.ts'
import { staleSettings } from '../settings/stale.ts'
import { withLostPayments } from './lost-payments.ts'
import { withMisfits } from './misfits.ts'
import { withOtherGroups } from './other-group.ts'
import { withPurchases } from './purchases.ts'
import { type ProcessStatus, readStatus } from './status.ts'
import { situationOf, withStaleSettings, withWarnings } from './warnings.ts'

/** `seen`: what readStatus() has just returned. */
export async function warnedStatus(
  cluster: Cluster,
  seen?: readonly ProcessStatus[],
): Promise<ProcessStatus[]> {
  const processes = await withPurchases(seen ?? (await readStatus(cluster)), cluster)
  const warned = await withOtherGroups(withWarnings(processes, situationOf(cluster)), cluster)
  const all = await withMisfits(await withLostPayments(warned, cluster), cluster)
  return withStaleSettings(all, staleSettings(cluster.directory))
}
