/** The lists of orders that the desk has, and how it loads more than a page of them. */
import { orderLimits } from '../../../common/orders/orders.ts'
import { withNextPages } from '../../../common/pages.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { SellerOrderQuery } from '../../../seller/api/orders.ts'
import { seller } from '../seller.ts'

/** Their numbers must fit a URL. */
export const SLIPS_MAX = 500

export const views = [
  ['open', 'Open'],
  ['pickups', 'Pickups'],
  ['returns', 'Returns'],
  ['shipped', 'Shipped'],
  ['cancelled', 'Cancelled'],
  ['all', 'All'],
] as const

export type View = (typeof views)[number][0]

const filters: Readonly<Record<View, SellerOrderQuery>> = {
  open: { state: 'open' },
  pickups: { state: 'open', delivery: 'pickup' },
  returns: { returns: 'requested' },
  shipped: { state: 'shipped' },
  cancelled: { state: 'cancelled' },
  all: {},
}

export type Sort = 'newest' | 'oldest'

/** What waits begins with the oldest, so that a new order moves no button. */
export const usualSort = (view: View): Sort =>
  view === 'open' || view === 'pickups' || view === 'returns' ? 'oldest' : 'newest'

/** A search goes through all orders: by their numbers, or else by a name or a pickup code. */
export function queryOf(view: View, sort: Sort, search: string): SellerOrderQuery {
  if (search === '') return { ...filters[view], sort: sort === 'oldest' ? sort : undefined }
  const id = search.split(/order|[\s,#]/i).filter(Boolean)
  const areNumbers = id.length > 0 && id.every((one) => /^[1-9]\d{0,14}$/.test(one))
  return areNumbers ? { id: id.map(Number), sort } : { name: search, sort }
}

/**
 * The first page of a search begins with the open pickups that match, because their buyer may stand
 * at the counter. That also finds those behind many newer orders, and codes that look like a number.
 */
export async function pageOf(
  query: SellerOrderQuery,
  search: string,
): Promise<PageBody<OrderBody>> {
  if (search === '') return await seller.listOrders(query)
  const [page, pickups] = await Promise.all([
    seller.listOrders(query),
    allThatMatch({ ...filters.pickups, name: search }, orderLimits.atOnce),
  ])
  const others = page.items.filter(({ id }) => !pickups.some((one) => one.id === id))
  return { ...page, items: [...(query.cursor ? [] : pickups), ...others] }
}

/** The first that match: all of them, or else more than `most`. */
export async function allThatMatch(query: SellerOrderQuery, most: number): Promise<OrderBody[]> {
  const first = await seller.listOrders({ ...query, limit: orderLimits.atOnce })
  return (await withNextPages(first, seller.nextPage, ({ length }) => length > most)).items
}

/** As they are now, in the order of `ids`. */
export async function ordersWith(ids: readonly number[]): Promise<OrderBody[]> {
  const found: OrderBody[] = []
  for (let at = 0; at < ids.length; at += orderLimits.atOnce) {
    const id = ids.slice(at, at + orderLimits.atOnce)
    found.push(...(await allThatMatch({ id }, id.length)))
  }
  return ids.flatMap((id) => found.find((order) => order.id === id) ?? [])
}
