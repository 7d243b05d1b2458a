/**
 * The life of a refund in its order's row. It is priced, granted, and listed in `refunds` as *due*
 * before money moves. A buyer server fetches it from there. It leaves the list when the buyer has
 * the money, or the payment service has declined. All functions are pure; amounts.ts has the terms.
 */
import { itemId } from '../../../common/ids.ts'
import { fill, sumOf } from '../../../common/ledger/shares.ts'
import { orderLimits, stateOf, unusedOf } from '../../../common/orders/orders.ts'
import {
  BANK_REASON,
  decisionMessage,
  FOREIGN_REASON,
  isLateWinId,
  noRebate,
  orderRefundId,
  type RefundDecision,
  withRebateInId,
} from '../../../common/orders/refunds.ts'
import type { DueRefund__Output } from '../../gen/index.ts'
import type { Units } from '../../items/tables.ts'
import { minus, plus } from '../../items/units.ts'
import { isUnpaid } from '../at-pickup.ts'
import type {
  Dispute,
  LineAmount,
  LineRebate,
  OrderRefund,
  Repayment,
  SellerOrderRow,
} from '../tables.ts'
import { counting, senderOfOrder, unitsMessage } from '../units.ts'
import {
  addRebates,
  amountsBy,
  byLine,
  type Debt,
  debtIn,
  isEmpty,
  isNoDebt,
  leftOf,
  leftOfLines,
  noDebt,
  owedOf,
  type Paid,
  postageIn,
  postageLeft,
  priceOf,
  pricesOf,
  rebateOf,
  sumOfAmounts,
  takenFromLines,
  totalOf,
  unendedOf,
  unspreadIn,
} from './amounts.ts'

/** What a refund is asked to pay, before it is priced. */
export type Wanted = {
  /** The order counts them as cancelled or returned already. */
  readonly lines: readonly Units[]
  readonly postage: number
  /** For the whole order. */
  readonly amount: number
  /** For single lines. Negative: a return has got so much for these units already. */
  readonly amounts: readonly LineAmount[]
}

/** Without an id, the order numbers it. */
export type RefundLabels = Omit<OrderRefund, keyof Debt | 'id'> & {
  readonly id?: string | undefined
}

/** `postage` defaults to excessPostage(). `debt` is a part of debtOf(), which it pays, too. */
export type NewRefund = RefundLabels &
  Pick<Wanted, 'lines'> &
  Partial<Wanted> & { readonly debt?: Debt }

/** Prices a refund, grants it, and lists it as due. */
export function withRefund(order: SellerOrderRow, refund: NewRefund): SellerOrderRow {
  const { postage = excessPostage(order), amount = 0, amounts = [], ...more } = refund
  const { lines, debt = noDebt, ...labels } = more
  const priced = priceRefund(order, { lines, postage, amount, amounts })
  return withDue(granting(order, priced), labels, together(priced, debt))
}

/**
 * By how much the postage is too high, now that units are cancelled. At 5.00 for the first unit and
 * 2.00 for each further one, three units have cost 9.00. With one of them cancelled, it is 2.00.
 */
export function excessPostage(order: SellerOrderRow): number {
  if (stateOf(order.lines) === 'cancelled' || isAllWithdrawn(order)) return postageLeft(order)
  if (order.postage_rate === null) return 0
  const { first, further } = order.postage_rate
  const units = order.lines.reduce((sum, line) => sum + line.quantity - line.cancelled, 0)
  return Math.max(0, postageLeft(order) - (first + further * (units - 1)))
}

/**
 * Its buyer has withdrawn, and nothing is kept or open. Then the postage goes back, too (rule J42 in
 * docs/reference/rules.md).
 */
export const isAllWithdrawn = (order: SellerOrderRow): boolean =>
  Boolean(order.withdrawals?.length) && unendedOf(order).length === 0

/**
 * Units get their price, but never more than is left of their line. An amount for the whole order
 * is spread over what is then left of the lines, and only its excess is taken from the postage.
 *
 * Take two mugs of 10.00, a teapot of 30.00, and 5.00 of postage:
 * - An amount of 10.00 takes 4.00 from the mugs, and 6.00 from the teapot.
 * - If the mugs are returned after that, the first gets 10.00, and the second the 6.00 that are
 *   left.
 * - An amount of 52.00 instead takes all 50.00 of the lines, and 2.00 of the postage.
 */
