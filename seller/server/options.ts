/** What the operations for sellers work with. */
import type { FeedClient } from '../../db-products/api.ts'
import type { ProcessConfig } from '../../platform/config.ts'
import type { RoleServer } from '../../roles/server/add-operations.ts'
import type { RoleOptions } from '../../roles/server/process.ts'
import type { SellerConfig } from '../config.ts'

export type SellerOptions = RoleOptions<ProcessConfig & SellerConfig> & {
  readonly feed: Pick<FeedClient, 'read'>
}

/** What their handlers get. */
export type SellerServer = SellerOptions & RoleServer
