/** No line repays more than it cost, and what an order calls refunded has reached the buyer: E8. */
import { divide } from '../../../common/ledger/shares.ts'
import type { AuditedRefund } from '../../../db-customers/api.ts'
import { withReturnSpread } from '../../../db-products/api.ts'
import { type Difference, type Differences, sum } from '../difference.ts'
import {
  hasFailed,
  countedBetween,
  type Order,
  ordersIn,
  type PurchaseBooks,
  refundsOf,
  shown,
  unitsOf,
  withItemId,
} from './books.ts'

type Line = Order['lines'][number] & { readonly itemId: string }
type Amounts = readonly { readonly serial: number; readonly amount: number }[]

const amountOn = ({ serial }: Line, amounts: Amounts = []): number =>
  sum(amounts, (one) => (one.serial === serial ? one.amount : 0))

/** Undefined: the refund does not say, because it is from before 0.5.0. */
function takenBy({ decision }: AuditedRefund, { itemId }: Line): number | undefined {
  return (
    decision?.amounts && sum(decision.amounts, (one) => (one.itemId === itemId ? one.amount : 0))
  )
}

function overpaid(order: Order, line: Line, repaid: number, books: PurchaseBooks): Difference {
  const cost = line.price * line.quantity
  return {
    kind: 'line-overpaid',
    subject: books.id,
    part: `${order.id} ${line.itemId}`,
    facts: { cost, repaid },
    sentence: `Order ${order.id} of ${books.id} has repaid ${shown(repaid, books)} for item ${line.itemId}, which has cost ${shown(cost, books)}.`,
  }
}

/** The order and the records of its refunds each tell this, and neither may be too high. */
export function* linesRepayTheirCost(books: PurchaseBooks): Differences {
  for (const order of ordersIn(books)) {
    const refunds = refundsOf(order, books).filter((one) => !hasFailed(one, order))
    const { granted, earlier } = order.rebates ?? {}
    for (const line of order.lines.map(withItemId)) {
      const { price, quantity, cancelled, returned } = line
      const reduced = amountOn(line, granted?.lines) + amountOn(line, earlier)
      const inRefunds = sum(refunds, (refund) => takenBy(refund, line) ?? 0)
      const repaid = Math.max(price * (cancelled + returned) + reduced, inRefunds)
      if (repaid > price * quantity) yield overpaid(order, line, repaid, books)
    }
  }
}

/**
 * Releases before 0.5.0 capped only the whole order, so a return's amount and a refund of its units
 * could both be paid. Nothing can correct that, and the order still adds up, so it is only a note.
 */
export function* overpaidByEarlierReleases(books: PurchaseBooks): Differences {
  for (const order of ordersIn(books)) {
    const refunds = refundsOf(order, books)
    // A retry adds up the adjustments of the refunds that have failed. If one had +$5 for a return,
    // and another -$3 because the order's cap lowered it, the retry only says +$2. forUnits() would
    // miss the cap and count $3 too much, so such an order is not checked.
    const isClear = !refunds.some(({ state, decision }) => state === 'failed' && decision?.rebate)
    if (!isClear || !order.rebates?.granted || refunds.every(({ decision }) => decision?.amounts)) {
      continue
    }
    const requested = (order.returns ?? []).flatMap(
      (one) => withReturnSpread(order, one).amounts ?? [],
    )
    const lines = order.lines.map(withItemId)
    const paid = refunds.flatMap((one) => (one.state === 'failed' ? [] : [forUnits(one, lines)]))
    for (const [place, line] of lines.entries()) {
      const repaid = amountOn(line, requested) + sum(paid, (amounts) => amounts[place] ?? 0)
      if (repaid <= line.price * line.quantity) continue
      const note = overpaid(order, line, repaid, books)
      yield { ...note, sentence: `${note.sentence} An earlier release has allowed that.` }
    }
  }
}

/** For each line: what this refund has paid for its units, which a cap may have lowered. */
function forUnits(refund: AuditedRefund, lines: readonly Line[]): number[] {
  const prices = lines.map(({ itemId, price }) => price * unitsOf(itemId, refund.lines))
  const cut = Math.max(0, -(refund.decision?.rebate?.adjustment ?? 0))
  const cuts = divide(Math.min(cut, sum(prices, Number)), prices)
  return lines.map((line, place) => {
    const price = prices[place] ?? 0
    return Math.min(price, takenBy(refund, line) ?? price - (cuts[place] ?? 0))
  })
}

/**
 * Other checks follow units and postage from the order to the payment service. This one follows the
 * amounts, and the money that a lost dispute is said to have paid.
 */
export function* refundedHasReachedBuyer(books: PurchaseBooks): Differences {
  const { id, purchase, wonDisputes = [] } = books
  // An open purchase has no refunds yet, so a restore has lost those that its orders count.
  if (purchase === null || purchase.state === 'failed') return
  for (const order of ordersIn(books)) {
    const about = { kind: 'order-unpaid', subject: id } as const
    const counted = order.rebates?.refunded.adjustment ?? 0
    const adjustmentOf = ({ decision }: AuditedRefund): number => decision?.rebate?.adjustment ?? 0
    const { most: repaid } = countedBetween(refundsOf(order, books), adjustmentOf)
    if (counted > repaid) {
      yield {
        ...about,
        part: `${order.id} amount`,
        facts: { counted, repaid },
        sentence: `Order ${order.id} of ${id} calls ${shown(counted - repaid, books)} refunded that no refund has paid.`,
      }
    }
    for (const { id: dispute, setOff } of order.disputes ?? []) {
      if (setOff === 0 || !wonDisputes.includes(dispute)) continue
      yield {
        ...about,
        part: `${order.id} ${dispute}`,
        facts: { counted: setOff, repaid: 0 },
        sentence: `Order ${order.id} of ${id} calls ${shown(setOff, books)} refunded by dispute ${dispute}, but that is won, so the buyer does not have the money.`,
      }
    }
  }
}
