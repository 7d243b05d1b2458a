/** What an order pays for the refund of a sale or a purchase, which names units only by their item. */
import { leftOf, postageFreedBy, refundForUnits, worthOf } from '../../../roles/api/order-money.ts'
import { countOf, unitsBy } from '../../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'

type Wanted = {
  readonly units: OrderUnits
  /** All that the sale or the purchase could still refund, with the units of failed refunds. */
  readonly unrefunded: OrderUnits
  /** `shipped`, `open`, or empty. */
  readonly from: string
}

/** In minor units. `postage` is what cancelled units free. It goes back in a refund of its own. */
type Preview = { readonly goods: number; readonly postage: number }

/** It takes the units of a failed refund first, then shipped ones, and then open ones (J13). */
export function previewOfSales(order: OrderBody, { units, unrefunded, from }: Wanted): Preview {
  if (order.isUntracked) return { goods: worthOf(order, units), postage: 0 }
  const owed = unitsBy(order, ({ itemId, open, shipped, returned }) => {
    const failed = order.owed ? countOf(itemId, unrefunded) - (open + shipped - returned) : 0
    return Math.min(failed, countOf(itemId, units))
  })
  const rest = unitsBy(order, ({ itemId }) => countOf(itemId, units), owed)
  const shipped = unitsBy(order, (line) =>
    from === 'open' ? 0 : Math.min(line.shipped - line.returned, countOf(line.itemId, rest)),
  )
  const open = unitsBy(order, (line) =>
    Math.min(line.open, countOf(line.itemId, rest) - countOf(line.itemId, shipped)),
  )
  const fresh = Math.min(refundForUnits(order, { shipped, open }), leftOf(order))
  const isPostageFixed = order.isRestored || order.soldBy || from === 'shipped'
  return {
    goods: fresh + Math.min(worthOf(order, owed), order.owed?.amount ?? 0),
    postage: isPostageFixed ? 0 : Math.min(postageFreedBy(order, open), leftOf(order) - fresh),
  }
}
