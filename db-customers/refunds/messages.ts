/** Refunds as messages of customers.proto. */
import { decisionMessage, RETURN_REASON } from '../../common/orders/refunds.ts'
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
  const decision = refund.decision ? decisionMessage(refund.decision) : null
  const kind = decision?.kind ?? (refund.reason === RETURN_REASON ? 'return' : '')
  return {
    id,
    purchaseId,
    checkoutId,
    state,
    ...lists,
    total,
    restock,
    openedAtMs,
    ...texts,
    kind,
    decision,
  }
}
