/**
 * The money of an order, line by line: what is left to refund, and what the order owes. All
 * functions are pure, and all amounts are minor units.
 *
 * A refund pays for whole units and the whole postage, which the order counts. All else is its
 * *rebate*: a part of the postage, and an *adjustment* that is spread over the lines. Giving 3.00
 * back for a scratched mug of 10.00 is an adjustment of 3.00. If that mug is returned later, its
 * refund has one unit and an adjustment of −3.00, and so pays 7.00.
 *
 * Money is *granted* when its refund is decided, and *refunded* when the buyer has it.
 */
import { sumOf } from '../../../common/ledger/shares.ts'
import { unusedOf } from '../../../common/orders/orders.ts'
import { isNoRebate, noRebate } from '../../../common/orders/refunds.ts'
import type { Units } from '../../items/tables.ts'
import { atMost, countsOf, minus, unitsBy } from '../../items/units.ts'
import type {
  LineAmount,
  LineRebate,
  OrderLine,
  OrderRefund,
  Repayment,
  SellerOrderRow,
} from '../tables.ts'
import { keptOf } from '../units.ts'

type Lines = { readonly lines: readonly Pick<OrderLine, 'serial' | 'price'>[] }

export const sumOfAmounts = (amounts: readonly LineAmount[] = []): number =>
  sumOf(amounts.map(({ amount }) => amount))

/** Adds up the lists. The result looks up the sum of a line, which is 0 if no list names it. */
export function byLine(
  ...lists: readonly (readonly LineAmount[] | null | undefined)[]
): (line: { readonly serial: number }) => number {
  const sums = new Map<number, number>()
  for (const { serial, amount } of lists.flatMap((list) => list ?? [])) {
    sums.set(serial, (sums.get(serial) ?? 0) + amount)
  }
  return ({ serial }) => sums.get(serial) ?? 0
}

/** So much on each line. Like all lists of amounts, it leaves out the lines with 0. */
export function amountsBy<Line extends { readonly serial: number }>(
  lines: readonly Line[],
  amountOf: (line: Line, place: number) => number,
): LineAmount[] {
  return lines
    .map((line, place) => ({ serial: line.serial, amount: amountOf(line, place) }))
    .filter(({ amount }) => amount !== 0)
}

/** What these units have cost. */
export function pricesOf({ lines }: Lines, units: readonly Units[]): LineAmount[] {
  const counts = countsOf(units)
  return amountsBy(lines, ({ serial, price }) => price * (counts.get(serial) ?? 0))
}

export const priceOf = (order: Lines, units: readonly Units[]): number =>
  sumOfAmounts(pricesOf(order, units))

export function rebateOf(lines: readonly LineAmount[], postage = 0): LineRebate {
  return { postage, adjustment: sumOfAmounts(lines), ...(lines.length > 0 && { lines }) }
}

export const isEmpty = (rebate: LineRebate): boolean => isNoRebate(rebate) && !rebate.lines

/** With `sign` −1, it subtracts. */
export function addRebates(
  to: LineRebate,
  added: LineRebate = noRebate,
  sign: 1 | -1 = 1,
): LineRebate {
  const [ofFirst, ofSecond] = [byLine(to.lines), byLine(added.lines)]
  const serials = new Set([...(to.lines ?? []), ...(added.lines ?? [])].map((one) => one.serial))
  const named = [...serials].map((serial) => ({ serial }))
  return {
    ...rebateOf(amountsBy(named, (line) => ofFirst(line) + sign * ofSecond(line))),
    postage: to.postage + sign * added.postage,
    adjustment: to.adjustment + sign * added.adjustment,
  }
}

/** The part of an adjustment that names no line. It goes back to a release before 0.5.0. */
export const unspreadIn = ({ adjustment, lines }: LineRebate): number =>
  adjustment - sumOfAmounts(lines)

// What is left of an order.

/** The columns that say what is left of an order. A stored result has them, too. */
export type Paid = Pick<SellerOrderRow, 'lines' | 'postage' | 'postage_state' | 'returns'> &
  Partial<Pick<SellerOrderRow, 'rebates'>>

export const grantedOf = ({ rebates }: Paid): LineRebate => rebates?.granted ?? noRebate

/** For each line: what has been granted on the units that are neither cancelled nor returned. */
export const reductionsOf = (order: Paid): ReturnType<typeof byLine> =>
  byLine(grantedOf(order).lines, order.rebates?.earlier)

export const unendedOf = ({ lines }: Paid): Units[] =>
  unitsBy(lines, ({ quantity, cancelled, returned }) => quantity - cancelled - returned)

/** What no refund has yet. */
export function leftOfLines(order: Paid): LineAmount[] {
  const [price, reduced] = [byLine(pricesOf(order, unendedOf(order))), reductionsOf(order)]
  return amountsBy(order.lines, (line) => price(line) - reduced(line))
}

