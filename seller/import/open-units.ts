/** Finds the units that are sold, but that a seller who counts the warehouse still finds there. */
import { orderLimits } from '../../common/orders/orders.ts'
import { allPages } from '../../common/pages.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import type { SellerClient } from '../api.ts'

/**
 * By item id, the units that the seller has yet to ship or to hand over. An item's `warehouse` no
 * longer includes them.
 */
export async function listOpenUnits(
  client: Pick<SellerClient, 'listOrders' | 'nextPage'>,
): Promise<ReadonlyMap<string, number>> {
  const first = await client.listOrders({ state: 'open', limit: orderLimits.atOnce })
  return openUnitsOf(await allPages(first, client.nextPage))
}

/**
 * The units of an order's parts do not count. Those that a store has set aside lie in that store,
 * and those that wait for one are still part of the item's stock.
 */
export function openUnitsOf(
  orders: readonly Pick<OrderBody, 'lines' | 'parts'>[],
): ReadonlyMap<string, number> {
  const units = new Map<string, number>()
  const add = (id: string, more: number): void => {
    units.set(id, (units.get(id) ?? 0) + more)
  }
  for (const { lines, parts } of orders) {
    for (const { itemId, open } of lines) add(itemId, open)
    for (const { itemId, quantity } of parts.flatMap((part) => part.lines)) add(itemId, -quantity)
  }
  return new Map([...units].filter(([, count]) => count > 0))
}
