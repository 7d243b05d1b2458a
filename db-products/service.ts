/** The three gRPC services of a replica, made of the declared calls. */
import { slotStart } from '../common/product-groups.ts'
import { CostlyCalls } from '../replication/replica/costly-calls.ts'
import { serviceOf } from '../replication/replica/handlers.ts'
import type { ReplicaService, ServiceContext } from '../replication/replica/plan.ts'
import { portalsGroupDefinition, productsDefinition } from './api.ts'
import { consortiumCalls, portalCalls, productsCalls, type ProductsCommand } from './calls.ts'
import { consortiumDefinition } from './consortium/books.ts'
import type { Context } from './declare.ts'
import { IndexFollower } from './search/follower.ts'

export function productsService(
  replica: ServiceContext<ProductsCommand>,
  { currency, terms }: Pick<Context, 'currency' | 'terms'>,
  group = 1,
): ReplicaService {
  const follower = new IndexFollower(replica.reads, slotStart(group))
  const context: Context = {
    currency,
    terms,
    follower,
    groupTimeMs: () => replica.groupTimeMs(),
    groupVersion: () => replica.groupVersion(),
  }
  const serving = { replica, context, costlyReads: new CostlyCalls() }
  return {
    ...serviceOf(productsDefinition(), productsCalls, serving),
    others: [
      serviceOf(portalsGroupDefinition(), portalCalls, serving),
      serviceOf(consortiumDefinition(), consortiumCalls, serving),
    ],
    upkeep: { run: () => follower.catchUp(), isReady: () => follower.isBuilt },
  }
}
