/**
 * Counts a refund in its order, once the buyer has the money. An order lists a refund until then. If
 * the payment service declines it, the order goes on owing that money (money.ts).
 */
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import {
  noRebate,
  orderRefundId,
  parseOrderRefundId,
  type Rebate,
  type RefundDecision,
} from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { mailChanges } from '../mail/orders.ts'
import { serialNumber } from '../stores/access.ts'
import { debtOf, grantedOf, owedOf, withRebate } from './money.ts'
import { counting, putOrder, putOwing, senderOfOrder } from './rows.ts'
import { decisionsSinceVersion, type SellerOrderRow, sellerOrders, type Units } from './tables.ts'
import { catchingUp, following, followingRefunds } from './undecided-refunds.ts'
import { atMost, minus, plus } from './units.ts'

export const orderRefundCalls = {
  /** This refund has ended. A repeat changes nothing. */
  closeOrderRefund: command('closeOrderRefund', {
    since: 12,
    mustApply: true,
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({ refundId: field.purchaseId, orderId: unlessEmpty(serialNumber) }),
    async apply({ refundId, orderId }, tables) {
      const id = orderId ?? parseOrderRefundId(refundId)?.orderId ?? 0
      const order = await tables.get(sellerOrders, { id })
      if (order !== undefined) await putOrder(without(refundId, order), tables)
      return succeed({})
    },
    reply: () => ({}),
  }),
}

function without(refundId: string, order: SellerOrderRow): SellerOrderRow {
  return { ...order, refunds: order.refunds.filter(({ id }) => id !== refundId) }
}

export const ordersOfPurchaseSql =
  'SELECT * FROM state.seller_orders WHERE purchase_id = $1 ORDER BY id'

export async function ordersOfPurchase(
  id: string,
  tables: TableSession,
): Promise<SellerOrderRow[]> {
  return (await tables.select(ordersOfPurchaseSql, [id])).rows as SellerOrderRow[]
}

export type Repaid = {
  readonly refundId: string
  readonly purchaseId: string
  readonly lines: readonly Units[]
  /** The senders whose postage it includes. */
  readonly postageOf: readonly string[]
  /** These two matter if a restore has lost the decision. Servers of 0.3.0 send only the first. */
  readonly isReturn?: boolean | undefined
  readonly decision?: RefundDecision | undefined
}

/** `moved`: the units that the order had cancelled or taken back for this refund already. */
export type Counted = { readonly order: SellerOrderRow; readonly moved: readonly Units[] }

/** Older servers do not name the postage of a refund. Owed postage is in the order's last one. */
function owesPostageIn(order: SellerOrderRow, refundId: string): boolean {
  return order.postage_state === 'owed' && refundId === orderRefundId(order.id, order.refund_count)
}

/** Counts a refund in the orders of its purchase. Returns them all, as they are then. */
export async function countInOrders(repaid: Repaid, tables: TableSession): Promise<Counted[]> {
  const counted: Counted[] = []
  const isUpgraded = await isGroupAt(decisionsSinceVersion, tables)
  for (const before of await ordersOfPurchase(repaid.purchaseId, tables)) {
    const { order, moved } = countedIn(before, repaid, isUpgraded)
    // After a restore, this may only catch up with what everybody knows.
    if (!before.is_restored) await mailChanges(before, order, tables)
    counted.push({ order: order === before ? order : await putOwing(order, tables), moved })
  }
  return counted
}

function countedIn(order: SellerOrderRow, repaid: Repaid, isUpgraded: boolean): Counted {
  const { refundId, decision } = repaid
  const due = isUpgraded ? order.refunds.find(({ id }) => id === refundId) : undefined
  const lines = atMost(repaid.lines, order.lines)
  const rebate = (decision?.orderId === order.id ? decision.rebate : due?.rebate) ?? noRebate
  const hasPostage =
    repaid.postageOf.includes(senderOfOrder(order)) ||
    (due ? due.withPostage : !decision && owesPostageIn(order, refundId))
  if (lines.length === 0 && !hasPostage && rebate.adjustment === 0) return { order, moved: [] }

  const made = parseOrderRefundId(refundId)
  const moved = atMost(lines, made ? owedOf(order) : plus(debtOf(order).lines, due?.lines ?? []))
  // After a restore, the order may not know its own refund. It must not use that id again.
  const refund_count = Math.max(order.refund_count, made?.orderId === order.id ? made.number : 0)
  const known = due ? without(refundId, order) : withLostRebate(order, rebate)
  const paid = counting(withRebate(known, 'refunded', rebate), 'refunded', lines)
  const postage_state = postageStateOf(paid, hasPostage && rebate.postage === 0)
  const counted = { ...paid, postage_state, refund_count }

  const rest = minus(lines, moved)
  if (order.origin) return { order: followingRefunds(counted), moved }
  if (!made && decision?.kind !== 'cancellation') {
    return { order: following(counted, rest, isUpgraded), moved }
  }
  const isReturn = decision ? decision.kind === 'return' : repaid.isReturn === true
  return { order: catchingUp(counted, rest, isReturn), moved }
}

/** Grants it again, as far as the order does not owe it anyway. */
function withLostRebate(order: SellerOrderRow, { postage, adjustment }: Rebate): SellerOrderRow {
  const owed = debtOf(order).rebate
  const [least, most] = [Math.min(0, owed.adjustment), Math.max(0, owed.adjustment)]
  return withRebate(order, 'granted', {
    postage: Math.max(0, postage - owed.postage),
    adjustment: adjustment - Math.min(Math.max(adjustment, least), most),
  })
}

function postageStateOf(order: SellerOrderRow, isWhole: boolean): SellerOrderRow['postage_state'] {
  const isAll = (part = 0): boolean => part > 0 && part >= order.postage
  if (isWhole || isAll(order.rebates?.refunded.postage)) return 'refunded'
  const isOwed = order.postage_state === 'paid' && isAll(grantedOf(order).postage)
  return isOwed ? 'owed' : order.postage_state
}
