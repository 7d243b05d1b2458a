/**
 * How 0.4.0 and 0.3.0 decide, for the entries of a log before its group's upgrade. Nothing here may
 * change, not even a sentence: replicas of those releases must get the same rows and results. They
 * also use code outside older/, so test/integration/ledger/release.ts compares with 0.4.0 itself.
 */
import { orderLimits } from '../../../../common/orders/orders.ts'
import type { DueRefund__Output } from '../../../gen/index.ts'
import type { Units } from '../../../items/tables.ts'
import type { Dispute, OrderRefund, Return, SellerOrderRow } from '../../tables.ts'
import { priceOf } from '../amounts.ts'
import type { News } from '../bank.ts'
import {
  granting,
  listing,
  type NewRefund,
  type RefundLabels,
  restOfSetOff,
  together,
} from '../due.ts'
import { dueMessage } from '../messages.ts'
import {
  type Debt,
  excessPostage,
  leftOf,
  noDebt,
  takenByBank,
  totalOf,
  type Wanted,
} from '../rules.ts'
import { answerClaim, changeClaim, returnable } from './claims.ts'

/** An amount belongs to the whole order, and a dispute that has ended stays as it is. */
export const differentIn040 = {
  withRefund,
  withDue,
  amountProblem,
  dueMessage: (order: SellerOrderRow, due: OrderRefund): DueRefund__Output =>
    withoutAmounts(dueMessage(order, due)),
  // refunds/recovery/ counts every refund as these releases do.
  dueFor: (): undefined => undefined,
  returnable,
  answerClaim,
  changeClaim,
  withNews,
  restockableIn: (): readonly Units[] => [],
  coverForFailure: (): number => 0,
  withRecordedPayment: (order: SellerOrderRow): SellerOrderRow => order,
}

/** Besides, refunds have no kind, and claims neither hold money nor replace each other. */
export const differentIn030 = {
  ...differentIn040,
  withRefund: (order: SellerOrderRow, { kind: _, ...refund }: NewRefund): SellerOrderRow =>
    withRefund(order, refund),
  withNewClaim: (order: SellerOrderRow, added: Return): SellerOrderRow => ({
    ...order,
    returns: [...order.returns, added],
  }),
  heldOf: (): null => null,
}

/** Its total is capped at what is left of the order. */
function withRefund(order: SellerOrderRow, refund: NewRefund): SellerOrderRow {
  const { postage = excessPostage(order), amount = 0, amounts: _, ...more } = refund
  const { lines, debt = noDebt, ...labels } = more
  const withPostage = postage > 0 && postage === order.postage
  const debtWith = (adjustment: number): Debt => ({
    lines,
    withPostage,
    rebate: { postage: withPostage ? 0 : postage, adjustment },
  })
  const excess = Math.max(0, -leftOf(granting(order, debtWith(amount))))
  const capped = debtWith(amount - Math.min(excess, priceOf(order, lines) + postage + amount))
  return withDue(granting(order, capped), labels, together(capped, debt))
}

function withDue(order: SellerOrderRow, labels: RefundLabels, debt: Debt): SellerOrderRow {
  const total = totalOf(order, debt)
  const setOff = labels.isPaidElsewhere ? 0 : Math.min(total, takenByBank(order))
  if (setOff <= 0) return listing(order, labels, debt)
  const rest = total - setOff
  const paid = listing(
    settingOff(order, setOff),
    { ...labels, isPaidElsewhere: true },
    { ...debt, rebate: { ...debt.rebate, adjustment: debt.rebate.adjustment - rest } },
  )
  return listing(paid, restOfSetOff, { ...noDebt, rebate: { postage: 0, adjustment: rest } })
}

function settingOff(order: SellerOrderRow, amount: number): SellerOrderRow {
  let left = amount
  const disputes = (order.disputes ?? []).map((dispute) => {
    const more = Math.min(left, dispute.amount - dispute.setOff)
    left -= more
    return { ...dispute, setOff: dispute.setOff + more }
  })
  return { ...order, disputes }
}

function amountProblem(order: SellerOrderRow, { postage, amount }: Wanted): string | undefined {
  if (amount === 0 || postage + amount <= leftOf(order)) return undefined
  return `That is more than is left of order ${order.id}.`
}

function withoutAmounts({ decision, ...due }: DueRefund__Output): DueRefund__Output {
  if (decision === null) return { ...due, decision }
  const { amounts: _, disputeId: __, isCharge: ___, ...older } = decision
  return { ...due, decision: older as typeof decision }
}

function withNews(
  order: SellerOrderRow,
  { disputeId: id, state, amount }: News,
): SellerOrderRow | 'no news' {
  const all = order.disputes ?? []
  const known = all.find((one) => one.id === id)
  const isNews = known ? known.state === 'open' && state !== 'open' : state !== 'won'
  if (!isNews || (!known && all.length >= orderLimits.disputes)) return 'no news'
  const dispute: Dispute = { id, state, amount: state === 'lost' ? amount : 0, setOff: 0 }
  return { ...order, disputes: known ? all.with(all.indexOf(known), dispute) : [...all, dispute] }
}