/**
 * What shipped units can still get. The amount of a return never moves to units that have not left.
 * Say one of two mugs of 10.00 is shipped, and its return has got 4.00. The line has 16.00 left,
 * but the shipped mug only 6.00.
 */
export function leftOfKept(order: Paid): ReturnType<typeof byLine> {
  const [price, left] = [byLine(pricesOf(order, keptOf(order))), byLine(leftOfLines(order))]
  const [got, reduced] = [byLine(...order.returns.map((one) => one.amounts)), reductionsOf(order)]
  return (line) =>
    Math.max(0, Math.min(left(line), price(line) - Math.min(got(line), reduced(line))))
}

export const postageLeft = (order: Paid): number =>
  order.postage_state === 'paid' ? order.postage - grantedOf(order).postage : 0

export const leftOf = (order: Paid): number =>
  priceOf(order, unendedOf(order)) + postageLeft(order) - grantedOf(order).adjustment

// What an order owes.

/** What a refund pays for. `withPostage`: all of it. A part is in the rebate. */
export type Debt = Pick<OrderRefund, 'lines' | 'withPostage'> & { readonly rebate: LineRebate }

export const noDebt: Debt = { lines: [], withPostage: false, rebate: noRebate }

export const isNoDebt = ({ lines, withPostage, rebate }: Debt): boolean =>
  lines.length === 0 && !withPostage && isEmpty(rebate)

export const debtIn = ({ lines, withPostage, rebate = noRebate }: OrderRefund): Debt => ({
  lines,
  withPostage,
  rebate,
})

export const totalOf = (order: Paid, debt: Debt): number =>
  priceOf(order, debt.lines) + postageIn(order, debt) + debt.rebate.adjustment

export const postageIn = (order: Pick<Paid, 'postage'>, debt: Debt): number =>
  debt.withPostage ? order.postage : debt.rebate.postage

/** What this takes from each line: the price of its units, and its share of the adjustment. */
export function takenFromLines(order: Paid, { lines, rebate }: Debt): LineAmount[] {
  return amountsBy(order.lines, byLine(pricesOf(order, lines), rebate.lines))
}

/** Cancelled or returned units whose money the buyer has yet to get. */
export const owedOf = ({ lines }: Paid): Units[] =>
  unitsBy(lines, ({ cancelled, returned, refunded }) => cancelled + returned - refunded)

/** What an order owes, although no refund of that is under way: that refund has failed. */
export function debtOf(order: SellerOrderRow): Debt {
  const { refunds, rebates, postage_state } = order
  const underWay = refunds.flatMap(({ lines }) => lines)
  const isWholeOwed = postage_state === 'owed' && grantedOf(order).postage === 0
  const unpaid = addRebates(grantedOf(order), rebates?.refunded, -1)
  const rebate = refunds.reduce((left, due) => addRebates(left, due.rebate, -1), unpaid)
  return {
    lines: minus(owedOf(order), underWay),
    withPostage: isWholeOwed && !refunds.some(({ withPostage }) => withPostage),
    // Once all of the postage is refunded, no part of it can be owed.
    rebate: postage_state === 'refunded' ? { ...rebate, postage: 0 } : rebate,
  }
}

/**
 * The part of debtOf() that is for these units, and perhaps the postage. It keeps its cap: if the
 * failed refund was to pay 7.00 for a mug of 10.00, so does the next.
 */
export function debtFor(order: SellerOrderRow, units: readonly Units[], hasPostage: boolean): Debt {
  const failed = debtOf(order)
  const lines = atMost(units, failed.lines)
  const [price, adjusted] = [byLine(pricesOf(order, lines)), byLine(failed.rebate.lines)]
  const cuts = amountsBy(order.lines, (line) => Math.max(-price(line), Math.min(0, adjusted(line))))
  const rebate = rebateOf(cuts, hasPostage ? failed.rebate.postage : 0)
  const part = { lines, withPostage: hasPostage && failed.withPostage, rebate }
  const cut = Math.min(Math.max(0, -unspreadIn(failed.rebate)), totalOf(order, part))
  return { ...part, rebate: { ...rebate, adjustment: rebate.adjustment - cut } }
}

/** What has come back of refunds that an order has counted, and the operator has yet to pay again. */
export function bouncedIn(repayments: readonly Repayment[]): number {
  const latest = new Map(repayments.map((one) => [one.bounceId, one]))
  return sumOf([...latest.values()].map((one) => (one.outcome === 'bounced' ? one.amount : 0)))
}

/** What the buyer's bank has taken back, and no refund has been set against yet. */
export const takenByBank = ({ disputes }: SellerOrderRow): number =>
  sumOf((disputes ?? []).map(unusedOf))
