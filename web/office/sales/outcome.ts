/** Reports how an operator's refund ends, and then brings the page up to date. */
import type { RefundBody } from '../../../roles/api/bodies.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { type OrderRefund, reportOrderRefund, reportSaleRefund } from '../../kit/refunds/outcome.ts'
import { office } from '../office.ts'
import { reloadViews } from '../views.ts'

export function followOrder(decided: OrderBody, refund: OrderRefund): undefined {
  void reportOrderRefund(decided, { ...refund, getOrder: office.getOrder }).then(reloadViews)
}

/** `following`: the orders whose postage follows in a refund of its own. */
export function followPurchase(opened: RefundBody, following: readonly OrderBody[]): undefined {
  const { getRefund, getOrder } = office
  void reportSaleRefund(opened, { getRefund, getOrder, following }).then(reloadViews)
}
