/** The mix `shop` after years of trade, while replicas compare their rows, beside a new marketplace. */
import { adminOf } from '../../../../operations/cluster/groups/present.ts'
import { withDeadline } from '../../../../operations/cluster/office/calls.ts'
import {
  type PlannedProcess,
  planCluster,
  replicaGroups,
} from '../../../../operations/cluster/plan.ts'
import { askReplica, readReplication } from '../../../../operations/cluster/status/status.ts'
import { closing } from '../../../../platform/closing.ts'
import { gatherCrowd, type Market, newWholeCluster, openFilled, openWhole } from '../market.ts'
import type { Figures, Row, Side } from '../row.ts'

/** The small one has its items, but no orders and no photos. */
export function openOldOrNew(side: Side): Promise<Market> {
  if (side.isLarge) return openFilled(side, newWholeCluster(side))
  return openWhole(side, { items: side.size.items })
}

export async function history(market: Market): Promise<Row[]> {
  const { target, loadMs, isLarge, miss } = market
  const { config } = target.cluster
  const trade = await gatherCrowd(market, 'shop', 10)
  await trade(2 * loadMs, 0)
  /** For one replica of each group, the time that it had spent on comparing after the last run. */
  const spentMs = new Map<PlannedProcess, number>()
  for (const group of replicaGroups(config)) {
    // A single member has nobody to compare with.
    if (group.members.length === 1) continue
    const replica = planCluster(config).find((plan) => plan.group === group.kind)
    if (replica !== undefined) spentMs.set(replica, 0)
    using admin = closing(adminOf(config, group))
    if (isLarge) await admin.compareRows({ inBackground: true }, withDeadline().deadline)
  }
  const measure = async (): Promise<Figures> => {
    // Without a warm-up, which would hide a step that has fallen due during the pause.
    const { summary, elections } = await trade(0, loadMs)
    if (elections > 0) miss('no election takes place while rows are compared')
    const figures: Record<string, number> = { 'calls/s': summary.callsPerSecond }
    for (const [replica, beforeMs] of spentMs) {
      // In both marketplaces, because a replica whose metrics are read starts a timer.
      const afterMs = await readComparingMs(replica)
      spentMs.set(replica, afterMs)
      if (!isLarge) continue
      figures[`${replica.name} compares, % of a core`] = (100 * (afterMs - beforeMs)) / loadMs
      const { replication } = await readReplication(replica)
      if (!replication?.checkPass?.current) miss(`${replica.name} compares rows during all runs`)
    }
    return figures
  }
  return [{ title: 'the mix `shop`', measure }]
}

/** It includes waiting for a core, so the processor time is at most that. */
async function readComparingMs(replica: PlannedProcess): Promise<number> {
  const { metrics } = await askReplica(replica, { metrics: true, timeoutMs: 30_000 })
  return 1_000 * Number(/^agora_replica_state_hash_seconds_sum\S* (.+)/m.exec(metrics)?.[1] ?? 0)
}
