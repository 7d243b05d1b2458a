/** A replica of the products group: its state machine, its protocol (Raft), and its service. */
import type { Member } from '../common/host-port.ts'
import type { RaftMessage } from '../replication/raft/types.ts'
import type { ReplicaPlan } from '../replication/replica/plan.ts'
import { openRaft } from '../replication/transport/grpc-raft.ts'
import { partnersProto, productsProto } from './api.ts'
import { productsApplication } from './application.ts'
import type { ProductsCommand } from './commands/command.ts'
import type { ProductsReplicaConfig } from './config.ts'
import { readSettings } from './queries.ts'
import { productsService } from './service.ts'

export function productsReplica(
  config: ProductsReplicaConfig,
  self: Member,
): ReplicaPlan<ProductsCommand, RaftMessage> {
  const group = 'products'
  return {
    group,
    protocolName: 'raft',
    self,
    members: config.productDbs,
    config,
    madeWith: { currency: config.currency },
    application: productsApplication(config.currency),
    openProtocol: (seat) => openRaft(group, seat, config),
    service: (parts) => productsService(parts, config.currency),
    readSettings,
    protoFiles: [productsProto, partnersProto],
  }
}
