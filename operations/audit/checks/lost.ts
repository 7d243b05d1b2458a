/** What the operator has decided about lost payments is no difference any more: Y24. */
import { isWaitingState } from '../../../common/lost-payments.ts'
import type { LostPayment } from '../../../office/work/money/lost/records.ts'
import type { Difference } from '../difference.ts'
import type { PurchaseBooks } from './books.ts'

/** Refunded, kept or written off. A dispute is a difference of its own. */
export const endedIn = ({ lost = [] }: PurchaseBooks): LostPayment[] =>
  lost.filter(({ state }) => !isWaitingState(state))

/** `checkoutId`: empty for the payment at the mock. */
export function endedAt(checkoutId: string, books: PurchaseBooks): LostPayment | undefined {
  return endedIn(books).find((one) => one.kind !== 'refund' && one.checkoutId === checkoutId)
}

/** The one that has ended for the payment of a purchase that is lost or has failed. */
export function endedPaymentOf(books: PurchaseBooks): LostPayment | undefined {
  const { purchase, checkoutId = '' } = books
  if (purchase !== null && purchase.state !== 'failed') return undefined
  return endedAt(checkoutId, books)
}

/** They say no more than that the purchase is missing. */
const ofLostPurchase: ReadonlySet<Difference['kind']> = new Set([
  'payment-without-purchase',
  'payment-state',
  'repayment-without-refund',
  'reservation-without-purchase',
  'reservation-state',
  'order-address',
])

/**
 * The provider has paid a refund that the books lack. If its order has since given that id to a
 * refund of another amount, the provider has declined that one.
 */
export const isLostRefund = ({ kind, facts }: Difference): boolean =>
  kind === 'repayment-without-refund' || (kind === 'refund-state' && facts.state === 'failed')

export function isDecided(difference: Difference, books: PurchaseBooks): boolean {
  if (endedPaymentOf(books) !== undefined) return ofLostPurchase.has(difference.kind)
  return isLostRefund(difference) && endedIn(books).some((one) => one.refundId === difference.part)
}
