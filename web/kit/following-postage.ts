/** The refund of a sale or a purchase may cancel open units, and so lower an order's postage. */
import { postageFreedBy } from '../../roles/api/order-money.ts'
import { countOf, unitsBy } from '../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../roles/api/orders.ts'

/** In minor units. It goes back in a refund of its own. Unless `from` is `open`, J13 holds. */
export function postageFollowing(order: OrderBody, refunded: OrderUnits, from: string): number {
  // A refund makes up for a failed one first, whose units the order does not show.
  if (order.isRestored || order.soldBy || order.owed) return 0
  const cancelled = unitsBy(order, ({ itemId, open, shipped, returned }) =>
    Math.min(open, countOf(itemId, refunded) - (from === 'open' ? 0 : shipped - returned)),
  )
  return from === 'shipped' ? 0 : postageFreedBy(order, cancelled)
}
