/**
 * Pays a refund that an order has made due (db-products/refunds/decide.ts). Recovery finds it
 * there, and calls payDueRefund(). The steps are:
 * 1. *Open.* The customers group records the refund with its purchase, as `pending`.
 * 2. *Repay.* The payment service gives the money back, and the record says `repaid`.
 * 3. *Count.* The order and the ledger count it (db-products/refunds/count.ts), and the record says
 *    `completed`.
 *
 * It needs no claim. The only decision is that of the payment service, which makes it once for each
 * reference. So several servers may drive the same refund at the same time.
 */
import type { Deadline } from '../common/deadline.ts'
import { AppError } from '../common/errors.ts'
import { isAtPickup } from '../common/ledger/modes.ts'
import { isOpen, isRefundOpen } from '../common/purchase-states.ts'
import { describeMoney, describePayment, refundDisagreement } from './payments/disagreements.ts'
import type { DueRefund, ListedRefund, Ports, Purchase, Refund, RefundStep } from './ports.ts'
import { paymentsOf } from './payments/providers.ts'
import { withRetry } from './retry.ts'

/**
 * Pays what an order owes its buyer. The order lists the refund until it has ended, and so knows
 * which of its debts nobody is paying. False: it is too early, or the refund waits for Stripe.
 */
export async function payDueRefund(
  due: ListedRefund,
  ports: Ports,
  deadline: Deadline,
): Promise<boolean> {
  const refund = await open(due, ports, deadline)
  if (refund === 'too early' || refund === 'at provider') return false
  const close = async (failure = ''): Promise<true> => {
    const ended = { ...due, failure }
    await withRetry((attempt) => ports.reservations.closeDueRefund(ended, attempt), ports, deadline)
    return true
  }
  if (refund === undefined) return await close()
  // If the money has moved in another way, nothing has failed that the buyer should hear of.
  if (refund === 'lost') return await close(due.decision?.isPaidElsewhere ? '' : lostPurchase)
  await driveRefund(refund, ports, deadline)
  // 0.3.0 has stored amounts as completed without telling their orders, and a restore can make an
  // order list a reversal again.
  if (refund.state === 'completed' && refund.lines.length === 0 && refund.decision) {
    await withRetry((attempt) => count(refund, ports, attempt), ports, deadline)
  }
  return await close(refund.failure)
}

const lostPurchase = 'The marketplace has lost its record of this purchase. Ask its operator.'

/** Afterwards any server finds the refund, and drives it. False: it is too early. */
export async function openRefundOf(
  units: DueRefund,
  ports: Ports,
  deadline: Deadline,
): Promise<boolean> {
  return (await open(units, ports, deadline)) !== 'too early'
}

/**
 * Resolves with the refund's record, or with why there is none to drive now. `too early`: a later
 * round tries again. `at provider`: it waits for Stripe. `lost`: a restore has lost its purchase.
 * Undefined: somebody has refunded its units already.
 */
async function open(units: DueRefund, ports: Ports, deadline: Deadline) {
  const { records } = ports
  const retry = <T>(call: (attempt: Deadline) => Promise<T>) => withRetry(call, ports, deadline)
  let asked = units
  try {
    // Units are sold one step before their purchase is completed.
    const purchase = await retry((attempt) => records.get(units.purchaseId, attempt))
    const { state, refunds } = purchase
    if (isOpen(state)) return 'too early'
    const known = refunds.find(({ id, checkoutId }) => id === units.id && checkoutId)
    // Recovery has a list for these. Waiting for their provider here would hold up other orders.
    if (known) return known.state === 'pending' ? 'at provider' : known
    if (awaitsFailure(units, purchase)) return 'too early'
    asked = asSeenIn(purchase, units)
    return await retry((attempt) => records.openRefund(asked, attempt))
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    if (error.code === 'NOT_REFUNDABLE') return asked === units ? undefined : 'too early'
    if (error.code !== 'PURCHASE_NOT_FOUND') throw error
    if (error.details.awaitsRestore) return 'too early'
    const { isPaidElsewhere, disputeId } = units.decision ?? {}
    // It only records what has happened without the marketplace, as at a pickup.
    if (isPaidElsewhere && !disputeId) return 'lost'
    const advice = `./agora refund ${units.purchaseId}`
    ports.tellOperator(
      units.purchaseId,
      `A lost purchase cannot be delivered. To repay it: ${advice}`,
    )
    return 'lost'
  }
}

