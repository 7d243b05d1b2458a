/** What a refund of an order would come to, in minor units. It follows db-products/refunds/rules.ts. */
import { countOf } from './order-progress.ts'
import type { OrderBody, OrderUnits } from './orders.ts'
import type { DocumentBody, OrderReceiptBody, TaxPartBody } from './receipts.ts'

export const worthOf = ({ lines }: OrderBody, units: OrderUnits): number =>
  lines.reduce((sum, { itemId, price }) => sum + price.amount * countOf(itemId, units), 0)

export const postageLeftOf = ({ refundable, postage }: OrderBody): number =>
  (refundable?.postage ?? postage).amount

export const leftOf = ({ refundable, total, refunded }: OrderBody): number =>
  refundable?.total.amount ?? total.amount - refunded.amount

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
export function shownTaxes(
  receipt: OrderReceiptBody,
  { taxes, total, tax }: DocumentBody,
): TaxPartBody[] {
  const taxPercent = receipt.issuer?.taxPercent ?? 0
  if (taxPercent === 0 && !hasSeveralRates(receipt)) return []
  // Servers of 0.3.0 send no `taxes`.
  return taxes ?? [{ taxPercent, net: { ...total, amount: total.amount - tax.amount }, tax, total }]
}

/** Amounts that have gone back may leave less than this. */
export const capped = (order: OrderBody, amount: number): number => Math.min(amount, leftOf(order))
