/**
 * The customers group as other processes call it: one method for each rpc of customers.proto. Any
 * replica answers; errors are AppErrors.
 */
import { loadService } from '../platform/rpc/proto.ts'
import { type Since, withSince } from '../platform/rpc/since.ts'
import { createFeedClient, type FeedClient } from '../replication/feed/client.ts'
import {
  createGroupClient,
  type GroupClient,
  type GroupClientOptions,
} from '../replication/replica/group-client.ts'
import type { CustomersDefinition } from './gen/index.ts'

export type { GatedCall, PartsGate } from '../replication/replica/group-client.ts'
export { keyOfEmail, keyOfSignUp } from './accounts/attempts.ts'
export type { AuditedPurchase, AuditedRefund, CustomersRecords } from './audit.ts'
export { cartVersion } from './carts/version.ts'
export { CART_LINES_MAX } from './fields.ts'
export type * from './gen/index.ts'
export { backupAction } from './office/backups.ts'
export { idCounters } from './restored.ts'
export { CARDS_MAX } from './screening/activity.ts'
export { SESSION_LEASE_MS } from './sessions/lease.ts'

export const customersProto = 'db-customers/customers.proto'

export type CustomersClient = GroupClient<CustomersDefinition>

export function createCustomersClient(options: GroupClientOptions): CustomersClient {
  return createGroupClient(customersDefinition(), { ...options, group: 'customers' })
}

/** Which requests wait for the group's upgrade, because the latest release lacks one of their fields. */
const since: Since<CustomersDefinition> = {}

export function customersDefinition(): CustomersDefinition {
  return withSince(
    loadService<CustomersDefinition>(customersProto, 'agora.customers.v1.Customers'),
    since,
  )
}

export function createCustomersFeed(options: GroupClientOptions): FeedClient {
  return createFeedClient('customers', options)
}
