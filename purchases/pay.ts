/**
 * The actions that use the card. A purchase that need not wait is charged with one call. One that
 * waits, in the queue or for a review, is authorized before and captured afterwards.
 *
 * Screening comes before each use of the card. Otherwise an authorization would tell a thief whom
 * the rules decline whether the card works.
 */
import { assert } from '../common/assert.ts'
import { refusedMessage } from '../common/purchase-states.ts'
import type { PaymentResult } from '../payment-soap/client.ts'
import { abandon, abandonAfter, type Context, interrupted, watched } from './action.ts'
import { describeMoney, describePayment, purchaseDisagreement } from './payments/disagreements.ts'
import type { PaymentState, Purchase, PurchaseFailure, Screening, Step } from './ports.ts'
import { paymentsOf } from './payments/providers.ts'

export const refused: PurchaseFailure = { code: 'PURCHASE_REFUSED', message: refusedMessage }

/** Authorizes the total of the cart. If prices fall meanwhile, less is captured. */
export async function joinQueue(purchase: Purchase, context: Context): Promise<Step> {
  const { ports, deadline, queue } = context
  assert(queue !== undefined, 'the purchase has to wait')
  const { screening } = (await ports.screen(purchase, deadline)) ?? {}
  if (screening?.verdict === 'decline') return { to: 'releasing', failure: refused, screening }
  // Its buyer pays when its turn has come.
  if (purchase.checkout) return { to: 'queued', queueMax: queue.max }
  try {
    const payment = await useCard('authorizePayment', purchase, context)
    // After a restore, a repeated request may find its payment made already.
    if (!('authorizationId' in payment && agree(purchase, payment))) {
      return releaseAfter(purchase, payment)
    }
    return { to: 'queued', authorizationId: payment.authorizationId, queueMax: queue.max }
  } catch (error) {
    return abandonAfter(error)
  }
}

/** For a purchase whose units are reserved. */
export async function screenAndPay(purchase: Purchase, context: Context): Promise<Step> {
  try {
    const known = await paymentSoFar(purchase, context)
    const canPay = known.status === 'AUTHORIZED' || (known.status === 'UNKNOWN' && context.card)
    if (!canPay) return stepAfter(purchase, known)

    const verdict = await context.ports.screen(purchase, context.deadline)
    const screening = verdict?.screening
    if (screening?.verdict === 'decline') return { to: 'releasing', failure: refused, screening }
    const review = screening?.verdict === 'review' ? verdict : undefined

    const operation = review ? 'authorizePayment' : 'processPayment'
    const payment = known.status === 'UNKNOWN' ? await useCard(operation, purchase, context) : known
    if (payment.status !== 'AUTHORIZED' || !agree(purchase, payment)) {
      return { ...stepAfter(purchase, payment), screening }
    }
    const { authorizationId } = payment
    if (review === undefined) {
      return { ...(await capture({ ...purchase, authorizationId }, context)), screening }
    }
    return { to: 'review', authorizationId, limitSeconds: review.reviewSeconds, screening }
  } catch (error) {
    return abandonAfter(error)
  }
}

/** It asks the payment service only if another server may have been there. */
async function paymentSoFar(
  { id, authorizationId, total, cardLast4 }: Purchase,
  { ports, retry, isFirstStep }: Context,
): Promise<PaymentResult> {
  if (isFirstStep) return await retry((attempt) => ports.payments.getPayment(id, attempt))
  if (authorizationId === undefined) return { status: 'UNKNOWN' }
  return { status: 'AUTHORIZED', authorizationId, charged: { amount: total, last4: cardLast4 } }
}

/**
 * Uses the card until the outcome is known, always under the same reference. After a call without
 * an answer it looks the payment up, and calls again only if the payment service has no record of
 * it.
 */
