/** What is left of an order's money, and what the order owes its buyer. All in minor units. */
import { stateOf } from '../../common/orders/orders.ts'
import { addRebates, isNoRebate, noRebate, type Rebate } from '../../common/orders/refunds.ts'
import type { OrderRefund, SellerOrderRow, Units } from './tables.ts'
import { countsOf, minus, unitsBy } from './units.ts'

/** What a refund pays for. */
export type Debt = Pick<OrderRefund, 'lines' | 'withPostage'> & { readonly rebate: Rebate }

export const noDebt: Debt = { lines: [], withPostage: false, rebate: noRebate }

export const isNoDebt = ({ lines, withPostage, rebate }: Debt): boolean =>
  lines.length === 0 && !withPostage && isNoRebate(rebate)

type Priced = Pick<SellerOrderRow, 'lines' | 'postage'>

export function priceOf({ lines }: Priced, units: readonly Units[]): number {
  const counts = countsOf(units)
  return lines.reduce((sum, { serial, price }) => sum + price * (counts.get(serial) ?? 0), 0)
}

export function totalOf(order: Priced, { lines, withPostage, rebate }: Debt): number {
  const postage = withPostage ? order.postage : rebate.postage
  return priceOf(order, lines) + postage + rebate.adjustment
}

export const grantedOf = ({ rebates }: SellerOrderRow): Rebate => rebates?.granted ?? noRebate

export function withRebate(
  order: SellerOrderRow,
  as: 'granted' | 'refunded',
  rebate: Rebate,
): SellerOrderRow {
  if (isNoRebate(rebate)) return order
  const rebates = order.rebates ?? { granted: noRebate, refunded: noRebate }
  return { ...order, rebates: { ...rebates, [as]: addRebates(rebates[as], rebate) } }
}

/** What no refund has yet. */
export const postageLeft = (order: SellerOrderRow): number =>
  order.postage_state === 'paid' ? order.postage - grantedOf(order).postage : 0

/** The same of the whole order. */
export function leftOf(order: SellerOrderRow): number {
  const units = unitsBy(order.lines, (line) => line.quantity - line.cancelled - line.returned)
  return priceOf(order, units) + postageLeft(order) - grantedOf(order).adjustment
}

/** What the postage is too high, now that units are cancelled. */
export function excessPostage(order: SellerOrderRow): number {
  if (stateOf(order.lines) === 'cancelled') return postageLeft(order)
  if (order.postage_rate === null) return 0
  const { first, further } = order.postage_rate
  const units = order.lines.reduce((sum, line) => sum + line.quantity - line.cancelled, 0)
  return Math.max(0, postageLeft(order) - (first + further * (units - 1)))
}

/** Cancelled or returned units whose money the buyer has yet to get. */
export const owedOf = ({ lines }: SellerOrderRow): Units[] =>
  unitsBy(lines, ({ cancelled, returned, refunded }) => cancelled + returned - refunded)

/** What it owes, although no refund of that is under way: that refund has failed. */
export function debtOf(order: SellerOrderRow): Debt {
  const { refunds, rebates, postage_state } = order
  const underWay = refunds.flatMap(({ lines }) => lines)
  const isWholeOwed = postage_state === 'owed' && grantedOf(order).postage === 0
  const unpaid = addRebates(grantedOf(order), rebates?.refunded, -1)
  const rebate = refunds.reduce((left, due) => addRebates(left, due.rebate, -1), unpaid)
  return {
    lines: minus(owedOf(order), underWay),
    withPostage: isWholeOwed && !refunds.some(({ withPostage }) => withPostage),
    // A server of 0.3.0 may have refunded all of the postage, with the part that was granted.
    rebate: postage_state === 'refunded' ? { ...rebate, postage: 0 } : rebate,
  }
}
