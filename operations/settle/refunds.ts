/** Settles the refunds that only one or two of the record, the sales and the payment service know. */
import {
  decisionMessage,
  parseOrderRefundId,
  type RefundKind,
} from '../../common/orders/refunds.ts'
import { groupOfNumber } from '../../common/product-groups.ts'
import { lastRefundId } from '../../office/work/money/lost/records.ts'
import { purchaseRecords } from '../../purchases/groups/records.ts'
import type { Refund } from '../../purchases/ports.ts'
import { moneyOf } from '../../roles/server/wire.ts'
import {
  movesMoney,
  type Order,
  ordersIn,
  postageRepaidIn,
  type PurchaseBooks,
  refundsOf,
  unitsOf,
  unitsOfSerial,
  withItemId,
} from '../audit/checks/books.ts'
import { reservedPostage } from '../audit/checks/postage.ts'
import { sum } from '../audit/difference.ts'
import { newWrite, withDeadline } from '../cluster/office/calls.ts'
import { explainRepayment, type LostRefund, unpaidRefundOf } from './lost-refunds.ts'
import {
  goodsText,
  ownersIn,
  paymentsIn,
  type Settling,
  type Steps,
  unlessRefused,
} from './steps.ts'

/** For a completed purchase. */
export async function* settleRefunds(books: PurchaseBooks, steps: Steps): Settling {
  const { id: purchaseId, refunds, payment } = books
  const current = () => purchaseRecords(steps.customers).get(purchaseId, withDeadline().deadline)
  for (const { id, state } of refunds) if (state !== 'failed') yield* finish(id, books, steps)
  for (const repayment of payment?.refunds ?? []) {
    if (refunds.some(({ id }) => id === repayment.reference)) continue
    const lost = explainRepayment(repayment, await current(), books)
    // An order counts its refunds, so it would never use the id of an earlier one again.
    if (lost === undefined && parseOrderRefundId(repayment.reference)) return
    if (lost !== undefined) yield* record(lost, books, steps)
  }
  for (const order of ordersIn(books).filter(({ origin }) => origin === null)) {
    if (order.at_pickup) {
      yield* recordCounted(order, books, steps)
      continue
    }
    const lost = unpaidRefundOf(order, await current(), books)
    if (lost !== undefined) yield* record(lost, books, steps)
  }
}

async function* recordCounted(order: Order, books: PurchaseBooks, steps: Steps): Settling {
  for (const lost of unrecordedIn(order, books)) {
    // The order has these under other ids. Counting this one as empty keeps it from counting twice.
    const empty = { context: newWrite(), refundId: lost.id, purchaseId: books.id }
    await steps.products[groupOfNumber(order.id) - 1]?.countRefund(empty, withDeadline())
    yield* record(lost, books, steps)
  }
}

type Records = PurchaseBooks['refunds']

/**
 * Works out the lost refunds of an order that is paid at pickup. No payment provider knows them. So
 * if the customers group has lost their records, only the order tells what they came to.
 *
 * It returns what the order has counted, and no record has: one refund for the units that were
 * never paid, and one for all that was handed back. Nothing if it is the order that is behind.
 */
function unrecordedIn(order: Order, books: PurchaseBooks): LostRefund[] {
  const records = books.refunds.filter(
    ({ id, state }) => state !== 'failed' && !order.refunds.some((due) => due.id === id),
  )
  const lacking = unitsLacking(order, records)
  if (lacking.some(({ paid }) => paid < 0)) return []
  const linesOf = (which: 'paid' | 'unpaid'): LostRefund['lines'] =>
    lacking.flatMap(({ itemId, [which]: quantity }) => (quantity > 0 ? { itemId, quantity } : []))
  const own = refundsOf(order, { ...books, refunds: records })
  const adjustment =
    (order.rebates?.refunded.adjustment ?? 0) -
    sum(own, ({ decision }) => decision?.rebate?.adjustment ?? 0)
  const lost = (kind: RefundKind, lines: LostRefund['lines'], reason: string): LostRefund => {
    const rebate = kind === 'unpaid' || adjustment === 0 ? undefined : { postage: 0, adjustment }
    const decision = { orderId: order.id, kind, rebate, isPaidElsewhere: true } as const
    return { id: `lost-${order.id}-${own.length}-${kind}`, lines, restock: false, reason, decision }
  }
  const [unpaid, paid] = [linesOf('unpaid'), linesOf('paid')]
  const handedBack = lost(paid.length > 0 ? 'units' : 'amount', paid, 'This was handed back.')
  return [
    ...(unpaid.length > 0 ? [lost('unpaid', unpaid, 'This was cancelled.')] : []),
    ...(paid.length > 0 || adjustment > 0 ? [handedBack] : []),
  ]
}

/** For each line. `paid` is negative if the records have more than the order. */
function unitsLacking({ lines, refunds, at_pickup }: Order, records: Records) {
  const unitsIn = (some: Records, itemId: string): number =>
    sum(some, (record) => unitsOf(itemId, record.lines))
  const [due, recorded] = [
    refunds.filter(({ kind }) => kind === 'unpaid'),
    records.filter(({ decision }) => decision?.kind === 'unpaid'),
  ]
  return lines.map(withItemId).map(({ itemId, serial, refunded }) => {
    const all = refunded - unitsIn(records, itemId)
    const neverPaid = at_pickup?.unpaid
      ? unitsOfSerial(serial, [{ lines: at_pickup.unpaid }]) - unitsOfSerial(serial, due)
      : refunded
    const unpaid = Math.max(0, Math.min(all, neverPaid - unitsIn(recorded, itemId)))
    return { itemId, unpaid, paid: all - unpaid }
  })
}

