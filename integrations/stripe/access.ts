/** Finds out whether Stripe takes the key, and lets it read what Agora reads. It changes nothing. */
import type Stripe from 'stripe'
import { AppError } from '../../common/errors.ts'
import { closing } from '../../platform/closing.ts'
import { connect, StripeFailure, type StripeOptions } from './api.ts'
import { disputeEvents } from './disputes.ts'

type Read = (stripe: Stripe, limits: Stripe.RequestOptions) => Promise<unknown>

const one = { limit: 1 }

/** By the names of the permissions in Stripe's Dashboard. */
const reads = {
  'Checkout Sessions': (stripe, limits) => stripe.checkout.sessions.list(one, limits),
  PaymentIntents: (stripe, limits) => stripe.paymentIntents.list(one, limits),
  'Charges and Refunds': (stripe, limits) => stripe.refunds.list(one, limits),
  Disputes: (stripe, limits) => stripe.disputes.list(one, limits),
  Events: (stripe, limits) => stripe.events.list({ ...one, types: [...disputeEvents] }, limits),
  Balance: (stripe, limits) => stripe.balanceTransactions.list(one, limits),
} satisfies Record<string, Read>

export type Resource = keyof typeof reads

/** `forbidden`: what a restricted key may not read. */
export type Access = { readonly forbidden: readonly Resource[] } | { readonly failure: AppError }

export async function accessOf(options: StripeOptions): Promise<Access> {
  using connection = closing(connect(options))
  const forbidden: Resource[] = []
  try {
    for (const [resource, read] of Object.entries(reads) as [Resource, Read][]) {
      await connection
        .until(undefined)
        .call(resource, read)
        .catch((error: unknown) => {
          if (!(error instanceof StripeFailure && error.status === 403)) throw error
          forbidden.push(resource)
        })
    }
    return { forbidden }
  } catch (failure) {
    if (failure instanceof AppError) return { failure }
    throw failure
  }
}
