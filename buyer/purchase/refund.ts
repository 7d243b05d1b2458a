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
import { refundIdOf, type StoreOrderBody } from '../../common/stores.ts'
import type { Ports, Refund, Undeliverable } from './ports.ts'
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

/** Afterwards any server finds the refund, and drives it. False: it is too early. */
export async function openRefundOf(
  units: Undeliverable,
  ports: Ports,
  deadline: Deadline,
): Promise<boolean> {
  return (await open(units, ports, deadline)) !== 'too early'
}

async function open(units: Undeliverable, ports: Ports, deadline: Deadline) {
  const { records } = ports
  const retry = <T>(call: (attempt: Deadline) => Promise<T>) => withRetry(call, ports, deadline)
  // Units are sold one step before their purchase is completed.
  const { state } = await retry((attempt) => records.get(units.purchaseId, attempt))
  if (state !== 'completed') return 'too early'
  return await retry((attempt) => records.openRefund(units, attempt)).catch((error) => {
    if (error instanceof AppError && error.code === 'NOT_REFUNDABLE') return undefined
    throw error
  })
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
  const units = { ...order, id: refundIdOf(order.id), reason: order.reason ?? '' }
  const refund = await open(units, ports, deadline)
  if (refund === 'too early') return false
  await withRetry((attempt) => ports.reservations.closeOrder(order, attempt), ports, deadline)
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
