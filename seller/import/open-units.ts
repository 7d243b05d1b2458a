/** Reads a seller's items, and the sold units that whoever counts the warehouse still finds there. */
import { orderLimits } from '../../common/orders/orders.ts'
import { allPages } from '../../common/pages.ts'
import type { CatalogueItem as OwnItem, SellerClient } from '../api.ts'
import type { PlanOptions } from './plan/types.ts'
import { listOwnItems } from './run.ts'

/** What the seller has, to compare a file with. */
export type Shop = Pick<PlanOptions, 'openUnits'> & { readonly own: readonly OwnItem[] }

/** Open orders matter only to a file with counts. */
export async function readShop(client: SellerClient, hasCounts: boolean): Promise<Shop> {
  const own = await listOwnItems(client)
  return hasCounts && own.length > 0 ? { own, openUnits: await listOpenUnits(client) } : { own }
}

/**
 * A question may stay open for long. An item that was edited meanwhile is taken as it is now. The
 * others stay as the seller has seen them, so that a count leaves their later sales sold.
 */
export function withEditsSince(seen: Shop, now: Shop): Shop {
  const earlier = new Map(seen.own.map((item) => [item.id, item]))
  const openUnits = new Map(now.openUnits)
  const own = now.own.map((item) => {
    const before = earlier.get(item.id)
    if (before?.version !== item.version) return item
    openUnits.set(item.id, seen.openUnits?.get(item.id) ?? 0)
    return before
  })
  return { own, openUnits }
}

/**
 * By item id, the units that the seller has yet to ship or to hand over. An item's `warehouse` no
 * longer includes them. The units of an order's parts do not count. Those that a store has set aside
 * lie in that store, and those that wait for one are still part of the item's stock.
 */
export async function listOpenUnits(
  client: Pick<SellerClient, 'listOrders' | 'nextPage'>,
): Promise<ReadonlyMap<string, number>> {
  const first = await client.listOrders({ state: 'open', limit: orderLimits.atOnce })
  const units = new Map<string, number>()
  const add = (id: string, more: number): void => {
    units.set(id, (units.get(id) ?? 0) + more)
  }
  for (const { lines, parts } of await allPages(first, client.nextPage)) {
    for (const { itemId, open } of lines) add(itemId, open)
    for (const { itemId, quantity } of parts.flatMap((part) => part.lines)) add(itemId, -quantity)
  }
  return new Map([...units].filter(([, count]) => count > 0))
}
