/**
 * How 0.4.0 and 0.3.0 decide, for the entries of a log before its group's upgrade. Nothing here may
 * change, not even a sentence: replicas of those releases must get the same rows and results. They
 * also use code outside older/, so test/integration/ledger/release.ts compares with 0.4.0 itself.
 */
import { orderLimits } from '../../../../common/orders/orders.ts'
import type { DueRefund__Output } from '../../../gen/index.ts'
import type { Units } from '../../../items/tables.ts'
import { atMost, minus, plus } from '../../../items/units.ts'
import type { Dispute, OrderRefund, Return, SellerOrderRow } from '../../tables.ts'
import { counting } from '../../units.ts'
import {
  type Debt,
  leftOf,
  noDebt,
  type Paid,
  postageLeft,
  priceOf,
  takenByBank,
  totalOf,
} from '../amounts.ts'
import type { News } from '../bank.ts'
import {
  type Answer,
  type Answered,
  type Change,
  type FoundReturn,
  requestedIn,
  stageOf,
  unrequested,
  unitsOfReturn,
  withReturn,
} from '../returns.ts'
import {
  dueMessage,
  excessPostage,
  granting,
  listing,
  type NewRefund,
  type RefundLabels,
  restOfSetOff,
  together,
  type Wanted,
} from '../due.ts'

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
  applyAnswer,
  applyChange,
  withNews,
  restockableIn: (): readonly Units[] => [],
  coverForFailure: (): number => 0,
  withRecordedPayment: (order: SellerOrderRow): SellerOrderRow => order,
}

/** Besides, refunds have no kind, and returns neither hold money nor replace each other. */
export const differentIn030 = {
  ...differentIn040,
  withRefund: (order: SellerOrderRow, { kind: _, ...refund }: NewRefund): SellerOrderRow =>
    withRefund(order, refund),
  withNewReturn: (order: SellerOrderRow, added: Return): SellerOrderRow => ({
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

// Buyers' returns as 0.4.0 decides them, where any amount ends a return.

const noUnits = 'Its units are refunded, or in another return.'

function returnable(order: Paid): Units[] {
  const final = order.returns.filter((one) => stageOf(one) === 'declined' && one.byOperator)
  return minus(unrequested(order), plus(...final.map(requestedIn)))
}

function answerProblem(orderReturn: Return, { stage: to, by }: Answer): string | undefined {
  const from = stageOf(orderReturn)
  if (from === 'appealed' && by === 'seller' && to !== 'refunded') {
    return "The buyer has asked the marketplace's operator. You can still refund it."
  }
  const isOverruled = by === 'operator' && from === 'declined' && to === 'refunded'
  const isOpen = orderReturn.state === 'requested' && from !== to
  return isOpen || isOverruled ? undefined : `This return is already ${from}.`
}

function applyAnswer(found: FoundReturn, answer: Answer): Answered | string {
  const { order, orderReturn } = found
  const { by, stage, words, amount } = answer
  const problem = answerProblem(orderReturn, answer)
  if (problem !== undefined) return problem
  if (stage === 'accepted') {
    if (by === 'operator') return 'Only the seller can say where the goods are to go.'
    const accepted = { ...orderReturn, stage, instructions: words, acceptedAtMs: answer.atMs }
    return { order: withReturn(found, accepted) }
  }
  const { stage: _, ...open } = orderReturn
  const said =
    by === 'operator'
      ? { verdict: words, byOperator: true as const }
      : { answer: words || orderReturn.answer }
  const ended: Return = { ...open, ...said, state: stage }
  if (stage === 'declined') return { order: withReturn(found, ended) }
  const lines = amount > 0 ? [] : unitsOfReturn(order, orderReturn)
  const postage = answer.withPostage ? postageLeft(order) : 0
  if (orderReturn.state === 'declined' && lines.length + postage + amount === 0) return noUnits
  const decided = withReturn(found, { ...ended, ...(amount > 0 && { amount }) })
  return {
    order: counting(decided, 'returned', lines),
    refund: { lines, postage, amount, amounts: [] },
  }
}

function applyChange(found: FoundReturn, { stage, words }: Change): SellerOrderRow | string {
  const { order, orderReturn } = found
  const from = stageOf(orderReturn)
  if (orderReturn.byOperator) return "The marketplace's operator has decided this return."
  if (stage === 'withdrawn') {
    if (orderReturn.state !== 'requested') return `This return is already ${from}.`
    return withReturn(found, { ...orderReturn, state: 'declined', stage })
  }
  if (from !== 'declined') return `This return is ${from}, and not declined.`
  const lines = atMost(requestedIn(orderReturn), returnable(order))
  if (lines.length === 0) return noUnits
  const answered = minus(orderReturn.lines, lines)
  return withReturn(found, { ...orderReturn, state: 'requested', stage, appeal: words, answered })
}
