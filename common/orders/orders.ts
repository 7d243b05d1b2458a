/**
 * The states and limits of orders. An order is what one seller owes the buyer of one purchase.
 *
 *     open ─▶ shipped        nothing is left to send, and something has left
 *       └───▶ cancelled      nothing has left, and nothing will
 */
export const orderStates = ['open', 'shipped', 'cancelled'] as const
export type OrderState = (typeof orderStates)[number]

/** `requested`: a till, a partner or the seller must agree. `declined`: the units had left. */
export const cancellationStates = ['requested', 'done', 'declined'] as const

/** `marketplace`: no store could deliver the units, or they were refunded. */
export const cancellers = ['buyer', 'seller', 'marketplace'] as const
export type Canceller = (typeof cancellers)[number]

export const returnStates = ['requested', 'refunded', 'declined'] as const
export type ReturnState = (typeof returnStates)[number]

/** The reason of a return's refund. */
export const RETURN_REASON = 'The seller has accepted a return.'

export const orderLimits = {
  /** Of one order. After that, a shipment must take all that is left. */
  shipments: 100,
  returns: 20,
  /** Refunds of one order that have not ended yet. */
  dueRefunds: 100,
  /** Lengths of texts. */
  carrier: 60,
  trackingNumber: 100,
  reason: 500,
} as const

/** Where the units of a line are. `returned` units stay among the `shipped` ones. */
export type LineUnits = {
  readonly quantity: number
  readonly shipped: number
  readonly cancelled: number
  readonly returned: number
}

export const openUnits = ({ quantity, shipped, cancelled }: LineUnits): number =>
  quantity - shipped - cancelled

export function stateOf(lines: readonly LineUnits[]): OrderState {
  if (lines.some((line) => openUnits(line) > 0)) return 'open'
  return lines.some(({ shipped }) => shipped > 0) ? 'shipped' : 'cancelled'
}

/** `number`: 1, 2, 3, … for each order. No other refund has such an id. */
export const orderRefundId = (orderId: number, number: number): string =>
  `order-${orderId}-${number}`

/** Undefined: no order has made this refund. */
export function parseOrderRefundId(
  id: string,
): { readonly orderId: number; readonly number: number } | undefined {
  const [, orderId, number] = /^order-(\d+)-(\d+)$/.exec(id) ?? []
  return orderId === undefined ? undefined : { orderId: Number(orderId), number: Number(number) }
}

/** None looks or sounds like another, and without vowels they spell no word. */
const PICKUP_SIGNS = '2345679CFHJKLMQRWXY'

/**
 * What a buyer says when collecting, so that nobody gets another order by mistake. No secret.
 * Buyers keep it and tills work it out on their own, so it must never change.
 */
export function pickupCode(purchaseId: string): string {
  // FNV-1a, because a browser has no synchronous hash.
  let hash = 0x811c9dc5
  for (const sign of purchaseId) hash = Math.imul(hash ^ sign.charCodeAt(0), 0x01000193) >>> 0
  const base = PICKUP_SIGNS.length
  return [3, 2, 1, 0].map((at) => PICKUP_SIGNS[Math.floor(hash / base ** at) % base]).join('')
}
