/** A purchase is paid on one of Stripe's pages, and has that one on record: Y13 and Y14. */
import type { Differences } from '../difference.ts'
import { leftOf, type PurchaseBooks, shown } from './books.ts'
import { endedAt } from './lost.ts'

/** One that nobody has paid is no difference. A server may have died before it gave it out. */
export function* checkoutsAreRecorded(books: PurchaseBooks): Differences {
  const { id, otherCheckouts = [] } = books
  for (const { checkoutId, payment } of otherCheckouts) {
    if (payment === null || payment.status === 'VOIDED' || leftOf(payment) === 0) continue
    if (endedAt(checkoutId, books) !== undefined) continue
    const { status } = payment
    const amount = leftOf(payment)
    const did = status === 'APPROVED' ? 'has charged' : 'holds'
    yield {
      kind: 'stripe-checkout',
      subject: id,
      part: checkoutId,
      facts: { status, amount },
      sentence: `Stripe ${did} ${shown(amount, books)} for ${id} in the checkout ${checkoutId}, which that purchase does not have.`,
    }
  }
}
