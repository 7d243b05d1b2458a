/** Reports how an operator's refund ends, and then brings the page up to date. */
import type { RefundBody } from '../../../roles/api/bodies.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { type OrderRefund, reportOrderRefund, reportSaleRefund } from '../../kit/refunds/outcome.ts'
import { call } from '../office.ts'
import { reloadViews } from '../views.ts'

const getOrder = (id: number): Promise<OrderBody> => call('GET /v1/orders/{id}', id)
const getRefund = (id: string): Promise<RefundBody> => call('GET /v1/refunds/{id}', id)

export function followOrder(decided: OrderBody, refund: OrderRefund): undefined {
  void reportOrderRefund(decided, { ...refund, getOrder }).then(reloadViews)
}

/** `following`: the orders whose postage follows in a refund of its own. */
export function followPurchase(opened: RefundBody, following: readonly OrderBody[]): undefined {
  void reportSaleRefund(opened, { getRefund, getOrder, following }).then(reloadViews)
}
