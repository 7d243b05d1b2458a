/** The gRPC service of a replica. */
import type { RpcService } from '../platform/rpc/authorization.ts'
import { CostlyCalls } from '../replication/replica/costly-calls.ts'
import { serviceOf } from '../replication/replica/handlers.ts'
import type { ServiceContext } from '../replication/replica/plan.ts'
import { customersDefinition } from './api.ts'
import { customersCalls, type CustomersCommand } from './calls.ts'
import { NameIndex } from './shops/name-index.ts'

export function customersService(replica: ServiceContext<CustomersCommand>): RpcService {
  const context = { groupTimeMs: replica.dateMs, shopNames: new NameIndex() }
  const serving = { replica, context, costlyReads: new CostlyCalls() }
  return serviceOf(customersDefinition(), customersCalls, serving)
}
