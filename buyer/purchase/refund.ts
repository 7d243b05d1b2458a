/**
 * Drives a refund through its states (common/purchase-states.ts): first the money, then the units
 * and the counts.
 *
 * It needs no claim. The only decision is that of the payment service, which makes it once for each
 * reference. So several servers may drive the same refund at the same time.
 */
import type { Deadline } from '../../common/deadline.ts'
import { isRefundOpen, type RefundState } from '../../common/purchase-states.ts'
import type { Ports, Refund } from './ports.ts'
import { withRetry } from './retry.ts'

/** When the deadline passes, it throws the last AppError. The refund then stays open. */
export async function driveRefund(refund: Refund, ports: Ports, deadline: Deadline): Promise<void> {
  for (let current = refund; isRefundOpen(current.state); ) {
    const act = current.state === 'pending' ? repay : count
    const to = await withRetry((attempt) => act(refund, ports, attempt), ports, deadline)
    const record = (attempt: Deadline) => ports.records.advanceRefund(refund, to, attempt)
    current = await withRetry(record, ports, deadline)
  }
}

async function repay(refund: Refund, { payments }: Ports, attempt: Deadline): Promise<RefundState> {
  const request = {
    reference: refund.id,
    paymentReference: refund.purchaseId,
    amount: refund.total,
  }
  return (await payments.refundPayment(request, attempt)) === 'REFUNDED' ? 'repaid' : 'failed'
}

async function count(refund: Refund, ports: Ports, attempt: Deadline): Promise<RefundState> {
  await ports.reservations.countRefund(refund, attempt)
  return 'completed'
}
