/** The gRPC service of a replica. */
import type { RpcService } from '../platform/rpc/authorization.ts'
import { serviceOf } from '../replication/replica/handlers.ts'
import type { ServiceContext } from '../replication/replica/plan.ts'
import { customersDefinition } from './api.ts'
import { customersCalls, type CustomersCommand } from './calls.ts'

export function customersService(replica: ServiceContext<CustomersCommand>): RpcService {
  const context = { groupTimeMs: replica.groupTimeMs }
  return serviceOf(customersDefinition(), customersCalls, { replica, context })
}