async function* record({ id, ...what }: LostRefund, books: PurchaseBooks, steps: Steps): Settling {
  const decision = what.decision ? decisionMessage(what.decision) : null
  const request = { context: newWrite(), refundId: id, purchaseId: books.id, ...what, decision }
  if (
    await unlessRefused(steps.customers.openRefund({ ...request, isLost: true }, withDeadline()))
  ) {
    yield* finish(id, books, steps)
  }
}

/** Takes each step of a refund, also those that its record has behind it. */
async function* finish(refundId: string, books: PurchaseBooks, steps: Steps): Settling {
  const [{ customers }, payments] = [steps, paymentsIn(books, steps)]
  const { refund } = await customers.getRefund({ context: {}, refundId }, withDeadline())
  // It may have failed since the books were read.
  if (refund === null || refund.state === 'failed') return
  const { purchaseId, lines, postage, restock, state } = refund
  const isRepaid = books.payment?.refunds.some(({ reference }) => reference === refundId)
  if (!isRepaid && movesMoney(refund)) {
    // Asking for a payment that is unknown would void it.
    const hasPayment =
      books.payment?.status === 'APPROVED' || books.payment?.status === 'AUTHORIZED'
    const request = {
      reference: refundId,
      paymentReference: purchaseId,
      amount: moneyOf(refund.total),
    }
    const answer = hasPayment
      ? await payments.refundPayment(request, withDeadline().deadline)
      : undefined
    if (answer === 'REFUNDED') yield `had the payment service make refund ${refundId}`
    else if (state === 'pending') return
  }
  const advance = (to: string) =>
    customers.advanceRefund({ context: newWrite(), refundId, to }, withDeadline())
  if (state === 'pending') await advance('repaid')
  const isCounted = await count(refund, books, steps)
  if (state !== 'completed') await advance('completed')
  if (state !== 'completed' || (isCounted && !wasCounted(books))) {
    const what = [
      goodsText(lines),
      postage.length > 0 && 'the postage',
      (refund.decision?.rebate?.adjustment ?? 0) > 0 && 'an amount',
    ].filter(Boolean)
    const isKept = !restock && lines.length > 0
    yield `booked refund ${refundId} of ${what.join(' and ')}${isKept ? ', without restocking' : ''}`
  }
}

/** Whether the sales had all completed refunds before anything was settled. */
function wasCounted({ refunds, groups }: PurchaseBooks): boolean {
  const completed = refunds.flatMap(({ state, lines }) => (state === 'completed' ? lines : []))
  const counted = groups.flatMap(({ sales }) => sales)
  const postage = refunds.flatMap((one) => (one.state === 'completed' ? (one.postage ?? []) : []))
  const orders = ordersIn({ groups })
  const adjusted = sum(refunds, ({ state, decision }) =>
    state === 'completed' ? (decision?.rebate?.adjustment ?? 0) : 0,
  )
  return (
    sum(counted, ({ refunded }) => refunded) >= sum(completed, ({ quantity }) => quantity) &&
    sum(orders, postageRepaidIn) >= sum(postage, ({ amount }) => amount) &&
    sum(orders, ({ rebates }) => rebates?.refunded.adjustment ?? 0) === adjusted
  )
}

type Counted = Pick<Refund, 'id' | 'lines' | 'postage' | 'restock' | 'kind' | 'decision'>

/** False if a group lacks the sale. It then has nothing to count. */
async function count(
  { id: refundId, lines: all, postage, restock, kind, decision }: Counted,
  books: PurchaseBooks,
  steps: Steps,
): Promise<boolean> {
  let isCounted =
    all.length + postage.length > 0 || ordersIn(books).some(({ id }) => id === decision?.orderId)
  for (const { group, own } of ownersIn(books, steps)) {
    const request = {
      context: newWrite(),
      refundId,
      purchaseId: books.id,
      lines: own(all),
      restock,
      postageOf: postage.map(({ sender }) => sender),
      isReturn: kind === 'return',
      decision,
    }
    // Postage does not say which group has its order.
    if (request.lines.length + postage.length === 0 && !decision) continue
    if (!(await unlessRefused(group.countRefund(request, withDeadline())))) isCounted = false
  }
  return isCounted
}

/** For a purchase without a record. Units that are held in `books` must be confirmed by now. */
export async function* countAllAsRefunded(
  books: PurchaseBooks,
  { restock }: { readonly restock: boolean },
  steps: Steps,
): Settling {
  const lines = books.groups.flatMap(({ reservation, sales, sellerOrders }) => {
    const sold = reservation?.state === 'released' ? [] : (reservation?.lines ?? [])
    // Only its seller can hand back what was paid at a pickup.
    const paid = sellerOrders.filter(({ at_pickup }) => at_pickup?.paidAtMs !== undefined)
    return sold.map(withItemId).flatMap(({ itemId, serial, quantity: all, origin }) => {
      if (unitsOfSerial(serial, paid) > 0) return []
      const quantity = all - (sales.find((sale) => sale.serial === serial)?.refunded ?? 0)
      return quantity > 0 && !origin ? { itemId, quantity } : []
    })
  })
  if (lines.length === 0) return
  const postage = books.groups.flatMap(reservedPostage).filter(({ amount }) => amount > 0)
  await count(
    { id: lastRefundId(books.id), lines, postage, restock, kind: '', decision: null },
    books,
    steps,
  )
  yield `counted ${goodsText(lines)} as refunded, ${restock ? 'to be sold again' : 'without restocking'}`
}
