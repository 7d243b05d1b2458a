/** Which products group gets a call, if there are several. Each call of products.proto has a route. */
import type { Deadline } from '../common/deadline.ts'
import type { GroupClient } from '../replication/replica/group-client.ts'
import type { ProductsDefinition } from './gen/index.ts'

/** One group. */
export type ProductGroup = Omit<GroupClient<ProductsDefinition>, 'close'>

/** The routes that lead to one group, and the field of the request that decides it. */
export type DecidingField = {
  /** The seller's home (groups/homes.ts). */
  readonly seller: 'sellerId'
  /** The group that the id names. */
  readonly item: 'itemId'
  readonly store: 'storeId'
  readonly order: 'orderId'
}

/** Asks several groups, and merges their replies. ask-groups.ts has the parts for that. */
type Gather<Request, Reply> = (
  groups: readonly ProductGroup[],
  request: Request,
  deadline: Deadline,
) => Promise<Reply>

/** `chosen`: the caller picks the group, so `Products` lacks the call. */
export type Route = keyof DecidingField | 'chosen' | Gather<never, unknown>

/** The routes that are possible for an rpc. */
type RouteOf<Rpc> = Rpc extends (request: infer Request, options: never) => Promise<infer Reply>
  ? RouteByField<keyof Request> | 'chosen' | Gather<Request, Reply>
  : never

type RouteByField<Field> = {
  [Name in keyof DecidingField]: DecidingField[Name] extends Field ? Name : never
}[keyof DecidingField]

/** For each rpc of products.proto, a route that fits its request and its reply. */
export type Routes = {
  readonly [Name in Exclude<keyof ProductGroup, 'getStatus'>]: {
    readonly route: RouteOf<ProductGroup[Name]>
  }
}

/** The calls of a service that has no router. */
export type Unrouted = Readonly<Record<string, { readonly route: undefined }>>
