/**
 * Makes the refunds of an order due. Every refund of an order passes through here before money
 * moves. A buyer server then pays it, and it is counted when the buyer has the money (refunds.ts).
 */
import { orderLimits } from '../../common/orders/orders.ts'
import {
  addRebates,
  isNoRebate,
  orderRefundId,
  withRebateInId,
} from '../../common/orders/refunds.ts'
import {
  type Debt,
  debtOf,
  excessPostage,
  isNoDebt,
  leftOf,
  noDebt,
  postageLeft,
  priceOf,
  totalOf,
  withRebate,
} from './money.ts'
import type { OrderRefund, SellerOrderRow } from './tables.ts'
import { plus } from './units.ts'

/** Without an id, the order numbers it. */
export type RefundLabels = Omit<OrderRefund, keyof Debt | 'id'> & {
  readonly id?: string | undefined
}

type NewRefund = RefundLabels & {
  /** The order counts them as cancelled or returned already. */
  readonly lines: OrderRefund['lines']
  /** At most postageLeft(). Default: excessPostage(). */
  readonly postage?: number
  readonly amount?: number
  /** A part of debtOf(), which it pays, too. */
  readonly debt?: Debt
}

/** Its total is capped at what is left of the order. */
export function withRefund(
  order: SellerOrderRow,
  { lines, postage = excessPostage(order), amount = 0, debt = noDebt, ...labels }: NewRefund,
): SellerOrderRow {
  const isWhole = postage > 0 && postage === order.postage
  const isLast = postage > 0 && postage === postageLeft(order)
  const wanted = { postage: isWhole ? 0 : postage, adjustment: amount }
  const owing = isLast ? { ...order, postage_state: 'owed' as const } : order
  const excess = Math.max(0, -leftOf(withRebate(owing, 'granted', wanted)))
  const cut = Math.min(excess, priceOf(order, lines) + postage + amount)
  const rebate = { ...wanted, adjustment: amount - cut }
  return withDue(withRebate(owing, 'granted', rebate), labels, {
    lines: debt.lines.length > 0 ? plus(debt.lines, lines) : lines,
    withPostage: isWhole || debt.withPostage,
    rebate: addRebates(rebate, debt.rebate),
  })
}

/** Tries again what has failed. */
export function withDebtDue(order: SellerOrderRow, isPaidElsewhere = false): SellerOrderRow {
  const debt = debtOf(order)
  const labels: RefundLabels = {
    kind: debt.lines.length > 0 ? 'units' : 'amount',
    isRestocked: false,
    reason: 'An earlier refund of this has failed.',
    ...(isPaidElsewhere && { isPaidElsewhere }),
  }
  return withDue(order, labels, debt)
}

/** What the buyer's bank has taken back, and no refund has been set against yet. */
export function takenByBank({ disputes }: SellerOrderRow): number {
  return (disputes ?? []).reduce((sum, { amount, setOff }) => sum + amount - setOff, 0)
}

/** The buyer is not paid again what a lost dispute has paid. */
function withDue(order: SellerOrderRow, labels: RefundLabels, debt: Debt): SellerOrderRow {
  const total = totalOf(order, debt)
  const setOff = labels.isPaidElsewhere ? 0 : Math.min(total, takenByBank(order))
  if (setOff <= 0) return listing(order, labels, debt)
  const rest = { postage: 0, adjustment: total - setOff }
  const paid = listing(
    settingOff(order, setOff),
    { ...labels, isPaidElsewhere: true },
    { ...debt, rebate: addRebates(debt.rebate, rest, -1) },
  )
  const reason = "The buyer's bank has taken back only a part."
  return listing(paid, { kind: 'amount', isRestocked: false, reason }, { ...noDebt, rebate: rest })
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

function listing(
  order: SellerOrderRow,
  { id: given, ...labels }: RefundLabels,
  debt: Debt,
): SellerOrderRow {
  if (isNoDebt(debt)) return order
  const { rebate, ...what } = debt
  const refund_count = order.refund_count + (given === undefined ? 1 : 0)
  const id = withRebateInId(given ?? orderRefundId(order.id, refund_count), rebate)
  const due = { ...labels, ...what, id, ...(!isNoRebate(rebate) && { rebate }) }
  return { ...order, refund_count, refunds: [...order.refunds, due] }
}

/** Undefined: there is room for another refund. */
export function tooManyRefunds({ id, refunds }: SellerOrderRow): { message: string } | undefined {
  if (refunds.length < orderLimits.dueRefunds) return undefined
  return { message: `Too many refunds of order ${id} are waiting. Try again in a minute.` }
}