function priceRefund(order: Paid, { lines, amount, ...wanted }: Wanted): Debt {
  const [left, named] = [byLine(leftOfLines(order)), byLine(wanted.amounts)]
  const price = byLine(pricesOf(order, lines))
  // `left` is without the units of this refund. Where it is negative, they get that much less.
  const own = byLine(
    amountsBy(order.lines, (line) => Math.max(-price(line), Math.min(named(line), left(line)))),
  )
  const room = order.lines.map((line) => left(line) - own(line))
  const shares = fill(amount, room)
  const postage = Math.min(postageLeft(order), wanted.postage + amount - sumOf(shares))
  const taken = amountsBy(order.lines, (line, place) => own(line) + (shares[place] ?? 0))
  const total = priceOf(order, lines) + sumOfAmounts(taken) + postage
  // An amount from before 0.5.0 may have taken more than the lines had, so the order has a cap, too.
  const cut = Math.min(total, Math.max(0, sumOfAmounts(taken) + postage - leftOf(order)))
  const withPostage = postage > 0 && postage === order.postage
  const rebate = rebateOf(taken, withPostage ? 0 : postage)
  return { lines, withPostage, rebate: { ...rebate, adjustment: rebate.adjustment - cut } }
}

/** From now on, no other refund can have this money. */
export function granting(order: SellerOrderRow, debt: Debt): SellerOrderRow {
  const postage = postageIn(order, debt)
  const isLast = postage > 0 && postage === postageLeft(order)
  return withRebate(isLast ? { ...order, postage_state: 'owed' } : order, 'granted', debt.rebate)
}

export function withRebate(
  order: SellerOrderRow,
  as: 'granted' | 'refunded',
  rebate: LineRebate,
): SellerOrderRow {
  if (isEmpty(rebate)) return order
  const rebates = order.rebates ?? { granted: noRebate, refunded: noRebate }
  return { ...order, rebates: { ...rebates, [as]: addRebates(rebates[as], rebate) } }
}

export function together(refund: Debt, debt: Debt): Debt {
  return {
    lines: debt.lines.length > 0 ? plus(debt.lines, refund.lines) : refund.lines,
    withPostage: refund.withPostage || debt.withPostage,
    rebate: addRebates(refund.rebate, debt.rebate),
  }
}

/** Lists a debt that is granted. */
export function withDue(order: SellerOrderRow, labels: RefundLabels, debt: Debt): SellerOrderRow {
  if (order.at_pickup) return listingAtPickup(order, labels, debt)
  const lost = order.disputes?.find((one) => unusedOf(one) > 0)
  const isSetOff = lost && !labels.isPaidElsewhere && totalOf(order, debt) > 0
  return isSetOff ? listingSetOff(order, labels, debt, lost) : listing(order, labels, debt)
}

/** Appends the refund to the list, under the next number of the order unless it has an id. */
export function listing(
  order: SellerOrderRow,
  { id: given, ...labels }: RefundLabels,
  debt: Debt,
): SellerOrderRow {
  if (isNoDebt(debt)) return order
  const { rebate, ...what } = debt
  const refund_count = order.refund_count + (given === undefined ? 1 : 0)
  const id = withRebateInId(given ?? orderRefundId(order.id, refund_count), rebate)
  const due = { ...labels, ...what, id, ...(!isEmpty(rebate) && { rebate }) }
  const listed = { ...order, refund_count, refunds: [...order.refunds, due] }
  // A refund in Stripe's Dashboard may have paid this one, so no server must send it to Stripe.
  const guess = labels.isPaidElsewhere ? undefined : openGuessOf(order)
  if (guess === undefined) return listed
  const overtaking = { ...guess, overtaken: [...(guess.overtaken ?? []), id] }
  const disputes = order.disputes?.map((one) => (one === guess ? overtaking : one)) ?? null
  return { ...listed, disputes }
}

/**
 * No money moves through the marketplace, so the list has only what is to be recorded. What the
 * seller has yet to hand back stays out of it, and so is owed, like a refund that has failed.
 */
