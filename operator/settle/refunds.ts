/** Settles the refunds that only one or two of the record, the sales and the payment service know. */
import { createHash } from 'node:crypto'
import { purchaseRecords } from '../../buyer/purchase/services.ts'
import type { Purchase, Refund } from '../../buyer/purchase/ports.ts'
import { refundIdOf } from '../../common/stores.ts'
import type { AuditedPayment } from '../../payment-soap/ledger-pages.ts'
import { moneyOf } from '../../roles/server/wire.ts'
import { type PurchaseBooks, withItemId } from '../audit/checks/books.ts'
import { sum } from '../audit/difference.ts'
import { newWrite, soon } from '../purchases/desk.ts'
import { goodsText, ownersIn, type Settling, type Steps, unlessRefused } from './steps.ts'

type Repayment = AuditedPayment['refunds'][number]

/** What the buyer has not got back, in minor units. */
export function leftOf({ amount, refunds }: AuditedPayment): number {
  return amount - sum(refunds, (refund) => refund.amount)
}

/** For a completed purchase. */
export async function* settleRefunds(books: PurchaseBooks, steps: Steps): Settling {
  const { id: purchaseId, refunds, payment } = books
  for (const { id, state } of refunds) if (state !== 'failed') yield* finish(id, books, steps)
  for (const repayment of payment?.refunds ?? []) {
    const refundId = repayment.reference
    if (refunds.some(({ id }) => id === refundId)) continue
    const purchase = await purchaseRecords(steps.customers).get(purchaseId, soon().deadline)
    const lines = linesFor(repayment, purchase)
    if (lines === undefined) continue
    // Nobody knows whether the units have come back, and none must be sold twice.
    const request = { context: newWrite(), refundId, purchaseId, lines, restock: false }
    if (!(await unlessRefused(steps.customers.openRefund(request, soon())))) continue
    yield* finish(refundId, books, steps)
  }
}

/** Empty: all that is left. Undefined unless the amount has exactly one explanation. */
function linesFor({ reference, amount }: Repayment, { lines }: Purchase) {
  const left = lines
    .map(({ itemId, quantity, refunded, reserved }) => {
      return { itemId, quantity: quantity - refunded, price: reserved?.price.amount ?? 0 }
    })
    .filter(({ quantity }) => quantity > 0)
  if (sum(left, ({ price, quantity }) => price * quantity) === amount) return []
  // A seller refunds one line at a time. What a store or a partner cannot deliver may be several.
  const isUndelivered = [refundIdOf(0).slice(0, -1), 'trade-'].some((start) =>
    reference.startsWith(start),
  )
  const fitting = left.filter(
    ({ price, quantity }) => amount % price === 0 && amount / price <= quantity,
  )
  if (fitting.length !== 1 || (isUndelivered && left.length > 1)) return undefined
  return fitting.map(({ itemId, price }) => ({ itemId, quantity: amount / price }))
}

/** Takes each step of a refund, also those that its record has behind it. */
async function* finish(refundId: string, books: PurchaseBooks, steps: Steps): Settling {
  const { customers, payments } = steps
  const { refund } = await customers.getRefund({ context: {}, refundId }, soon())
  // It may have failed since the books were read.
  if (refund === null || refund.state === 'failed') return
  const { purchaseId, lines, restock, state } = refund
  if (!books.payment?.refunds.some(({ reference }) => reference === refundId)) {
    // Asking for a payment that is unknown would void it.
    const hasPayment =
      books.payment?.status === 'APPROVED' || books.payment?.status === 'AUTHORIZED'
    const request = {
      reference: refundId,
      paymentReference: purchaseId,
      amount: moneyOf(refund.total),
    }
    const answer = hasPayment ? await payments.refundPayment(request, soon().deadline) : undefined
    if (answer === 'REFUNDED') yield `had the payment service make refund ${refundId}`
    else if (state === 'pending') return
  }
  const advance = (to: string) =>
    customers.advanceRefund({ context: newWrite(), refundId, to }, soon())
  if (state === 'pending') await advance('repaid')
  const isCounted = await count({ id: refundId, lines, restock }, books, steps)
  if (state !== 'completed') await advance('completed')
  if (state !== 'completed' || (isCounted && !wasCounted(books))) {
    yield `booked refund ${refundId} of ${goodsText(lines)}${restock ? '' : ', without restocking'}`
  }
}

/** Whether the sales had all completed refunds before anything was settled. */
function wasCounted({ refunds, groups }: PurchaseBooks): boolean {
  const completed = refunds.flatMap(({ state, lines }) => (state === 'completed' ? lines : []))
  const counted = groups.flatMap(({ sales }) => sales)
  return sum(counted, ({ refunded }) => refunded) >= sum(completed, ({ quantity }) => quantity)
}

/** False if a group lacks the sale. It then has nothing to count. */
async function count(
  { id: refundId, lines: all, restock }: Pick<Refund, 'id' | 'lines' | 'restock'>,
  books: PurchaseBooks,
  steps: Steps,
): Promise<boolean> {
  let isCounted = true
  for (const { group, own } of ownersIn(books, steps)) {
    const request = {
      context: newWrite(),
      refundId,
      purchaseId: books.id,
      lines: own(all),
      restock,
    }
    if (request.lines.length === 0) continue
    if (!(await unlessRefused(group.countRefund(request, soon())))) isCounted = false
  }
  return isCounted
}

/** That of the one refund which gives back all that is left of a purchase without a record. */
export function lastRefundId(purchaseId: string): string {
  return `lost-${createHash('sha256').update(purchaseId).digest('base64url').slice(0, 22)}`
}

/** For a purchase without a record. Units that are held in `books` must be confirmed by now. */
export async function* countAllAsRefunded(
  books: PurchaseBooks,
  { restock }: { readonly restock: boolean },
  steps: Steps,
): Settling {
  const lines = books.groups.flatMap(({ reservation, sales }) => {
    const sold = reservation?.state === 'released' ? [] : (reservation?.lines ?? [])
    return sold.map(withItemId).flatMap(({ itemId, serial, quantity: all, origin }) => {
      const quantity = all - (sales.find((sale) => sale.serial === serial)?.refunded ?? 0)
      return quantity > 0 && !origin ? { itemId, quantity } : []
    })
  })
  if (lines.length === 0) return
  await count({ id: lastRefundId(books.id), lines, restock }, books, steps)
  yield `counted ${goodsText(lines)} as refunded, ${restock ? 'to be sold again' : 'without restocking'}`
}