/**
 * An order hears of a failure first, and may try again at once. Until the customers group has heard
 * of it too, the failed refund keeps its units and postage, and the new one would be refused for good.
 * A refund without an order has only one try, so it waits for every refund that may still fail.
 */
function awaitsFailure(due: DueRefund, { lines, postage, refunds }: Purchase): boolean {
  const orderId = due.decision?.orderId
  if (refunds.some(({ id }) => id === due.id)) return false
  const isPending = refunds.some(
    (one) => one.state === 'pending' && (!due.decision || one.decision?.orderId === orderId),
  )
  const lacksUnits = due.lines.some(({ itemId, quantity }) =>
    lines.some((line) => line.itemId === itemId && line.refunded + quantity > line.quantity),
  )
  const part = due.decision?.rebate?.postage ?? 0
  const lacksPostage = postage.some(
    ({ sender, amount, isRefunded, refunded = 0 }) =>
      due.postageOf?.includes(sender) && (isRefunded || refunded + (part || amount) > amount),
  )
  return isPending && (lacksUnits || lacksPostage)
}

/** A refund without an order asks for exactly what is left, in case another one has begun since. */
function asSeenIn({ state, lines: bought, refunds }: Purchase, due: DueRefund): DueRefund {
  if (due.decision || due.postageOf?.length || state !== 'completed') return due
  const lines = due.lines.flatMap(({ itemId, quantity }) => {
    const line = bought.find((one) => one.itemId === itemId)
    const left = line ? Math.min(quantity, line.quantity - line.refunded) : 0
    return left > 0 ? { itemId, quantity: left } : []
  })
  return lines.length > 0 ? { ...due, lines, asOf: refunds.at(-1)?.id ?? 'none' } : due
}

/** When the deadline passes, it throws the last AppError. The refund then stays open. */
export async function driveRefund(refund: Refund, ports: Ports, deadline: Deadline): Promise<void> {
  for (let current = refund; isRefundOpen(current.state);) {
    const act = current.state === 'pending' ? repay : count
    const step = await withRetry((attempt) => act(refund, ports, attempt), ports, deadline)
    const record = (attempt: Deadline) => ports.records.advanceRefund(refund, step, attempt)
    current = await withRetry(record, ports, deadline)
  }
}

async function repay(refund: Refund, ports: Ports, attempt: Deadline): Promise<RefundStep> {
  const { id, purchaseId, total: amount, checkoutId } = refund
  if (amount.amount === 0 || refund.decision?.isPaidElsewhere) return { to: 'repaid' }
  // No order has decided it, because a restore has lost the sale. No provider has its money.
  if (isAtPickup({ id: checkoutId })) return { to: 'repaid' }
  const payments = paymentsOf(ports, checkoutId ? { id: checkoutId } : undefined)
  const request = { reference: id, paymentReference: purchaseId, amount }
  const result = await payments.refundPayment(request, attempt)
  if (result === 'REFUNDED') return { to: 'repaid' }
  // The answer has no reason, but the payment shows it.
  const payment = await payments.getPayment(purchaseId, attempt)
  const purchase = await ports.records.get(purchaseId, attempt)
  const failure = result === 'DECLINED' ? refundDisagreement(payment, purchase) : otherRefund
  ports.tellOperator(
    purchaseId,
    `Refund ${id} of ${describeMoney(amount)} has failed (${result}). The purchase was of ` +
      `${describeMoney(purchase.total)}, and the payment service has: ${describePayment(payment)}`,
  )
  // First, so that whoever sees the failure and tries again finds these units owed.
  if (refund.decision) await ports.reservations.closeDueRefund({ ...refund, failure }, attempt)
  return { to: 'failed', failure }
}

const otherRefund =
  "The payment service has already refunded another amount for it. Ask the marketplace's operator."

async function count(refund: Refund, ports: Ports, attempt: Deadline): Promise<RefundStep> {
  await ports.reservations.countRefund(refund, attempt)
  return { to: 'completed' }
}