function listingAtPickup(order: SellerOrderRow, labels: RefundLabels, debt: Debt): SellerOrderRow {
  if (!isUnpaid(order)) return labels.isPaidElsewhere ? listing(order, labels, debt) : order
  return listing(order, { ...labels, kind: 'unpaid', isPaidElsewhere: true }, debt)
}

export const restOfSetOff: RefundLabels = {
  kind: 'amount',
  isRestocked: false,
  reason: "The buyer's bank has taken back only a part.",
}

/**
 * The buyer is not paid again what a lost dispute has paid. If the bank has taken back 15.00, a
 * refund of 20.00 is listed as two: 15.00 that are only recorded, and 5.00 that are to be paid.
 */
function listingSetOff(
  order: SellerOrderRow,
  labels: RefundLabels,
  debt: Debt,
  dispute: Dispute,
): SellerOrderRow {
  const uncovered = partOf(order, debt, Math.max(0, totalOf(order, debt) - unusedOf(dispute)))
  // A postage that two refunds share is counted in parts.
  const postage = rebateOf([], debt.withPostage && uncovered.postage > 0 ? order.postage : 0)
  const covered = {
    lines: debt.lines,
    withPostage: debt.withPostage && postage.postage === 0,
    rebate: addRebates(addRebates(debt.rebate, postage), uncovered, -1),
  }
  const all = order.disputes ?? []
  const disputes = all.with(all.indexOf(dispute), paying(order, dispute, covered))
  const granted = withRebate({ ...order, disputes }, 'granted', postage)
  const paid = { ...labels, isPaidElsewhere: true, disputeId: dispute.id } as const
  // A restored order hears of a late win again, and must then list the same ids.
  const id = labels.id && isLateWinId(labels.id) ? `${labels.id}-rest` : undefined
  const rest = { ...noDebt, rebate: uncovered }
  return withDue(listing(granted, paid, covered), { ...restOfSetOff, id }, rest)
}

/** Notes in a dispute that it has paid for this refund. */
export function paying(
  order: SellerOrderRow,
  dispute: Dispute,
  debt: Debt,
): Dispute & { readonly paid: LineRebate } {
  const taken = rebateOf(takenFromLines(order, debt), postageIn(order, debt))
  const setOff = dispute.setOff + totalOf(order, debt)
  return { ...dispute, setOff, paid: addRebates(taken, dispute.paid) }
}

/** So much of a debt, without its units: first of its lines, and then of its postage. */
function partOf(order: SellerOrderRow, debt: Debt, amount: number): LineRebate {
  const taken = takenFromLines(order, debt)
  const limits = taken.map((one) => one.amount)
  const shares = fill(amount, limits)
  const postage = Math.min(amount - sumOf(shares), postageIn(order, debt))
  const lines = amountsBy(taken, (_, place) => shares[place] ?? 0)
  return { ...rebateOf(lines, postage), adjustment: amount - postage }
}

// What a command checks before it adds a refund.

/** Undefined: there is room for another refund. */
export function tooManyRefunds(order: SellerOrderRow): { message: string } | undefined {
  const again = 'Try again in a minute.'
  if (isReversing(order)) {
    return { message: `Order ${order.id} is catching up with the buyer's bank. ${again}` }
  }
  if ((openGuessOf(order)?.overtaken?.length ?? 0) >= orderLimits.dueRefunds) {
    return { message: mayBeRefunded }
  }
  if (order.refunds.length < orderLimits.dueRefunds) return undefined
  return { message: `Too many refunds of order ${order.id} are waiting. ${again}` }
}

/** Why the amounts of this refund do not fit. Undefined: they do. */
export function amountProblem(order: SellerOrderRow, wanted: Wanted): string | undefined {
  const [left, named] = [byLine(leftOfLines(order)), byLine(wanted.amounts)]
  // `named` may include a return's deduction, which must not hide an amount that does not fit.
  const asked = byLine(wanted.amounts.filter(({ amount }) => amount > 0))
  const line = order.lines.find((one) => asked(one) > 0 && named(one) > left(one))
  if (line) return `That is more than is left of ${line.name}.`
  const totalWith = (more: Partial<Wanted>): number =>
    totalOf(order, priceRefund(order, { ...wanted, ...more }))
  const isCut = totalWith({}) - totalWith({ amount: 0 }) < wanted.amount
  return isCut ? `That is more than is left of order ${order.id}.` : undefined
}

