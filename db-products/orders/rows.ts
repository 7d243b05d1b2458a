/**
 * What can happen to the row of an order, whoever causes it: the seller, the buyer, a till or a
 * refund. The callers move the units. Every cancelled or returned unit is owed to the buyer once.
 */
import { assert } from '../../common/assert.ts'
import { type LineUnits, openUnits, orderRefundId, stateOf } from '../../common/orders/orders.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import {
  type Cancellation,
  type OrderRefund,
  type SellerOrderRow,
  sellerOrders,
  type Shipment,
  type Units,
} from './tables.ts'
import { atMost, countOf, minus, unitsBy } from './units.ts'

export async function orderAt(id: number, tables: TableSession): Promise<SellerOrderRow> {
  const order = await tables.get(sellerOrders, { id })
  assert(order !== undefined, 'orders are never deleted')
  return order
}

/** Works out the columns that follow from others. Returns the new row. */
export function putOrder(order: SellerOrderRow, tables: TableSession): SellerOrderRow {
  assert(
    order.lines.every((line) => openUnits(line) >= 0 && line.returned <= line.shipped),
    'a unit is either shipped or cancelled, and comes back only if it has left',
  )
  const row = {
    ...order,
    state: stateOf(order.lines),
    has_open_return: order.returns.some(({ state }) => state === 'requested'),
    is_due: order.refunds.length > 0,
  }
  tables.put(sellerOrders, row)
  return row
}

export const senderOfOrder = ({ origin, seller_id }: SellerOrderRow): string =>
  origin?.sender ?? senderOf(seller_id ?? 0)

export const openOf = ({ lines }: SellerOrderRow): Units[] => unitsBy(lines, openUnits)

/** The units that the buyer has, and has paid for. */
export const keptOf = ({ lines }: SellerOrderRow): Units[] =>
  unitsBy(lines, ({ shipped, returned }) => shipped - returned)

type Count = Exclude<keyof LineUnits, 'quantity'> | 'refunded'

export function counting(
  order: SellerOrderRow,
  as: Count,
  units: readonly Units[],
): SellerOrderRow {
  const lines = order.lines.map((line) => ({
    ...line,
    [as]: line[as] + countOf(line.serial, units),
  }))
  return { ...order, lines }
}

/** The buyer can only wait for units that are still open. */
export function withRequest(
  order: SellerOrderRow,
  wanted: readonly Units[],
  reason = order.cancel_request?.reason ?? '',
): SellerOrderRow {
  const lines = atMost(wanted, openOf(order))
  return { ...order, cancel_request: lines.length > 0 ? { lines, reason } : null }
}

export function withShipment(order: SellerOrderRow, shipment: Shipment): SellerOrderRow {
  const shipments = [...order.shipments, shipment]
  const shipped = { ...counting(order, 'shipped', shipment.lines), shipments }
  const { cancel_request: request } = order
  if (request === null) return shipped
  const now = withRequest(shipped, request.lines)
  if (now.cancel_request !== null) return now
  return { ...now, cancellation: { state: 'declined', by: 'buyer', reason: request.reason } }
}

export type Cancelled = Omit<Cancellation, 'state'> & { readonly lines: readonly Units[] }

/** Without its refund, which withRefund() adds. */
export function withCancellation(
  order: SellerOrderRow,
  { lines, by, reason }: Cancelled,
): SellerOrderRow {
  const cancelled = counting(order, 'cancelled', lines)
  const stillWanted = minus(order.cancel_request?.lines ?? [], lines)
  return { ...withRequest(cancelled, stillWanted), cancellation: { state: 'done', by, reason } }
}

/** Makes a refund of these units due. It includes the postage once nothing will ever leave. */
export function withRefund(
  order: SellerOrderRow,
  refund: Omit<OrderRefund, 'id' | 'withPostage'>,
): SellerOrderRow {
  const withPostage =
    order.postage > 0 && order.postage_state === 'paid' && stateOf(order.lines) === 'cancelled'
  if (refund.lines.length === 0 && !withPostage) return order
  const refund_count = order.refund_count + 1
  const due = { ...refund, id: orderRefundId(order.id, refund_count), withPostage }
  return {
    ...order,
    refund_count,
    refunds: [...order.refunds, due],
    postage_state: withPostage ? 'owed' : order.postage_state,
  }
}

/** For units that are for sale again. */
export function noteCancellation(
  order: SellerOrderRow,
  cancelled: Cancelled,
  tables: TableSession,
): SellerOrderRow {
  const { lines, by } = cancelled
  const reason = by === 'marketplace' ? cancelled.reason : `The ${by} has cancelled this order.`
  const refund = { lines, reason, isRestocked: true }
  return putOrder(withRefund(withCancellation(order, cancelled), refund), tables)
}
