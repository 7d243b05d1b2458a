/**
 * Acts on what the provider says about the page of an unpaid purchase. Asking costs no write. Only
 * a change does: the server then takes the claim, and drives the purchase on.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { isOpen } from '../../common/purchase-states.ts'
import { purchaseDisagreement } from '../payments/disagreements.ts'
import { drive } from '../drive.ts'
import type { PaymentState, Ports, Purchase, SeenPayment } from '../ports.ts'
import { paymentsOf } from '../payments/providers.ts'
import { withRetry } from '../retry.ts'
import { LAST_LOOK_WITHIN_MS } from '../timing.ts'

export type Looking = {
  readonly ports: Ports
  /** Names this process as the holder of its claims. */
  readonly claimedBy: string
  readonly deadline: Deadline
}

export type Page = { readonly purchaseId: string; readonly checkoutId: string }

/** Whether its page is open, as far as the record knows. */
function isPayable({ state, claimedBy }: Purchase): boolean {
  return state === 'unpaid' && claimedBy === ''
}

/** Asks the provider once. STALE_CLAIM or ILLEGAL_TRANSITION if another server was faster. */
export async function lookAt({ purchaseId, checkoutId }: Page, looking: Looking): Promise<void> {
  const { ports, deadline } = looking
  const payment = await paymentsOf(ports, { id: checkoutId }).getPayment(purchaseId, deadline)
  // UNKNOWN may be due to a wrong key at this one server. The time limit decides then.
  if (payment.status === 'UNPAID' || payment.status === 'UNKNOWN') return
  const purchase = await ports.records.get(purchaseId, deadline)
  if (isPayable(purchase)) await goOn(purchase, payment, looking)
}

/**
 * At the time limit. The units are still held, so a payment that nobody has noticed yet is in time.
 * If the provider does not answer, the purchase is given up, and its payment cancelled later.
 */
export async function lookLast(purchase: Purchase, looking: Looking): Promise<Purchase | 'lost'> {
  const { ports, deadline } = looking
  const ask = (attempt: Deadline) =>
    paymentsOf(ports, purchase.checkout).getPayment(purchase.id, attempt)
  const shortDeadline = { ...deadline, atUnixMs: ports.clock.nowMs() + LAST_LOOK_WITHIN_MS }
  const payment = await withRetry(ask, ports, shortDeadline).catch((error: unknown) => {
    if (error instanceof AppError) return undefined
    throw error
  })
  return await goOn(purchase, payment, looking)
}

async function goOn(
  purchase: Purchase,
  payment: PaymentState | undefined,
  { ports, claimedBy, deadline }: Looking,
): Promise<Purchase | 'lost'> {
  const seen = payment && fitting(purchase, payment)
  const claim = { purchaseId: purchase.id, expected: purchase.claim, claimedBy, payment: seen }
  const claimed = await ports.records.claimUnpaid(claim, deadline)
  return await drive(claimed, { ports, deadline, payment })
}

/** It is APPROVED if a restore has lost its capture, or somebody has captured it at the provider. */
function fitting(purchase: Purchase, payment: PaymentState): SeenPayment | undefined {
  if (payment.status !== 'AUTHORIZED' && payment.status !== 'APPROVED') return undefined
  if (purchaseDisagreement(purchase, payment) !== undefined) return undefined
  const { authorizationId, charged } = payment
  return { authorizationId, last4: charged.last4, tag: tagOf(charged) }
}

/** As for a card that a request brings: its last digits, and 12 bits of the provider's hash. */
export function tagOf({
  last4,
  fingerprint = '',
}: {
  last4: string
  fingerprint?: string
}): string {
  return last4 + fingerprint.slice(0, 2)
}

/** Somebody says that something has happened. `checkoutId` must come from the provider itself. */
export type Hint = { readonly purchaseId: string; readonly checkoutId?: string | undefined }

/** The record is read first, so a hint about anything else costs no call to the provider. */
export async function followHint(
  { purchaseId, checkoutId }: Hint,
  looking: Looking,
): Promise<void> {
  const purchase = await looking.ports.records
    .get(purchaseId, looking.deadline)
    .catch((error: unknown) => {
      if (error instanceof AppError && error.code === 'PURCHASE_NOT_FOUND') return undefined
      throw error
    })
  const recorded = purchase?.checkout?.id
  if (purchase && recorded && isPayable(purchase)) {
    await lookAt({ purchaseId, checkoutId: recorded }, looking)
  }
  const isOwned = checkoutId === recorded && purchase !== undefined && isOpen(purchase.state)
  if (checkoutId !== undefined && !isOwned) await cancelStray({ purchaseId, checkoutId }, looking)
}

/**
 * After a restore, a buyer may pay on a page that no open purchase knows, so nobody would ever
 * capture or cancel it. Money that was taken stays: the goods may have been delivered.
 */
async function cancelStray({ purchaseId, checkoutId }: Page, { ports, deadline }: Looking) {
  const payments = paymentsOf(ports, { id: checkoutId })
  if ((await payments.getPayment(purchaseId, deadline)).status !== 'AUTHORIZED') return
  await payments.voidPayment(purchaseId, deadline)
  ports.tellOperator(purchaseId, `A payment without a purchase was cancelled (${checkoutId})`)
}
