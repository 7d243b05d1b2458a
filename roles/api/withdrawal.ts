/** What a withdrawal means for an order. The pages, the mails and the command lines share it. */
import { isWithdrawable } from '../../common/orders/withdrawal.ts'
import { requestedIn, countOf, type OrderReturn } from './order-progress.ts'
import type { OrderBody, OrderUnits } from './orders.ts'

/** Those of `units` that the buyer can withdraw from, while the period lasts. */
export function withRight({ withdrawal, lines }: OrderBody, units: OrderUnits): OrderUnits {
  if (withdrawal === undefined) return []
  return lines.filter(isWithdrawable).flatMap(({ itemId }) => {
    const quantity = countOf(itemId, units)
    return quantity > 0 ? { itemId, quantity } : []
  })
}

/** Whether the seller can decline this return, or pay only a part. */
export const mayRefuse = ({ lines }: OrderBody, orderReturn: OrderReturn): boolean =>
  !orderReturn.isWithdrawal ||
  lines.some(({ itemId, exemption }) => exemption && countOf(itemId, orderReturn.lines) > 0)

/** Whether the refund of this withdrawal leaves the buyer nothing. It then includes the shipping. */
export function takesAllBack(order: OrderBody, orderReturn: OrderReturn): boolean {
  const requested = requestedIn(order, orderReturn)
  const isGone = ({ itemId, open, shipped, returned }: OrderBody['lines'][number]): boolean =>
    open + shipped - returned === countOf(itemId, requested)
  return orderReturn.isWithdrawal === true && order.lines.every(isGone)
}
