/** What a refund would give back, from what the operator has chosen. */
import { sumOf } from '../../../common/ledger/shares.ts'
import { senderOf } from '../../../common/orders/shipping.ts'
import type { ManagedPurchaseBody } from '../../../office/api/bodies.ts'
import type { RefundRequest } from '../../../office/api/requests.ts'
import { worthOf } from '../../../roles/api/order-money.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { previewOfSales } from '../../kit/refunds/sale-preview.ts'

type Line = Pick<ManagedPurchaseBody['lines'][number], 'itemId' | 'price' | 'quantity' | 'refunded'>
type Postage = Pick<
  ManagedPurchaseBody['postage'][number],
  'sender' | 'amount' | 'isRefunded' | 'refunded'
>

export type Paid = {
  readonly lines: readonly Line[]
  readonly postage: readonly Postage[]
  readonly orders: readonly OrderBody[]
  /** Amounts that have gone back may leave less than the units have cost. */
  readonly refundable?: { readonly amount: number }
}

export type Chosen = {
  /** As they were typed, by the item's id. */
  readonly units: Readonly<Record<string, string>>
  readonly postageOf: readonly string[]
}

type Plan = {
  /** All that goes back to the buyer. */
  readonly amount: number
  /** How much less than their price the units get, because of earlier refunds. */
  readonly deducted: number
  /** The postage that cancelled units free. It is in `amount`, but not in the request. */
  readonly following: readonly { readonly order: OrderBody; readonly postage: number }[]
  readonly request: Pick<RefundRequest, 'lines' | 'postageOf'>
}

export const unitsLeft = ({ quantity, refunded }: Line): number => quantity - refunded

export const isPostageLeft = ({ amount, isRefunded }: Postage): boolean =>
  !isRefunded && amount.amount > 0

export const postageLeft = ({ amount, refunded }: Postage): number =>
  amount.amount - (refunded?.amount ?? 0)

export function allOf({ lines, postage }: Paid): Chosen {
  return {
    units: Object.fromEntries(lines.map((line) => [line.itemId, String(unitsLeft(line))])),
    postageOf: postage.filter(isPostageLeft).map(({ sender }) => sender),
  }
}

/** Undefined unless it is a number of units that are left. An empty field means none. */
export function unitsOf(line: Line, { units }: Chosen): number | undefined {
  const text = (units[line.itemId] ?? '').trim()
  return /^\d*$/.test(text) && Number(text) <= unitsLeft(line) ? Number(text) : undefined
}

/**
 * The senders whose orders this cancels before anything has left. Their postage goes back whether
 * or not it is asked for (db-products/refunds/decide.ts).
 */
export function postageDue({ orders }: Paid, { units }: Chosen): string[] {
  const isCancelled = ({ lines }: OrderBody): boolean =>
    lines.some(({ open }) => open > 0) &&
    lines.every(({ itemId, open, shipped }) => shipped === 0 && Number(units[itemId] ?? 0) >= open)
  return orders
    .filter((order) => !order.soldBy && !order.isRestored && isCancelled(order))
    .map(({ sellerId }) => senderOf(sellerId))
}

/**
 * Undefined while a field is wrong, or nothing is chosen: an empty request would refund everything.
 * The request names all its parts, so it refunds at most `amount`. `from` is `shipped`, `open`,
 * or empty.
 */
export function planOf(paid: Paid, chosen: Chosen, from = ''): Plan | undefined {
  const lines: { itemId: string; quantity: number }[] = []
  let price = 0
  for (const line of paid.lines) {
    const quantity = unitsOf(line, chosen)
    if (quantity === undefined) return undefined
    if (quantity > 0) lines.push({ itemId: line.itemId, quantity })
    price += quantity * line.price.amount
  }
  const senders = [...chosen.postageOf, ...postageDue(paid, chosen)]
  const postage = paid.postage.filter((one) => isPostageLeft(one) && senders.includes(one.sender))
  if (lines.length + postage.length === 0) return undefined
  const unrefunded = paid.lines.map((line) => ({ itemId: line.itemId, quantity: unitsLeft(line) }))
  const previews = paid.orders.map((order) => ({
    order,
    ...previewOfSales(order, { units: lines, unrefunded, from }),
  }))
  const deducted = sumOf(previews.map(({ order, goods }) => worthOf(order, lines) - goods))
  const following = previews.filter(
    (one) => one.postage > 0 && !senders.includes(senderOf(one.order.sellerId)),
  )
  const allPostage = sumOf([...postage.map(postageLeft), ...following.map((one) => one.postage)])
  return {
    amount: Math.min(price - deducted + allPostage, paid.refundable?.amount ?? Infinity),
    deducted,
    following,
    request: {
      ...(lines.length > 0 && { lines }),
      ...(postage.length > 0 && { postageOf: postage.map(({ sender }) => sender) }),
    },
  }
}
