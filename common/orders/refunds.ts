/** What a refund of an order is for, and how its id tells the part that is not for units. */

/**
 * `cancellation`: units that have not left. `return`: units that the buyer has. `units`: some of
 * each, or those of a refund that has failed. `amount`: no units. `reversal`: the buyer's bank has
 * taken back what it had paid for refunds, so its amounts are negative. `unpaid`: units that were
 * cancelled before they were paid at a pickup, so the buyer gets nothing, and only has less to pay.
 */
export const refundKinds = [
  'cancellation',
  'return',
  'units',
  'amount',
  'reversal',
  'unpaid',
] as const
export type RefundKind = (typeof refundKinds)[number]

/** Who can decide a refund. */
export type Decider = 'seller' | 'operator'

/** Which units of an order a refund means. */
export const unitSources = ['shipped', 'open'] as const
export type UnitSource = (typeof unitSources)[number]

/** What a refund has besides the price of its units and a whole postage, in minor units. */
export type Rebate = {
  /** A part of the postage. */
  readonly postage: number
  /** An amount without units. Negative: so much of the price has gone back in such an amount. */
  readonly adjustment: number
}

export const noRebate: Rebate = { postage: 0, adjustment: 0 }

export const isNoRebate = ({ postage, adjustment }: Rebate): boolean =>
  postage === 0 && adjustment === 0

export type ItemAmount = { readonly itemId: string; readonly amount: number }

/** What an order has decided about a refund. The customers group keeps it with the refund. */
export type RefundDecision = {
  readonly orderId: number
  readonly kind: RefundKind
  readonly rebate?: Rebate | undefined
  /** What it takes from each line. With the postage, that is its total. Missing before 0.5.0. */
  readonly amounts?: readonly ItemAmount[] | undefined
  /** The buyer has this money already, such as from a dispute. So it is only recorded. */
  readonly isPaidElsewhere?: true | undefined
  /** The dispute that has paid it, and whether its seller was charged for that. A restore needs both. */
  readonly disputeId?: string | undefined
  readonly isCharge?: true | undefined
}

/** Only a reversal takes postage back, and its money has moved at the bank. */
export function decisionProblem(given: {
  readonly kind: RefundKind
  readonly rebate?: Rebate | null | undefined
  readonly isPaidElsewhere?: boolean | undefined
}): { readonly path: string[]; readonly message: string } | undefined {
  if (given.kind === 'reversal') {
    const message = 'is required for a reversal'
    return given.isPaidElsewhere ? undefined : { path: ['isPaidElsewhere'], message }
  }
  const isNegative = (given.rebate?.postage ?? 0) < 0
  return isNegative ? { path: ['rebate', 'postage'], message: 'must not be negative' } : undefined
}

/** `RefundDecision` of shared.proto. */
export type DecisionMessage = {
  readonly orderId: number
  readonly kind: string
  readonly rebate: Rebate | null
  readonly amounts: ItemAmount[]
  readonly isPaidElsewhere: boolean
  readonly disputeId: string
  readonly isCharge: boolean
}

export function decisionMessage(decision: RefundDecision): DecisionMessage {
  const { orderId, kind, rebate = null, amounts = [], isPaidElsewhere = false } = decision
  const { disputeId = '', isCharge = false } = decision
  return { orderId, kind, rebate, amounts: [...amounts], isPaidElsewhere, disputeId, isCharge }
}

/** The reason of a return's refund. Refunds of 0.3.0 have no kind, and are known by it. */
export const RETURN_REASON = 'The seller has accepted a return.'

/** Why the operator's refund cancels open units. It is stored before the money has moved. */
export const UNDELIVERED_REASON = 'It was refunded before it was delivered.'

/** The reason of the refunds that a lost dispute causes. */
export const BANK_REASON = "The buyer's bank has taken the payment back."

/** A refund in Stripe's Dashboard is a lost dispute to its orders. Its id there tells it apart. */
export const foreignRefundId = (idAtStripe: string): string => `refund_${idAtStripe}`

export const isForeignRefund = (disputeId: string): boolean => disputeId.startsWith('refund_')

/** Instead of BANK_REASON. */
export const FOREIGN_REASON = 'The marketplace has refunded this at its payment service.'

/**
 * The ids of a reversal, and of the refund that follows it. They depend only on the dispute, so an
 * order that a restore has set back cannot pay a second time.
 */
export const lateWinId = (dispute: readonly number[], step: 'back' | 'again'): string =>
  `won-${dispute.join('-')}-${step}`

export const isLateWinId = (id: string): boolean => id.startsWith('won-')

/** `number`: 1, 2, 3, … for each order. No other refund has such an id. */
export const orderRefundId = (orderId: number, number: number): string =>
  `order-${orderId}-${number}`

/** Undefined: no order has numbered this refund. */
export function parseOrderRefundId(
  id: string,
): { readonly orderId: number; readonly number: number } | undefined {
  const [, orderId, number] = /^order-(\d+)-(\d+)(?:-[pam]\d+)*$/.exec(id) ?? []
  return orderId === undefined ? undefined : { orderId: Number(orderId), number: Number(number) }
}

/**
 * An id that a seller's or an operator's request has made up, or that of one of its parts. Longer
 * ids that go on with a `-` belong to it.
 */
export const isRequestedRefundId = (id: string): boolean => /^r[\w-]{22}(-\d+)?$/.test(id)

/**
 * `order-12-3-p400-a300`. After a loss of data, the payment service may know only the id and the
 * total of a refund. With this, a salvage can still tell an amount from the price of a unit.
 */
export function withRebateInId(id: string, { postage, adjustment }: Rebate = noRebate): string {
  const amount = adjustment === 0 ? '' : `-${adjustment > 0 ? 'a' : 'm'}${Math.abs(adjustment)}`
  return `${id}${postage > 0 ? `-p${postage}` : ''}${amount}`
}

export function rebateInId(id: string): Rebate {
  const pattern = /^(?:r[\w-]{22}(?:-\d+)?|order-\d+-\d+)(?:-p(\d+))?(?:-a(\d+)|-m(\d+))?$/
  const [, postage = 0, more = 0, less = 0] = pattern.exec(id) ?? []
  return { postage: Number(postage), adjustment: Number(more) - Number(less) }
}
