/**
 * Drives a refund through its states (common/purchase-states.ts): first the money, then the units
 * and the counts.
 *
 * It needs no claim. The only decision is that of the payment service, which makes it once for each
 * reference. So several servers may drive the same refund at the same time.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { isRefundOpen, type RefundState } from '../../common/purchase-states.ts'
import type { StoreOrderBody } from '../../common/stores.ts'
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

/**
 * Refunds an order that nobody can deliver. The order is closed only when the refund has a record,
 * from which any server can go on. False: it is too early.
 */
export async function refundOrder(
  order: StoreOrderBody,
  ports: Ports,
  deadline: Deadline,
): Promise<boolean> {
  const { records, reservations } = ports
  const retry = <T>(call: (attempt: Deadline) => Promise<T>) => withRetry(call, ports, deadline)
  // An order is made one step before its purchase is completed.
  const { state } = await retry((attempt) => records.get(order.purchaseId, attempt))
  if (state !== 'completed') return false
  const refund = await retry((attempt) => records.openRefundOf(order, attempt)).catch((error) => {
    if (!(error instanceof AppError && error.code === 'NOT_REFUNDABLE')) throw error
  })
  await retry((attempt) => reservations.closeOrder(order, attempt))
  if (refund) await driveRefund(refund, ports, deadline)
  return true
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
