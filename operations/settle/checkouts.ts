/** Closes the checkouts at Stripe that no purchase has on record, and that nobody would capture. */
import { hostedIn } from '../../purchases/payments/providers.ts'
import { isOpen } from '../../common/purchase-states.ts'
import type { PurchaseBooks } from '../audit/checks/books.ts'
import { withDeadline } from '../cluster/office/calls.ts'
import type { Settling, Steps } from './steps.ts'

/** Money that was taken goes back only if the operator has named its checkout in `unwanted`. */
export async function* voidOtherCheckouts(
  { id: reference, purchase, otherCheckouts = [] }: PurchaseBooks,
  unwanted: readonly string[],
  steps: Steps,
): Settling {
  // A server may have opened a page, and be about to record it.
  const mayBeNew = purchase !== null && isOpen(purchase.state) && purchase.checkout?.id === ''
  for (const { checkoutId, payment } of otherCheckouts) {
    const status = payment?.status
    if (status === 'VOIDED' || (status === undefined && mayBeNew)) continue
    if (status === 'APPROVED' && !unwanted.includes(checkoutId)) continue
    await hostedIn(steps).voidPayment({ reference, checkoutId }, withDeadline().deadline)
    yield status ? `voided the payment of ${checkoutId}` : 'closed its payment page'
  }
}
