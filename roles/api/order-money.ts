/** What a refund of an order would come to, in minor units. It follows db-products/orders/money/due.ts. */
import { divide, sumOf } from '../../common/ledger/shares.ts'
import { isAllMissing, NEVER_CAME } from '../../common/orders/never-came.ts'
import {
  requestedIn,
  countOf,
  openOf,
  type OrderLine,
  type OrderReturn,
  unitsBy,
  waitingReturns,
} from './order-progress.ts'
import type { OrderBody, OrderUnits } from './orders.ts'
import type { DocumentBody, OrderReceiptBody, TaxPartBody } from './receipts.ts'

export const worthOf = ({ lines }: OrderBody, units: OrderUnits): number =>
  lines.reduce((sum, { itemId, price }) => sum + price.amount * countOf(itemId, units), 0)

export const postageLeftOf = ({ refundable }: OrderBody): number => refundable.postage.amount

export const leftOf = ({ refundable }: OrderBody): number => refundable.total.amount

/** How much the postage falls if these open units are cancelled. */
export function postageFreedBy(order: OrderBody, cancelled: OrderUnits): number {
  const { lines, postageRate: rate } = order
  const units = lines.reduce(
    (sum, line) => sum + line.quantity - line.cancelled - countOf(line.itemId, cancelled),
    0,
  )
  if (cancelled.length === 0 || (units > 0 && rate === undefined)) return 0
  const needed = rate && units > 0 ? rate.first.amount + rate.further.amount * (units - 1) : 0
  return Math.max(0, postageLeftOf(order) - needed)
}

/** What a credit note or a mail calls an adjustment. `name` is that of its line, if it has one. */
export const adjustmentText = (amount: number, name?: string): string =>
  `${amount > 0 ? 'Price reduction' : 'Less other refunds'}${name ? `: ${name}` : ''}`

/** Whether a receipt and its credit notes must say which rate each line has. */
export const hasSeveralRates = ({ taxes = [] }: OrderReceiptBody): boolean => taxes.length > 1

/** The tax that a sheet shows. None if the whole order is free of tax. */
export function shownTaxes(receipt: OrderReceiptBody, { taxes = [] }: DocumentBody): TaxPartBody[] {
  return receipt.issuer?.taxPercent || hasSeveralRates(receipt) ? taxes : []
}

/** Amounts that have gone back may leave less than this. */
export const capped = (order: OrderBody, amount: number): number => Math.min(amount, leftOf(order))

/** Units of an order. A refund of `shipped` ones answers the returns that ask for them. */
export type RefundedUnits = { readonly shipped?: OrderUnits; readonly open?: OrderUnits }

/** How much less than their price is left for the units that are neither cancelled nor returned. */
export const reductionOf = ({ price, open, shipped, returned, refundable }: OrderLine): number =>
  price.amount * (open + shipped - returned) - refundable.amount

/**
 * A return tells only the sum of what it has got. This spreads it by price, as the server does
 * unless other amounts had already lowered one of its lines.
 */
function shareOfLine(order: OrderBody, orderReturn: OrderReturn, line: OrderLine): number {
  const prices = order.lines.map(
    ({ itemId, price }) => price.amount * countOf(itemId, orderReturn.lines),
  )
  return divide(orderReturn.amount?.amount ?? 0, prices)[order.lines.indexOf(line)] ?? 0
}

/** What open returns have already got for so many shipped units of this line (R9). */
function paidToReturns(order: OrderBody, line: OrderLine, quantity: number): number {
  let [left, paid] = [quantity, 0]
  for (const orderReturn of waitingReturns(order)) {
    const requested = countOf(line.itemId, requestedIn(order, orderReturn))
    const taken = Math.min(requested, left)
    const got = Math.min(shareOfLine(order, orderReturn, line), reductionOf(line))
    if (taken > 0) paid += Math.max(0, got - line.price.amount * (requested - taken))
    left -= taken
  }
  return paid
}

/** Units get their price, but at most what is left of their line (R7). */
export function takenFromLine(
  order: OrderBody,
  line: OrderLine,
  { shipped = [], open = [] }: RefundedUnits,
): number {
  const price = line.price.amount * countOf(line.itemId, [...shipped, ...open])
  const paid = paidToReturns(order, line, countOf(line.itemId, shipped))
  return Math.max(0, Math.min(price - paid, line.refundable.amount))
}

/** What a refund pays for these units, without postage. Pass its whole total through capped(). */
export const refundForUnits = (order: OrderBody, units: RefundedUnits): number =>
  sumOf(order.lines.map((line) => takenFromLine(order, line, units)))

export type BuyersRequest = 'cancel' | 'return' | 'missing' | 'withdraw'

/** What a buyer gets back if a request about these units is granted in full, with shipping. */
export function refundForRequest(order: OrderBody, kind: BuyersRequest, units: OrderUnits): number {
  // A withdrawal takes the open units first.
  const mayCancel = kind === 'cancel' || kind === 'withdraw'
  const cancellable = mayCancel ? openOf(order, order.cancellation?.lines) : []
  const open = unitsBy(order, ({ itemId }) =>
    Math.min(countOf(itemId, units), countOf(itemId, cancellable)),
  )
  const goods = order.lines.map(({ itemId, price, refundable, returnable = refundable }) => {
    const cancelled = price.amount * countOf(itemId, open)
    const returned = Math.min(price.amount * countOf(itemId, units) - cancelled, returnable.amount)
    return Math.min(cancelled + returned, refundable.amount)
  })
  const postage = takesPostage(order, kind, units)
    ? postageLeftOf(order)
    : postageFreedBy(order, open)
  return capped(order, sumOf(goods) + postage)
}

function takesPostage(order: OrderBody, kind: BuyersRequest, lines: OrderUnits): boolean {
  if (kind === 'withdraw')
    return unitsBy(order, (line) => line.open + line.shipped - line.returned, lines).length === 0
  const orderReturn = { state: 'requested', reason: NEVER_CAME, lines }
  return (
    kind === 'missing' &&
    isAllMissing(
      order.lines,
      [...order.returns, orderReturn],
      ({ itemId }: OrderUnits[number]) => itemId,
    )
  )
}
