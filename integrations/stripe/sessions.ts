/**
 * Reads a Checkout Session, and says what has become of its payment.
 *
 *   UNPAID ── the buyer pays ──▶ AUTHORIZED ── capture ──▶ APPROVED ──▶ any number of refunds
 *
 * Each can become VOIDED: the session expires, the PaymentIntent is cancelled, or all goes back.
 * Nothing is DECLINED, because the buyer can try another card on the same page.
 */
import type Stripe from 'stripe'
import { assert } from '../../common/assert.ts'
import type { Currency } from '../../common/money.ts'
import type { Charged, PaymentResult } from '../../payment-soap/client.ts'
import { fromStripe } from './amounts.ts'
import { type Api, unlessMissing } from './api.ts'
import { keys } from './metadata.ts'

export type Checkout = {
  /** The purchase's id. */
  readonly reference: string
  readonly checkoutId: string
}

/** `fingerprint` is the same for all payments with one card number. */
export type HostedCharge = Charged & { readonly fingerprint?: string }

/** `authorizationId` is that of the PaymentIntent. UNKNOWN: this account has no such checkout. */
export type HostedResult =
  | (Exclude<PaymentResult, { readonly status: 'DECLINED' }> & { readonly charged?: HostedCharge })
  /** Without `url`, the buyer has left the page, and the bank has not answered yet. */
  | { readonly status: 'UNPAID'; readonly url?: string }

export type Session = Stripe.Checkout.Session

/** Undefined unless Stripe has it, and for this purchase. */
export async function readSession(
  api: Api,
  { reference, checkoutId }: Checkout,
  expand = 'payment_intent.latest_charge',
): Promise<Session | undefined> {
  const session = await api
    .call('checkout.sessions.retrieve', (stripe, limits) =>
      stripe.checkout.sessions.retrieve(checkoutId, { expand: [expand] }, limits),
    )
    .catch(unlessMissing)
  return session?.metadata?.[keys.purchase] === reference ? session : undefined
}

/** A field that the request has expanded. Undefined if it is empty. */
export function expanded<Value extends object>(field: Value | string | null): Value | undefined {
  assert(typeof field !== 'string', 'Stripe expands what it is asked to')
  return field ?? undefined
}

/** Undefined until the buyer first tries to pay. */
export const intentOf = (session: Session | undefined): Stripe.PaymentIntent | undefined =>
  expanded(session?.payment_intent ?? null)

export function resultOf(session: Session | undefined, ours: Currency): HostedResult {
  if (session === undefined) return { status: 'UNKNOWN' }
  // The PaymentIntent counts first: money may be held before the session says so.
  const intent = intentOf(session)
  const paid = intent && resultOfIntent(intent, ours)
  if (paid !== undefined) return paid
  if (session.status === 'expired' && intent?.status !== 'processing') return { status: 'VOIDED' }
  return { status: 'UNPAID', ...(session.url !== null && { url: session.url }) }
}

/** Undefined: no card has been accepted. */
export function resultOfIntent(
  intent: Stripe.PaymentIntent,
  ours: Currency,
): HostedResult | undefined {
  const [authorizationId, charged] = [intent.id, chargedIn(intent, ours)]
  switch (intent.status) {
    case 'requires_capture':
      return { status: 'AUTHORIZED', authorizationId, charged }
    case 'succeeded':
      if (intent.metadata[keys.voided] !== undefined) return { status: 'VOIDED', charged }
      return { status: 'APPROVED', authorizationId, charged }
    case 'canceled':
      return { status: 'VOIDED', ...(expanded(intent.latest_charge)?.paid && { charged }) }
    default:
      return undefined
  }
}

function chargedIn(intent: Stripe.PaymentIntent, ours: Currency): HostedCharge {
  const charge = expanded(intent.latest_charge)
  const card = charge?.payment_method_details?.card
  const isCaptured = intent.status === 'succeeded'
  // Stripe may count a released hold as refunded.
  const refunded = isCaptured ? (charge?.amount_refunded ?? 0) : 0
  return {
    amount: fromStripe(isCaptured ? intent.amount_received : intent.amount, intent.currency, ours),
    last4: card?.last4 ?? '',
    ...(card?.fingerprint ? { fingerprint: card.fingerprint } : {}),
    ...(refunded > 0 && { refunded: fromStripe(refunded, intent.currency, ours).amount }),
  }
}