function useCard(
  operation: 'processPayment' | 'authorizePayment',
  { id: reference, total: amount }: Purchase,
  context: Context,
): Promise<PaymentResult> {
  const { card, ports, retry } = context
  assert(card !== undefined, 'charging takes a card')
  let isInDoubt = false
  const used = retry(async (attempt) => {
    if (isInDoubt) {
      const found = await ports.payments.getPayment(reference, attempt)
      if (found.status !== 'UNKNOWN') return found
    }
    isInDoubt = true
    return ports.payments[operation]({ reference, card, amount }, attempt)
  })
  return watched(used, context)
}

export const accepted = { to: 'paid', authorizationId: '' } as const

/**
 * For a reserved purchase whose buyer pays the sellers at pickup. It is screened like one with a
 * card. But no provider is asked, so nothing has to be undone there.
 */
export async function screenAndAccept(purchase: Purchase, context: Context): Promise<Step> {
  const verdict = await context.ports.screen(purchase, context.deadline)
  const screening = verdict?.screening
  if (screening?.verdict === 'decline') return { to: 'releasing', failure: refused, screening }
  if (verdict?.screening.verdict !== 'review') return { ...accepted, screening }
  return { to: 'review', authorizationId: '', limitSeconds: verdict.reviewSeconds, screening }
}

export async function capture(purchase: Purchase, { ports, retry }: Context): Promise<Step> {
  const request = { reference: purchase.id, amount: purchase.total }
  const payments = paymentsOf(ports, purchase.checkout)
  try {
    const payment = await retry((attempt) => payments.capturePayment(request, attempt))
    return stepAfter(purchase, payment)
  } catch (error) {
    return abandonAfter(error)
  }
}

/**
 * A server can claim a purchase under review only when its time limit has passed. Only a person
 * approves one with an item that was hidden meanwhile.
 */
export async function endReview(purchase: Purchase, { ports, retry }: Context): Promise<Step> {
  assert(purchase.screening !== undefined, 'a rule has asked for the review')
  const screening: Screening = { ...purchase.screening, decidedBy: 'time limit' }
  const hasHiddenItem = () =>
    retry(async (attempt) => await ports.hasHiddenItem?.(purchase, attempt))
  if (screening.approvesAtLimit && !(await hasHiddenItem())) return { to: 'approved', screening }
  return { to: 'releasing', failure: refused, screening }
}

function agree(purchase: Purchase, payment: PaymentState): boolean {
  return purchaseDisagreement(purchase, payment) === undefined
}

function stepAfter(purchase: Purchase, payment: PaymentState): Step {
  if (payment.status === 'APPROVED' && agree(purchase, payment)) {
    return { to: 'paid', authorizationId: payment.authorizationId }
  }
  return releaseAfter(purchase, payment)
}

export function releaseAfter(purchase: Purchase, payment: PaymentState): Step {
  const disagreement = purchaseDisagreement(purchase, payment)
  if (disagreement !== undefined) {
    const ours = `${describeMoney(purchase.total)}, card …${purchase.cardLast4}`
    const forOperator = `it is of ${ours}, but the payment service has: ${describePayment(payment)}`
    return { ...abandon(disagreement), forOperator }
  }
  if (payment.status !== 'DECLINED') return { to: 'releasing', failure: interrupted }
  // Another service may have further reasons.
  const message = declineMessages[payment.reason] ?? declineMessages.CARD_DECLINED
  return { to: 'releasing', failure: { code: 'PAYMENT_DECLINED', message } }
}

const declineMessages: Readonly<
  Record<Extract<PaymentResult, { readonly status: 'DECLINED' }>['reason'], string>
> = {
  CARD_DECLINED: 'The card was declined.',
  INSUFFICIENT_FUNDS: 'The card was declined: insufficient funds.',
  EXPIRED_CARD: 'The card was declined: it has expired.',
  INCORRECT_SECURITY_CODE: 'The card was declined: the security code is wrong.',
  PROCESSING_ERROR: 'The card was declined: it could not be processed.',
}
