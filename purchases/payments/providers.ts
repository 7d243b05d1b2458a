/**
 * Finds the provider that has the payment of a purchase. The purchase's record decides, not the
 * configuration, so earlier purchases can still be refunded after a change of provider.
 */
import { AppError } from '../../common/errors.ts'
import { isAtPickup } from '../../common/ledger/modes.ts'
import type { HostedPayments, Providers, PurchasePayments } from '../ports.ts'

/** `checkout`: of the purchase. One without is paid with a card, at the payment service. */
export function paymentsOf(
  providers: Providers,
  checkout: { readonly id: string } | null | undefined,
): PurchasePayments {
  if (!checkout) return providers.payments
  const { id: checkoutId } = checkout
  if (checkoutId === '' || isAtPickup(checkout)) return withoutPage
  return {
    getPayment: async (reference, deadline) =>
      hostedIn(providers).getPayment({ reference, checkoutId }, deadline),
    capturePayment: async (request, deadline) =>
      hostedIn(providers).capturePayment({ ...request, checkoutId }, deadline),
    voidPayment: async (reference, deadline) =>
      hostedIn(providers).voidPayment({ reference, checkoutId }, deadline),
    refundPayment: async (request, deadline) =>
      hostedIn(providers).refundPayment({ ...request, checkoutId }, deadline),
  }
}

/**
 * No provider has any money. Nobody gets the address of a page before its id is recorded, and a
 * purchase that is paid at pickup never has one.
 */
const withoutPage: PurchasePayments = {
  getPayment: async () => ({ status: 'UNKNOWN' }),
  capturePayment: async () => ({ status: 'UNKNOWN' }),
  voidPayment: async () => ({ status: 'VOIDED' }),
  refundPayment: async () => 'DECLINED',
}

/** PAYMENT_UNAVAILABLE without a key. That decides nothing: another server may have one. */
export function hostedIn({ hosted }: Providers): HostedPayments {
  if (hosted !== undefined) return hosted
  const message = 'This purchase is paid at Stripe, but STRIPE_SECRET_KEY is not set'
  throw new AppError('PAYMENT_UNAVAILABLE', { definite: false, message })
}
