/**
 * The states and limits of orders. An order is what one seller owes the buyer of one purchase.
 *
 *     open ─▶ shipped        nothing is left to send, and something has left
 *       └───▶ cancelled      nothing has left, and nothing will
 */
import { DAY_MS } from '../time.ts'

export const orderStates = ['open', 'shipped', 'cancelled'] as const
export type OrderState = (typeof orderStates)[number]

/** `requested`: a till, a partner or the seller must agree. `declined`: the units had left. */
export const cancellationStates = ['requested', 'done', 'declined'] as const

/** `marketplace`: no store could deliver the units, or they were refunded. */
export const cancellers = ['buyer', 'seller', 'marketplace'] as const
export type Canceller = (typeof cancellers)[number]

export const returnStates = ['requested', 'refunded', 'declined'] as const
export type ReturnState = (typeof returnStates)[number]

/**
 * A return in more detail. It is `requested` for programs and partners while it is open, and
 * `declined` once it is withdrawn. db-products/orders/money/returns.ts has the transitions.
 */
export const returnStages = [...returnStates, 'accepted', 'appealed', 'withdrawn'] as const
export type ReturnStage = (typeof returnStages)[number]

/** `settled`: it is lost, and it is decided who bears that. */
export const disputeStates = ['open', 'won', 'lost', 'settled'] as const
export const disputeBearers = ['seller', 'marketplace', 'other-order'] as const

/** What a lost dispute can still pay for. Nothing, if it was a refund for another order. */
export const unusedOf = (dispute: {
  readonly amount: number
  readonly setOff: number
  readonly borneBy?: string | undefined
}): number => (dispute.borneBy === 'other-order' ? 0 : dispute.amount - dispute.setOff)

/**
 * `failed`: the payment service has declined a refund. `bounced`: it has accepted one, which has then
 * come back. `repeated`: that was sent again. `recorded`: the operator has paid in another way.
 */
export const repaymentOutcomes = ['failed', 'bounced', 'repeated', 'recorded'] as const

/** Why an order waits for the operator: its shipment, a return, a failed refund, a lost dispute. */
export const orderTroubles = ['late', 'claim', 'refund', 'dispute'] as const
export type OrderTrouble = (typeof orderTroubles)[number]

/** Replicas decide by the first, so changing it needs a new data version. */
export const patienceMs = {
  /** For a shipment or the answer to a return. Then the seller is reminded. */
  reminder: 3 * DAY_MS,
  /** Then the operator is asked. */
  operator: 7 * DAY_MS,
  /** The same for the goods of a return that is accepted. */
  wayBack: 21 * DAY_MS,
} as const

export const orderLimits = {
  /** Of one order. After that, a shipment must take all that is left. */
  shipments: 100,
  returns: 20,
  corrections: 20,
  disputes: 10,
  /** The latest ones are kept. */
  remarks: 20,
  repayments: 10,
  /** Refunds of one order that have not ended yet. */
  dueRefunds: 100,
  /** Orders that one request looks up, or ships. */
  atOnce: 100,
  /** Lengths of texts. */
  carrier: 60,
  trackingNumber: 100,
  reason: 500,
  reference: 140,
  note: 500,
} as const

/** Of a file of tracking numbers. In base64, it fits a body of 1 MiB. */
export const shipmentFileLimits = { bytes: 750_000, rows: 5_000 } as const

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