/** A reversal is the first in the list, and the refunds after it wait until it is counted. */
export const isReversing = ({ refunds }: SellerOrderRow): boolean => refunds[0]?.kind === 'reversal'

/** A refund in Stripe's Dashboard that may be for this order, until the operator has decided. */
export const openGuessOf = ({ disputes }: SellerOrderRow): Dispute | undefined =>
  disputes?.find(({ state, isGuess }) => state === 'lost' && isGuess)

export const mayBeRefunded =
  "A refund in Stripe's Dashboard may have paid this. The operator must first decide who bears that."

// What a buyer server gets, and what it reports when it has paid.

/** Those that a buyer server may pay now. */
export const payableOf = (order: SellerOrderRow): readonly OrderRefund[] =>
  isReversing(order) ? order.refunds.slice(0, 1) : order.refunds

export function dueMessage(order: SellerOrderRow, due: OrderRefund): DueRefund__Output {
  const { id, kind, reason, isPaidElsewhere, disputeId, sellerId = 0 } = due
  const debt = debtIn(due)
  const { postage, adjustment } = debt.rebate
  const taken = byLine(unspreadIn(debt.rebate) === 0 ? takenFromLines(order, debt) : [])
  const amounts = order.lines
    .map((line) => ({ itemId: itemId(line.category, line.serial), amount: taken(line) }))
    .filter(({ amount }) => amount !== 0)
  const rebate = postage === 0 && adjustment === 0 ? undefined : { postage, adjustment }
  const isCharge =
    (disputeId !== undefined &&
      kind === 'amount' &&
      [BANK_REASON, FOREIGN_REASON].includes(reason)) ||
    undefined
  const paid = { isPaidElsewhere, disputeId, isCharge }
  return {
    id,
    purchaseId: order.purchase_id,
    lines: unitsMessage(order, due.lines),
    postageOf: postageIn(order, debt) === 0 ? [] : [senderOfOrder(order)],
    restock: due.isRestocked,
    reason,
    sellerId,
    decision: kind ? decisionMessage({ orderId: order.id, kind, rebate, amounts, ...paid }) : null,
  }
}

/** A refund whose money the buyer has. */
export type Repaid = {
  readonly refundId: string
  readonly purchaseId: string
  readonly lines: readonly Units[]
  /** The senders whose postage it includes. */
  readonly postageOf: readonly string[]
  /** These two matter if a restore has lost the decision. A log of 0.3.0 has only the first. */
  readonly isReturn?: boolean | undefined
  readonly decision?: RefundDecision | undefined
}

/** The entry of the order's list that was paid, if it was paid exactly as the order had decided. */
export function dueFor(order: SellerOrderRow, repaid: Repaid): OrderRefund | undefined {
  const due = order.refunds.find(({ id }) => id === repaid.refundId)
  if (due === undefined || order.purchase_id !== repaid.purchaseId) return undefined
  const hasPostage = postageIn(order, debtIn(due)) !== 0
  const strayUnits = [
    ...minus(repaid.lines, due.lines),
    ...minus(due.lines, repaid.lines),
    ...minus(due.lines, owedOf(order)),
  ]
  const isSame = strayUnits.length === 0 && hasPostage === repaid.postageOf.length > 0
  return isSame ? due : undefined
}

/** The buyer has the money of this refund. */
export function withRepaid(order: SellerOrderRow, due: OrderRefund): SellerOrderRow {
  const { lines, withPostage, rebate } = debtIn(due)
  const paid = counting(withRebate(without(due.id, order), 'refunded', rebate), 'refunded', lines)
  const isLastPart = rebate.postage !== 0 && paid.rebates?.refunded.postage === order.postage
  return withPostage || isLastPart ? { ...paid, postage_state: 'refunded' } : paid
}

export const without = (refundId: string, order: SellerOrderRow): SellerOrderRow => ({
  ...order,
  refunds: order.refunds.filter(({ id }) => id !== refundId),
})

export function withRepayment(order: SellerOrderRow, added: Repayment): SellerOrderRow {
  const repayments = [...(order.repayments ?? []), added].slice(-orderLimits.repayments)
  return { ...order, repayments }
}
