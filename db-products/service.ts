/** The three gRPC services of a replica, made of the declared calls. */
import { productGroupName, slotStart } from '../common/product-groups.ts'
import type { Bucket } from '../platform/s3/bucket.ts'
import { CostlyCalls } from '../replication/replica/costly-calls.ts'
import { serviceOf } from '../replication/replica/handlers.ts'
import type { ReplicaService, ServiceContext } from '../replication/replica/plan.ts'
import { portalsGroupDefinition, productsDefinition } from './api.ts'
import { consortiumCalls, portalCalls, productsCalls, type ProductsCommand } from './calls.ts'
import { consortiumDefinition } from './groups/books.ts'
import type { Context } from './declare.ts'
import { SellerIndexes } from './browsing/finding/seller-indexes.ts'
import { PictureStorage } from './pictures/storage.ts'
import { IndexFollower } from './search/follower.ts'

export function productsService(
  replica: ServiceContext<ProductsCommand>,
  {
    currency,
    terms,
    isPublic,
    bucket,
  }: Pick<Context, 'currency' | 'terms' | 'isPublic'> & { readonly bucket?: Bucket | undefined },
  group = 1,
): ReplicaService {
  const follower = new IndexFollower(replica.reads, slotStart(group))
  const costlyReads = new CostlyCalls()
  const groupName = productGroupName(group)
  const context = {
    currency,
    terms,
    isPublic,
    follower,
    sellerIndexes: new SellerIndexes(),
    pictures: new PictureStorage(replica, { bucket, groupName, costlyReads }),
    groupTimeMs: () => replica.dateMs(),
  }
  const serving = { replica, context, costlyReads }
  return {
    ...serviceOf(productsDefinition(), productsCalls, serving),
    others: [
      serviceOf(portalsGroupDefinition(), portalCalls, serving),
      serviceOf(consortiumDefinition(), consortiumCalls, serving),
    ],
    upkeep: { run: () => follower.catchUp(), isReady: () => follower.isBuilt },
  }
}
