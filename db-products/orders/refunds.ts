/**
 * Orders and the refunds of the customers group. An order makes a refund due, a buyer server opens
 * it there, and it is counted here when the buyer has the money. A refund of a sale, or by the
 * operator, begins there. Its order follows when it is counted.
 */
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import { parseOrderRefundId } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import {
  counting,
  keptOf,
  openOf,
  putOrder,
  senderOfOrder,
  withCancellation,
  withRefund,
} from './rows.ts'
import { type SellerOrderRow, sellerOrders, type Units } from './tables.ts'
import { atMost, minus } from './units.ts'

export const orderRefundCalls = {
  /** The customers group has this refund now. A repeat changes nothing. */
  closeOrderRefund: command('closeOrderRefund', {
    since: 12,
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({ refundId: field.purchaseId }),
    async apply({ refundId }, tables) {
      const { orderId: id = 0 } = parseOrderRefundId(refundId) ?? {}
      const order = await tables.get(sellerOrders, { id })
      const refunds = order?.refunds.filter((due) => due.id !== refundId) ?? []
      if (order !== undefined) putOrder({ ...order, refunds }, tables)
      return succeed({})
    },
    reply: () => ({}),
  }),
}

export const ordersOfPurchaseSql =
  'SELECT * FROM state.seller_orders WHERE purchase_id = $1 ORDER BY id'

export type Repaid = {
  readonly refundId: string
  readonly purchaseId: string
  readonly lines: readonly Units[]
  /** The senders whose postage it includes. */
  readonly postageOf: readonly string[]
}

/** Whether the order has made this refund, and so has moved its units already. */
export function isRefundOf({ id, refund_count }: SellerOrderRow, refundId: string): boolean {
  const named = parseOrderRefundId(refundId)
  return named?.orderId === id && named.number <= refund_count
}

/** Counts a refund in the orders of its purchase. Returns them all, as they are then. */
export async function countInOrders(
  repaid: Repaid,
  tables: TableSession,
): Promise<SellerOrderRow[]> {
  const { rows } = await tables.select(ordersOfPurchaseSql, [repaid.purchaseId])
  return (rows as SellerOrderRow[]).map((order) => {
    const lines = atMost(repaid.lines, order.lines)
    const hasPostage = repaid.postageOf.includes(senderOfOrder(order))
    if (lines.length === 0 && !hasPostage) return order
    const postage_state = hasPostage ? 'refunded' : order.postage_state
    const counted = counting({ ...order, postage_state }, 'refunded', lines)
    return putOrder(
      isRefundOf(order, repaid.refundId) ? counted : following(counted, lines),
      tables,
    )
  })
}

/** Such a refund is for shipped units first. Beyond those, nobody needs to ship what it repays. */
function following(order: SellerOrderRow, repaid: readonly Units[]): SellerOrderRow {
  const back = atMost(repaid, keptOf(order))
  const returned = counting(order, 'returned', back)
  const lines = atMost(minus(repaid, back), openOf(order))
  if (lines.length === 0) return returned
  const reason = 'It was refunded before it was delivered.'
  const cancelled = withCancellation(returned, { lines, by: 'marketplace', reason })
  return withRefund(cancelled, { lines: [], isRestocked: false, reason })
}
