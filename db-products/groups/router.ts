/** Makes several products groups look like one: sends each call along its declared route. */
import type { Deadline } from '../../common/deadline.ts'
import { groupOfItem, groupOfNumber } from '../../common/product-groups.ts'
import { productsCalls } from '../calls.ts'
import { groupAt } from '../ask-groups.ts'
import type { HomeOf } from './homes.ts'
import type { DecidingField, ProductGroup } from '../route.ts'

type Calls = typeof productsCalls
type RoutedName = {
  [Name in keyof Calls]: Calls[Name]['route'] extends 'chosen' ? never : Name
}[keyof Calls]

/** All groups as one. It lacks the calls for which the caller has to choose the groups. */
export type Products = Pick<ProductGroup, RoutedName>

type Named = {
  readonly sellerId?: number
  readonly itemId?: string
  readonly storeId?: number
  readonly orderId?: number
}
/** Returns the number of a group. */
type Choose = (request: Named, deadline: Deadline) => number | Promise<number>

export function routeProducts(groups: readonly ProductGroup[], homeOf: HomeOf): Products {
  if (groups.length === 1) return groupAt(groups, 1)
  const choose: Readonly<Record<keyof DecidingField, Choose>> = {
    seller: ({ sellerId = 0 }, deadline) => homeOf(sellerId, deadline),
    item: ({ itemId = '' }) => groupOfItem(itemId),
    store: ({ storeId = 0 }) => groupOfNumber(storeId),
    order: ({ orderId = 0 }) => groupOfNumber(orderId),
  }
  const methods = Object.entries(productsCalls).flatMap(([name, { route }]) => {
    if (route === 'chosen') return []
    // calls.ts has checked that each route fits its request.
    const method = async (request: never, { deadline }: { readonly deadline: Deadline }) => {
      if (typeof route === 'function') return await route(groups, request, deadline)
      const group = groupAt(groups, await choose[route](request, deadline))
      return await group[name as RoutedName](request, { deadline })
    }
    return [[name, method]]
  })
  return Object.fromEntries(methods)
}
