/** A replica of the products group: its state machine, its protocol (Raft), and its service. */
import type { Member } from '../common/host-port.ts'
import { productGroupName } from '../common/product-groups.ts'
import { openBucket } from '../platform/s3/bucket.ts'
import type { Stamped } from '../replication/identity/stamp.ts'
import type { RaftMessage } from '../replication/raft/types.ts'
import type { ReplicaPlan } from '../replication/replica/plan.ts'
import { openRaft } from '../replication/transport/grpc-raft.ts'
import { examplePriceSql, portalsGroupProto, productsProto } from './api.ts'
import { productsApplication } from './application.ts'
import type { ProductsCommand } from './calls.ts'
import type { ProductsReplicaConfig } from './config.ts'
import { consortiumProto } from './groups/books.ts'
import { watchBucket } from './pictures/watch.ts'
import { productsService } from './service.ts'

/**
 * Settings of the read connections. Each query has one index that suits it, whatever it asks for.
 * The timeout keeps a slow one from holding up others.
 */
const readSettings = {
  enable_seqscan: 'off',
  random_page_cost: '1.1',
  statement_timeout: '1s',
} as const

export function productsReplica(
  config: ProductsReplicaConfig,
  self: Member,
  { number, members } = { number: 1, members: config.productDbs },
): ReplicaPlan<ProductsCommand, Stamped<RaftMessage>> {
  const group = 'products'
  const { currency, currencyDecimals } = config
  const bucket = config.pictureBucket && openBucket(config.pictureBucket)
  return {
    group,
    groupName: productGroupName(number),
    protocolName: 'raft',
    self,
    members,
    config,
    madeWith: { currency, currencyDecimals, ...(number > 1 && { productGroup: number }) },
    prices: { config, exampleSql: examplePriceSql },
    application: productsApplication(currency, number),
    openProtocol: (seat) => openRaft(group, seat, config),
    service(parts) {
      const details = watchBucket(parts, productGroupName(number), config.pictureBucket)
      const options = { currency, terms: config.saleTerms, isPublic: config.isPublic, bucket }
      return productsService({ ...parts, details }, options, number)
    },
    readSettings,
    protoFiles: [productsProto, portalsGroupProto, consortiumProto],
  }
}
