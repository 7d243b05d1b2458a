/**
 * The products group as other processes call it: one method for each rpc of products.proto. Any
 * replica answers; errors are AppErrors.
 */
import { loadService } from '../platform/rpc/proto.ts'
import { createFeedClient, type FeedClient } from '../replication/feed/client.ts'
import {
  createGroupClient,
  type GroupClient,
  type GroupClientOptions,
} from '../replication/replica/group-client.ts'
import type { ProductsDefinition } from './gen/index.ts'
import type { PartnersDefinition } from './partners/gen/index.ts'

export {
  type Change,
  type FeedClient,
  type FollowOptions,
  follow,
  fromNow,
  notACursor,
  type Page,
} from '../replication/feed/client.ts'
export type { ShownClient, ShownItem, ShownOrder } from './feed.ts'
export type * from './gen/index.ts'

export const productsProto = 'db-products/products.proto'

export type ProductsClient = GroupClient<ProductsDefinition>

export function createProductsClient(options: GroupClientOptions): ProductsClient {
  return createGroupClient(productsDefinition(), { ...options, group: 'products' })
}

export function productsDefinition(): ProductsDefinition {
  return loadService<ProductsDefinition>(productsProto, 'agora.products.v1.Products')
}

export function createProductsFeed(options: GroupClientOptions): FeedClient {
  return createFeedClient('products', options)
}

export const partnersProto = 'db-products/partners/partners.proto'

/** For the portals. */
export type PartnersClient = GroupClient<PartnersDefinition>

export function createPartnersClient(options: GroupClientOptions): PartnersClient {
  return createGroupClient(partnersDefinition(), { ...options, group: 'products' })
}

export function partnersDefinition(): PartnersDefinition {
  return loadService<PartnersDefinition>(partnersProto, 'agora.products.v1.Partners')
}
