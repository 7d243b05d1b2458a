/** For whoever has opened a refund: waits for its end, and says what has happened. */
import { formatMoney, unitsIn } from '../../common/money.ts'
import { plural } from '../../common/plural.ts'
import { isRefundOpen } from '../../common/purchase-states.ts'
import { ApiProblem } from './api-problem.ts'
import type { RefundBody } from './bodies.ts'
import type { OrderBody } from './orders.ts'

/** A buyer server finds a refund within 2.5 s. */
const PATIENCE_MS = 15_000
const POLL_MS = 300

/** Not that of client-runtime.ts. Every command loads this file, and that one loads HTTP and TLS. */
const sleep = (durationMs: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, durationMs))

/**
 * Resolves with the refund when it is completed, or as it was last seen. It goes on in any case, so
 * an error in between is none of the refund. Throws NOT_REFUNDABLE if it has failed.
 */
export async function followRefund(
  opened: RefundBody,
  getRefund: (id: string) => Promise<RefundBody>,
): Promise<RefundBody> {
  let refund = opened
  for (const untilMs = Date.now() + PATIENCE_MS; isRefundOpen(refund.state);) {
    await sleep(POLL_MS)
    const now = Date.now() < untilMs && (await getRefund(refund.id).catch(() => undefined))
    if (!now) return refund
    refund = now
  }
  if (refund.state !== 'failed') return refund
  const outcome = refund.kind ? 'and its order still owes this money' : 'and has changed nothing'
  const detail = `The refund has failed, ${outcome}. ${refundFailure(refund)}`
  throw new ApiProblem(409, { code: 'NOT_REFUNDABLE', detail, refundId: refund.id })
}

type Refunding = Pick<OrderBody, 'owed' | 'refunding' | 'repayments'>

/**
 * Resolves with the order once none of its refunds is under way, or as it was last seen. If it then
 * has `owed`, a refund has failed. If it still has `refunding`, the outcome is not known yet.
 */
export async function followRefundsOf<Order extends Refunding>(
  decided: Order,
  getOrder: () => Promise<Order>,
): Promise<Order> {
  let order = decided
  for (const untilMs = Date.now() + PATIENCE_MS; order.refunding;) {
    await sleep(POLL_MS)
    const now = Date.now() < untilMs && (await getOrder().catch(() => undefined))
    if (!now) return order
    order = now
  }
  return order
}

/** Why the order has `owed`. */
export function reasonOfDebt({ repayments }: Refunding): string {
  const failure = repayments?.findLast(({ outcome }) => outcome === 'failed')?.reason
  return refundFailure({ failure })
}

/** Of a refund that has failed. Those that releases before 0.5.0 have stored may have no reason. */
export function refundFailure({ failure }: Pick<RefundBody, 'failure'>): string {
  return failure ?? 'The payment service has declined it.'
}

export function refundText(
  { id, state, total, lines, postage, adjustment, restock }: RefundBody,
  decimals: number | undefined,
): string {
  const units = unitsIn(lines)
  const goods = units > 0 ? [`${units} ${plural(units, 'unit')}`] : []
  const parts = [...goods, ...(postage ? [`${formatMoney(postage, decimals)} of postage`] : [])]
  const less = adjustment && adjustment.amount < 0 ? ', less an earlier refund' : ''
  const what = `${formatMoney(total, decimals)} for ${parts.join(' and ') || 'its order'}${less}`
  if (state === 'completed')
    return `Refunded ${what}${restock ? ', to be sold again' : ', without restocking'}; refund ${id}.`
  return `Refund ${id} of ${what} has begun. It goes on without you, so do not repeat it.`
}
