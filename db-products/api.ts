/**
 * The products groups as other processes call them: one method for each rpc of products.proto. Any
 * replica answers; errors are AppErrors.
 */
import { productGroupName } from '../common/product-groups.ts'
import { loadService } from '../platform/rpc/proto.ts'
import { type Since, withSince } from '../platform/rpc/since.ts'
import { createFeedClient, type FeedClient } from '../replication/feed/client.ts'
import {
  createGroupClient,
  type GroupClient,
  type GroupClientOptions,
} from '../replication/replica/group-client.ts'
import { booksOver, consortiumDefinition } from './groups/books.ts'
import type { ProductsDefinition } from './gen/index.ts'
import { mergedFeed } from './groups/feed.ts'
import { findingHomes, type HomeOf } from './groups/homes.ts'
import type { ProductGroup } from './route.ts'
import { routeProducts } from './groups/router.ts'
import type { PartnersDefinition } from './portals/gen/index.ts'

export {
  type Change,
  type FeedClient,
  type FollowOptions,
  follow,
  fromNow,
  notACursor,
  type Page,
} from '../replication/feed/client.ts'
export type { ProductsRecords } from './audit/records.ts'
export type { CommandNamed } from './calls.ts'
export type { Books } from './groups/books.ts'
export { type OfferChange, tradeShapes } from './consortium/fields.ts'
export { sharedOrderShapes } from './consortium/orders/shapes.ts'
export type { Roster, RosterEntry } from './consortium/roster.ts'
export type { CatalogueRow, DueRefund, TradeKey } from './trades/tables.ts'
export { deliveredOf, postageOwed, type Trade } from './trades/trades.ts'
export type * from './gen/index.ts'
export { PortalOrders } from './groups/portal-orders.ts'
export type { ProductGroup } from './route.ts'
export type { Products } from './groups/router.ts'
export type { ShownItem } from './items/feed.ts'
export { LISTED_MAX } from './items/listings.ts'
export { OBJECTS_AT_ONCE } from './pictures/bucket-calls.ts'
export type { ShownClient, ShownOrder } from './portals/feed.ts'
export { getWholeUpdate } from './tills/whole-update.ts'
export { entryCounter } from './ledger/book.ts'
export { idCounters } from './numbers.ts'
export { legalDetails } from './ledger/payees.ts'
export { worthOf } from './ledger/worth.ts'
export { withReturnSpread } from './orders/money/older/earlier-amounts.ts'

export const productsProto = 'db-products/products.proto'

/** The name and the price of an own item, in the tables of every version. */
export const examplePriceSql = `
  SELECT name, price::float8 AS amount FROM state.items AS item
  WHERE to_jsonb(item)->>'origin' IS NULL ORDER BY serial DESC LIMIT 1`

export type ProductsClient = GroupClient<ProductsDefinition>

export function createProductsClient(options: GroupClientOptions): ProductsClient {
  return createGroupClient(productsDefinition(), { ...options, group: 'products' })
}

/** Which requests wait for the group's upgrade, because the latest release lacks one of their fields. */
const since: Since<ProductsDefinition> = {}

export function productsDefinition(): ProductsDefinition {
  return withSince(
    loadService<ProductsDefinition>(productsProto, 'agora.products.v1.Products'),
    since,
  )
}

export type GroupsOptions = Omit<GroupClientOptions, 'members' | 'groupName'> & {
  /** The members of each group. */
  readonly groups: readonly GroupClientOptions['members'][]
}

/** The options for a client of each group. */
export function eachGroup({ groups, ...shared }: GroupsOptions): GroupClientOptions[] {
  return groups.map((members, at) => ({ ...shared, members, groupName: productGroupName(at + 1) }))
}

export function createProductsFeed(options: GroupsOptions, homeOf?: HomeOf): FeedClient {
  const feeds = eachGroup(options).map((one) => createFeedClient('products', one))
  return mergedFeed(feeds, homeOf)
}

/** The feed connects when it is first read. */
export function connectToProductGroups(options: GroupsOptions) {
  const each = eachGroup(options).map(createProductsClient)
  const homeOf = findingHomes(each)
  const feed = createProductsFeed(options, homeOf)
  return {
    each: each as readonly ProductGroup[],
    all: routeProducts(each, homeOf),
    feed,
    close() {
      for (const one of [...each, feed]) one.close()
    },
  }
}

export const portalsGroupProto = 'db-products/portals/partners.proto'

/** For the portals. */
export type PortalsGroupClient = GroupClient<PartnersDefinition>

export function createPortalsGroupClient(options: GroupClientOptions): PortalsGroupClient {
  return createGroupClient(portalsGroupDefinition(), { ...options, group: 'products' })
}

export function portalsGroupDefinition(): PartnersDefinition {
  return loadService<PartnersDefinition>(portalsGroupProto, 'agora.products.v1.Partners')
}

/** One for each group. */
export function connectToBooks(options: GroupsOptions) {
  const clients = eachGroup(options).map((one) =>
    createGroupClient(consortiumDefinition(), { ...one, group: 'products' }),
  )
  return {
    books: clients.map(booksOver),
    close() {
      for (const client of clients) client.close()
    },
  }
}
