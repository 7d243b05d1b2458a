/**
 * Orders and the refunds of the customers group. An order makes a refund due, a buyer server opens
 * it there, and it is counted here when the buyer has the money. A refund of a sale, or by the
 * operator, begins there. Its order follows when it is counted.
 *
 * An order lists a refund until it has ended. If the payment service declines it, the next refund
 * of the same sales covers these units first.
 */
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import { orderRefundId, parseOrderRefundId } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { mailChanges } from '../mail/orders.ts'
import {
  counting,
  keptOf,
  openOf,
  putOrder,
  putOwing,
  senderOfOrder,
  withCancellation,
  withRefund,
} from './rows.ts'
import { type SellerOrderRow, sellerOrders, type Units } from './tables.ts'
import { atMost, minus, unitsBy } from './units.ts'

export const orderRefundCalls = {
  /** This refund has ended. A repeat changes nothing. */
  closeOrderRefund: command('closeOrderRefund', {
    since: 12,
    mustApply: true,
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({ refundId: field.purchaseId }),
    async apply({ refundId }, tables) {
      const { orderId: id = 0 } = parseOrderRefundId(refundId) ?? {}
      const order = await tables.get(sellerOrders, { id })
      const refunds = order?.refunds.filter((due) => due.id !== refundId) ?? []
      if (order !== undefined) await putOrder({ ...order, refunds }, tables)
      return succeed({})
    },
    reply: () => ({}),
  }),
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
  /** Only for the refund of an order that a restore has lost: it was no cancellation. */
  readonly isReturn?: boolean | undefined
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
  for (const before of await ordersOfPurchase(repaid.purchaseId, tables)) {
    const { order, moved } = countedIn(before, repaid)
    // After a restore, this may only catch up with what everybody knows.
    if (!before.is_restored) await mailChanges(before, order, tables)
    counted.push({ order: order === before ? order : await putOwing(order, tables), moved })
  }
  return counted
}

function countedIn(order: SellerOrderRow, repaid: Repaid): Counted {
  const made = parseOrderRefundId(repaid.refundId)
  const lines = atMost(repaid.lines, order.lines)
  const hasPostage =
    repaid.postageOf.includes(senderOfOrder(order)) || owesPostageIn(order, repaid.refundId)
  if (lines.length === 0 && !hasPostage) return { order, moved: [] }
  const postage_state = hasPostage ? 'refunded' : order.postage_state
  const counted = counting({ ...order, postage_state }, 'refunded', lines)
  const moved = atMost(lines, made ? owedOf(order) : unpaidOf(order))
  // After a restore, the order may not know its own refund. It must not use that id again.
  const refund_count = Math.max(order.refund_count, made?.orderId === order.id ? made.number : 0)
  if (order.origin) return { order: followingRefunds({ ...counted, refund_count }), moved }
  if (!made) return { order: following(counted, minus(lines, moved)), moved }
  return { order: catchingUp({ ...counted, refund_count }, minus(lines, moved), repaid), moved }
}

/** A copy shows the refunds of which its owner has told nothing yet, or never will. */
export function followingRefunds(copy: SellerOrderRow): SellerOrderRow {
  const ahead = unitsBy(copy.lines, (line) => line.refunded - line.cancelled - line.returned)
  return following(copy, ahead)
}

const owedOf = ({ lines }: SellerOrderRow): Units[] =>
  unitsBy(lines, ({ cancelled, returned, refunded }) => cancelled + returned - refunded)

/** Those whose refund has failed. Any other refund makes up for that first. */
function unpaidOf(order: SellerOrderRow): Units[] {
  const underWay = order.refunds.flatMap(({ lines }) => lines)
  return minus(owedOf(order), underWay)
}

/** The refund of a sale is for shipped units first. Nobody needs to ship the others. */
function following(order: SellerOrderRow, repaid: readonly Units[]): SellerOrderRow {
  const back = atMost(repaid, keptOf(order))
  const returned = withoutMootReturns(counting(order, 'returned', back))
  const lines = atMost(minus(repaid, back), openOf(order))
  if (lines.length === 0) return returned
  const reason = 'It was refunded before it was delivered.'
  const cancelled = withCancellation(returned, { lines, by: 'marketplace', reason })
  // A restored order may have been shipped since, and then its postage is spent.
  // Only its owner gives up the postage of a copy.
  if (order.is_restored || order.origin) return cancelled
  return withRefund(cancelled, { lines: [], isRestocked: false, reason })
}

/** A return needs no answer once all its units are refunded. A copy hears that from its owner. */
function withoutMootReturns(order: SellerOrderRow): SellerOrderRow {
  if (order.origin) return order
  const returns = order.returns.map((one) => {
    const isMoot = one.state === 'requested' && atMost(one.lines, keptOf(order)).length === 0
    return isMoot ? { ...one, state: 'refunded' as const } : one
  })
  return { ...order, returns }
}

/** Repeats the cancellation or the return that a restore has lost. That has settled the postage. */
function catchingUp(
  order: SellerOrderRow,
  repaid: readonly Units[],
  { isReturn }: Repaid,
): SellerOrderRow {
  if (repaid.length === 0) return order
  const back = atMost(isReturn ? repaid : minus(repaid, openOf(order)), keptOf(order))
  const granted = order.returns.findIndex(
    ({ state, lines }) => state === 'requested' && minus(lines, back).length === 0,
  )
  const returns = order.returns.map((one, place) =>
    place === granted ? { ...one, state: 'refunded' as const } : one,
  )
  const returned = counting({ ...order, returns }, 'returned', back)
  const lines = atMost(minus(repaid, back), openOf(order))
  if (lines.length === 0) return returned
  const reason = 'It was refunded after the backup from which this order comes.'
  return withCancellation(returned, { lines, by: 'marketplace', reason })
}
