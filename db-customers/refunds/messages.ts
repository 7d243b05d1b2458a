/** Refunds as messages of customers.proto. */
import type { Refund__Output, RefundReply__Output } from '../gen/index.ts'
import type { RefundView } from './outcomes.ts'

export function refundReply(refund: RefundView, replayed = false): RefundReply__Output {
  return { refund: refundMessage(refund), replayed }
}

export function refundMessage(refund: RefundView): Refund__Output {
  const { id, purchase_id: purchaseId, state, total, restock, opened_at_ms: openedAtMs } = refund
  const texts = { reason: refund.reason ?? '', failure: refund.failure ?? '' }
  const lists = { lines: [...refund.lines], postage: [...(refund.postage ?? [])] }
  const checkoutId = refund.checkout_id ?? ''
  return { id, purchaseId, checkoutId, state, ...lists, total, restock, openedAtMs, ...texts }
}
