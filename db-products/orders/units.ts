/**
 * The units of an order. A unit is *open* until it is shipped or cancelled, and a shipped one is
 * *kept* until it is returned. Cancelled and returned units count as *refunded* once the buyer has
 * their money.
 */
import { assert } from '../../common/assert.ts'
import { itemId } from '../../common/ids.ts'
import { type LineUnits, openUnits } from '../../common/orders/orders.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import { isWithdrawable } from '../../common/orders/withdrawal.ts'
import type { StoreOrderState } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { OrderUnits__Output } from '../gen/index.ts'
import type { Units } from '../items/tables.ts'
import { atMost, countOf, minus, plus, unitsBy } from '../items/units.ts'
import { ordersSql, selectOrders } from '../stores/orders.ts'
import type { StoreOrderRow } from '../stores/tables.ts'
import type {
  Cancellation,
  DecidedCancellation,
  OrderLine,
  SellerOrderRow,
  Shipment,
} from './tables.ts'

type Lines = Pick<SellerOrderRow, 'lines'>

export const openOf = ({ lines }: Lines): Units[] => unitsBy(lines, openUnits)

/** The units that the buyer has, and has paid for. */
export const keptOf = ({ lines }: Lines): Units[] =>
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

export function withShipment(order: SellerOrderRow, shipment: Shipment): SellerOrderRow {
  const shipments = [...order.shipments, shipment]
  const shipped = { ...counting(order, 'shipped', shipment.lines), shipments }
  const { cancel_request: request } = order
  if (request === null) return shipped
  const now = withRequest(shipped, request.lines)
  if (now.cancel_request !== null) return now
  if (request.lines.length === 0) return { ...now, cancellation: tooLate }
  return { ...now, cancellation: { state: 'declined', by: 'buyer', reason: request.reason } }
}

/** The units of a decided cancellation had left. `by` the seller would mean its refusal (J21). */
const tooLate: Cancellation = { state: 'declined', by: 'marketplace', reason: '' }

export type Cancelled = Omit<Cancellation, 'state'> & { readonly lines: readonly Units[] }

/** Without its refund, which withRefund() adds. */
export function withCancellation(
  order: SellerOrderRow,
  { lines, by, reason, isUncollected }: Cancelled,
): SellerOrderRow {
  const cancelled = counting(order, 'cancelled', lines)
  const stillWanted = minus(order.cancel_request?.lines ?? [], lines)
  const said = { by, reason, ...(isUncollected && { isUncollected }) }
  return { ...withRequest(cancelled, stillWanted), cancellation: { state: 'done', ...said } }
}

/** The buyer can only wait for units that are still open, and that nobody else has cancelled. */
export function withRequest(
  order: SellerOrderRow,
  wanted: readonly Units[],
  reason = order.cancel_request?.reason ?? '',
): SellerOrderRow {
  const { decided: before, ...request } = order.cancel_request ?? {}
  const theirs = atMost(before?.lines ?? [], openOf(order))
  const decided = before && theirs.length > 0 && { decided: { ...before, lines: theirs } }
  const lines = atMost(wanted, minus(openOf(order), theirs))
  if (lines.length > 0)
    return { ...order, cancel_request: { ...request, lines, reason, ...decided } }
  return { ...order, cancel_request: decided ? { lines, reason: '', ...decided } : null }
}

/** Replaces what the seller or the marketplace waits for. Without lines, they wait for nothing. */
export function withDecided(order: SellerOrderRow, decided: DecidedCancellation): SellerOrderRow {
  const request = { lines: [], reason: '', ...order.cancel_request, decided }
  return withRequest({ ...order, cancel_request: request }, request.lines)
}

/**
 * An order with the places of its open units. Units of items that lie in stores are in its *parts*,
 * which the stores deliver (stores/orders.ts). The others are *loose*: they lie in the seller's
 * warehouse.
 */
export type Placed = { readonly order: SellerOrderRow; readonly parts: readonly StoreOrderRow[] }

/** The order with its open parts, oldest first. */
export async function withParts(order: SellerOrderRow, tables: TableSession): Promise<Placed> {
  const ofPurchase = await selectOrders(ordersSql.ofPurchase, order.purchase_id, tables)
  return { order, parts: ofPurchase.filter(({ order_id }) => order_id === order.id).reverse() }
}

export function unitsIn({ parts }: Placed, ...states: readonly StoreOrderState[]): Units[] {
  return plus(...parts.map(({ state, lines }) => (states.includes(state) ? lines : [])))
}

/** The order in which parts give up units: those come last that a cashier has worked on. */
export const givingWay = ['warehouse', 'waiting', 'offered', 'accepted'] as const

export const looseOf = (placed: Placed): Units[] =>
  minus(openOf(placed.order), unitsIn(placed, ...givingWay))

/** Those of `units` that the buyer can withdraw from, while the period lasts. */
export const withRightOfWithdrawal = (order: SellerOrderRow, units: readonly Units[]): Units[] =>
  order.withdrawals ? ofLines(order.lines.filter(isWithdrawable), units) : []

export const withoutExemption = ({ lines }: Lines, units: readonly Units[]): Units[] =>
  ofLines(
    lines.filter(({ exemption }) => exemption === undefined),
    units,
  )

function ofLines(lines: readonly OrderLine[], units: readonly Units[]): Units[] {
  const serials = new Set(lines.map(({ serial }) => serial))
  return units.filter(({ serial }) => serials.has(serial))
}

/** Those of these units that cannot be sold again after nobody has collected them. */
export function perishableAmong({ lines }: Lines, units: readonly Units[]): Units[] {
  return atMost(
    units,
    unitsBy(lines, ({ exemption, quantity }) => (exemption === 'perishable' ? quantity : 0)),
  )
}

export function unitsMessage(order: Lines, units: readonly Units[]): OrderUnits__Output[] {
  return units.map(({ serial, quantity }) => {
    const line = order.lines.find((one) => one.serial === serial)
    assert(line !== undefined, 'an order names only units of its lines')
    return { itemId: itemId(line.category, serial), quantity }
  })
}

/** Who sends its units, as its purchase names them with the postage. */
export const senderOfOrder = ({
  origin,
  seller_id,
}: Pick<SellerOrderRow, 'origin' | 'seller_id'>): string =>
  origin?.sender ?? senderOf(seller_id ?? 0)
