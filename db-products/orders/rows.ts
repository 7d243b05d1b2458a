/**
 * What can happen to the row of an order, whoever causes it: the seller, the buyer, a till or a
 * refund. The callers move the units. Every cancelled or returned unit is owed to the buyer once.
 */
import { assert } from '../../common/assert.ts'
import { itemId } from '../../common/ids.ts'
import { openUnits, stateOf } from '../../common/orders/orders.ts'
import { partnerOfReservation } from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { cancelUnits } from '../trades/trades.ts'
import { bookChanges, showIfEarlier } from '../ledger/orders.ts'
import { mailChanges } from './mails.ts'
import { inCurrentForm, rulesOf } from './money/versions.ts'
import { countInSale } from '../sales/restock.ts'
import { updateStore } from '../stores/shelves.ts'
import {
  type Cancellation,
  type SellerOrderRow,
  sellerOrders,
  type Shipment,
  type Units,
} from './tables.ts'
import { atMost, counting, countOf, minus, openOf } from './units.ts'

export async function readOrder(
  id: number,
  tables: TableSession,
): Promise<SellerOrderRow | undefined> {
  const order = await tables.get(sellerOrders, { id })
  return order && (await inCurrentForm(order, tables))
}

export async function orderAt(id: number, tables: TableSession): Promise<SellerOrderRow> {
  const order = await readOrder(id, tables)
  assert(order !== undefined, 'orders are never deleted')
  return order
}

export const ordersOfPurchaseSql =
  'SELECT * FROM state.seller_orders WHERE purchase_id = $1 ORDER BY id'

export async function ordersOfPurchase(
  id: string,
  tables: TableSession,
): Promise<SellerOrderRow[]> {
  const orders: SellerOrderRow[] = []
  for (const row of (await tables.select(ordersOfPurchaseSql, [id])).rows) {
    orders.push(await inCurrentForm(row as SellerOrderRow, tables))
  }
  return orders
}

/** Works out the columns that follow from others, and the seller's ledger. Returns the new row. */
export async function putOrder(
  order: SellerOrderRow,
  tables: TableSession,
): Promise<SellerOrderRow> {
  assert(
    order.lines.every((line) => openUnits(line) >= 0 && line.returned <= line.shipped),
    'a unit is either shipped or cancelled, and comes back only if it has left',
  )
  const row = {
    ...order,
    state: stateOf(order.lines),
    has_open_return: order.returns.some(({ state }) => state === 'requested'),
    is_due: order.refunds.length > 0,
    ...sharingOf(order),
  }
  tables.put(sellerOrders, row)
  await bookChanges(row, tables)
  return row
}

/**
 * Every change after the sale is an update for the partner. A copy has only its requests to send.
 */
function sharingOf({
  sharing,
  returns,
}: SellerOrderRow): Pick<SellerOrderRow, 'sharing' | 'untold_to'> {
  if (sharing === null) return { sharing, untold_to: null }
  if (sharing.side === 'selling') {
    const revision = sharing.revision + 1
    return { sharing: { ...sharing, revision }, untold_to: revision > 1 ? sharing.partner : null }
  }
  const hasRequests =
    sharing.mustAsk ||
    sharing.wish.number > sharing.heard ||
    returns.length > sharing.returns ||
    (sharing.holds ?? 0) > (sharing.holdsHeard ?? 0)
  return { sharing, untold_to: hasRequests ? sharing.partner : null }
}

/** A part has moved to another store, or was accepted. The copy at a partner shows that, too. */
export async function notePartMoved(
  { order_id, purchase_id }: { readonly order_id: number | null; readonly purchase_id: string },
  tables: TableSession,
): Promise<void> {
  if (order_id === null || partnerOfReservation(purchase_id) === undefined) return
  await putOrder(await orderAt(order_id, tables), tables)
}

/** The till of a pickup shows what else the buyer gets, so it needs an update when that changes. */
export async function notePickupChanged({ pickup }: SellerOrderRow, tables: TableSession) {
  if (pickup !== null) await updateStore(pickup.storeId, () => ({}), tables)
}

/**
 * Like putOrder(), after withRefund(). The buyer of a partner gets the money from that partner. So
 * there is nothing to wait for here: the refund is counted at once, and lowers the trade.
 */
export async function putOwing(
  order: SellerOrderRow,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const { purchase_id, refunds } = order
  await notePickupChanged(order, tables)
  if (refunds.length === 0 || partnerOfReservation(purchase_id) === undefined) {
    return await putOrder(order, tables)
  }
  const units = refunds.flatMap(({ lines }) => lines)
  await countInSales(order, units, tables)
  const lines = order.lines.map(({ category, serial }) => {
    return { itemId: itemId(category, serial), quantity: countOf(serial, units) }
  })
  const hasPostage = refunds.some(({ withPostage }) => withPostage)
  const postageOf = hasPostage ? [order.seller_id ?? 0] : []
  await cancelUnits(purchase_id, { lines, postageOf }, tables)
  const postage_state = hasPostage ? 'refunded' : order.postage_state
  return await putOrder(
    { ...counting(order, 'refunded', units), refunds: [], postage_state },
    tables,
  )
}

/** These units are refunded, so they no longer count as sold. The sales of a copy are a partner's. */
export async function countInSales(
  order: SellerOrderRow,
  units: readonly Units[],
  tables: TableSession,
): Promise<void> {
  for (const { serial, sale } of order.lines) {
    const quantity = countOf(serial, units)
    if (sale === null || quantity === 0) continue
    await showIfEarlier({ ...(await countInSale(sale, quantity, tables)), quantity }, order, tables)
  }
}

/** The buyer can only wait for units that are still open. */
export function withRequest(
  order: SellerOrderRow,
  wanted: readonly Units[],
  reason = order.cancel_request?.reason ?? '',
): SellerOrderRow {
  const lines = atMost(wanted, openOf(order))
  const request = { ...order.cancel_request, lines, reason }
  return { ...order, cancel_request: lines.length > 0 ? request : null }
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

/** For units that have left their parts. */
export async function noteCancellation(
  order: SellerOrderRow,
  { isRestocked = true, ...cancelled }: Cancelled & { readonly isRestocked?: boolean },
  tables: TableSession,
): Promise<SellerOrderRow> {
  const { lines, by } = cancelled
  const reason = by === 'marketplace' ? cancelled.reason : `The ${by} has cancelled this order.`
  const refund = { lines, reason, isRestocked, kind: 'cancellation' } as const
  const changed = withCancellation(order, cancelled)
  await mailChanges(order, changed, tables)
  return await putOwing((await rulesOf(tables)).withRefund(changed, refund), tables)
}
