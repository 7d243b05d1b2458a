/**
 * Keeps payments of the other mode away from Stripe, where a key sees only those of its own. It
 * would call them unknown, and their refunds would fail.
 */
import { AppError } from '../../common/errors.ts'
import { type Mode, modeOfPayment } from '../../common/ledger/modes.ts'
import type { HostedPaymentClient } from '../../integrations/stripe/client.ts'
import { isTestKey, type StripeSettings } from '../../integrations/stripe/config.ts'

export const modeOfKey = ({ secretKey }: Pick<StripeSettings, 'secretKey'>): Mode =>
  isTestKey(secretKey) ? 'test' : 'live'

/**
 * With a live key, a test payment has no money to take or to give back: its purchase fails unless it
 * is paid, and its refunds succeed. With a test key, a live payment waits for the live key.
 */
export function forKeyOf(mode: Mode, client: HostedPaymentClient): HostedPaymentClient {
  function isPastTest({ checkoutId: id }: { readonly checkoutId: string }): boolean {
    const paidIn = modeOfPayment({ id }) ?? mode
    if (paidIn === mode) return false
    if (paidIn === 'test') return true
    const message = 'This purchase is paid with real money, but STRIPE_SECRET_KEY is a test key'
    throw new AppError('PAYMENT_UNAVAILABLE', { definite: false, message })
  }
  const voided = { status: 'VOIDED' } as const
  return {
    ...client,
    getPayment: async (checkout, deadline) =>
      isPastTest(checkout) ? voided : await client.getPayment(checkout, deadline),
    capturePayment: async (request, deadline) =>
      isPastTest(request) ? voided : await client.capturePayment(request, deadline),
    voidPayment: async (checkout, deadline) =>
      isPastTest(checkout) ? voided : await client.voidPayment(checkout, deadline),
    refundPayment: async (request, deadline) =>
      isPastTest(request) ? 'REFUNDED' : await client.refundPayment(request, deadline),
  }
}
