/** Connections to the replicas of a database group, for commands that look at it or change it. */
import { closing } from '../../../platform/closing.ts'
import type { GroupAdmin } from '../../../replication/operator/client.ts'
import {
  type SequencerGroupStatus,
  sequencerGroupStatus,
} from '../../../replication/operator/sequencer-status.ts'
import { type RaftGroupStatus, raftGroupStatus } from '../../../replication/operator/raft-status.ts'
import {
  type SharingGroupStatus,
  sharingGroupStatus,
} from '../../../replication/operator/sharing-status.ts'
import { type Cluster, customersOf, productsOf } from '../cluster.ts'
import type { Member } from '../../../common/host-port.ts'
import type { MemberAnswer } from '../../../replication/operator/report.ts'
import type { DatabaseGroup, ReplicaGroup } from '../plan.ts'
import { adminOf, lastKnown } from './present.ts'

export type GroupConnection<View> = {
  readonly operator: GroupAdmin
  /** Asks all members for their state. Never rejects. */
  look(): Promise<View>
  close(): void
} & Disposable

export function connectToCustomers(cluster: Cluster): GroupConnection<SequencerGroupStatus> {
  return connect(cluster, customersOf(cluster), (answers, configured) =>
    sequencerGroupStatus({ answers, configured, nowUnixMs: Date.now() }),
  )
}

export function connectToProducts(cluster: Cluster): GroupConnection<RaftGroupStatus> {
  return connect(cluster, productsOf(cluster), raftGroupStatus)
}

/** For a group whose engine is `postgres`. */
export function connectToSharing(
  cluster: Cluster,
  group: DatabaseGroup,
): GroupConnection<SharingGroupStatus> {
  const replicas = group === 'customers' ? customersOf(cluster) : productsOf(cluster)
  return connect(cluster, replicas, sharingGroupStatus)
}

function connect<View>(
  { config }: Cluster,
  group: ReplicaGroup,
  viewOf: (answers: readonly MemberAnswer[], configured: readonly Member[]) => View,
): GroupConnection<View> {
  const operator = adminOf(config, group)
  const look = async (): Promise<View> => {
    const answers = await operator.askAll()
    const isSilent = answers.every(({ report }) => report === undefined)
    return viewOf(answers, isSilent ? lastKnown(config, group) : group.members)
  }
  return closing({ operator, look, close: () => operator.close() })
}
