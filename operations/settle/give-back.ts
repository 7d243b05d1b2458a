/** `./agora refund` for a purchase that is lost or has failed, but whose payment or sale is there. */
import { AppError } from '../../common/errors.ts'
import { lastRefundId } from '../../office/work/money/lost/records.ts'
import { leftOf, type PurchaseBooks, shown } from '../audit/checks/books.ts'
import { withDeadline } from '../cluster/office/calls.ts'
import { countAllAsRefunded } from './refunds.ts'
import { endHolds, isAnywhere, paymentsIn, type Settling, type Steps } from './steps.ts'

/** Yields nothing if the purchase is an ordinary one, or nothing is left. Throws AppError. */
export async function* giveBack(
  books: PurchaseBooks,
  options: { readonly restock: boolean },
  steps: Steps,
): Settling {
  const { id, purchase, payment, currency } = books
  if (purchase !== null && purchase.state !== 'failed') return
  const isTaken = payment?.status === 'APPROVED' || payment?.status === 'AUTHORIZED'
  const amount = { amount: isTaken ? leftOf(payment) : 0, currency }
  if (payment !== null && amount.amount > 0) {
    // A purchase that has failed has a voided payment, like all others that have.
    if (payment.status === 'AUTHORIZED' || (purchase !== null && payment.refunds.length === 0)) {
      await paymentsIn(books, steps).voidPayment(id, withDeadline().deadline)
    } else {
      const request = { reference: lastRefundId(id), paymentReference: id, amount }
      if (
        (await paymentsIn(books, steps).refundPayment(request, withDeadline().deadline)) !==
        'REFUNDED'
      ) {
        const message = 'The payment service has declined the refund. Nothing has changed.'
        throw new AppError('NOT_REFUNDABLE', { message })
      }
    }
    yield `gave ${shown(amount, books)} back`
  }
  const mayBeDelivered = payment?.status === 'APPROVED' || isAnywhere(books, 'confirmed')
  yield* endHolds(books, mayBeDelivered ? 'confirm' : 'release', steps)
  if (mayBeDelivered) yield* countAllAsRefunded(books, options, steps)
}
