/** Connections to the replicas of a database group, for commands that look at it or change it. */
import type { Member } from '../../common/host-port.ts'
import { GroupAdmin } from '../../replication/operator/client.ts'
import {
  type SequencerGroupStatus,
  sequencerGroupStatus,
} from '../../replication/operator/sequencer-status.ts'
import { type RaftGroupStatus, raftGroupStatus } from '../../replication/operator/raft-status.ts'
import {
  type SharingGroupStatus,
  sharingGroupStatus,
} from '../../replication/operator/sharing-status.ts'
import { type Cluster, productsOf } from '../cluster.ts'
import type { DatabaseGroup } from '../plan.ts'

export type GroupConnection<View> = {
  readonly operator: GroupAdmin
  /** Asks all members for their state. Never rejects. */
  look(): Promise<View>
  close(): void
}
export type ProductsConnection = GroupConnection<RaftGroupStatus>

export function connectToCustomers(cluster: Cluster): GroupConnection<SequencerGroupStatus> {
  const configured = cluster.config.customerDbs
  return connect(cluster, 'customers', configured, (answers) =>
    sequencerGroupStatus({ answers, configured, nowUnixMs: Date.now() }),
  )
}

export function connectToProducts(cluster: Cluster): ProductsConnection {
  const configured = productsOf(cluster).members
  return connect(cluster, 'products', configured, (answers) => raftGroupStatus(answers, configured))
}

/** For a group whose engine is `postgres`. */
export function connectToSharing(
  cluster: Cluster,
  group: DatabaseGroup,
): GroupConnection<SharingGroupStatus> {
  const configured =
    group === 'customers' ? cluster.config.customerDbs : productsOf(cluster).members
  return connect(cluster, group, configured, (answers) => sharingGroupStatus(answers, configured))
}

function connect<View>(
  { config: { clusterSecret: secret } }: Cluster,
  group: string,
  members: readonly Member[],
  viewOf: (answers: Awaited<ReturnType<GroupAdmin['askAll']>>) => View,
): GroupConnection<View> {
  const operator = new GroupAdmin({ group, members, secret })
  return {
    operator,
    look: async () => viewOf(await operator.askAll()),
    close: () => operator.close(),
  }
}

/** Closes the connection when `work` has ended. */
export async function withConnection<Connection extends { close(): void }, Result>(
  connection: Connection,
  work: (connection: Connection) => Promise<Result>,
): Promise<Result> {
  try {
    return await work(connection)
  } finally {
    connection.close()
  }
}
