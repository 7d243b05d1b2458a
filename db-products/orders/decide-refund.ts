/**
 * Carries out a seller's or the operator's refund: it moves the units and answers returns in the
 * command that makes the money due. So nobody can ship, cancel or refund the same units afterwards.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { openUnits, orderLimits } from '../../common/orders/orders.ts'
import type { RefundKind, UnitSource } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { refundInTrade } from '../consortium/repaying.ts'
import { mailChanges, mailRefundByOperator } from '../mail/orders.ts'
import { restock } from '../sales/restock.ts'
import { reasons } from '../stores/messages.ts'
import { answeringReturns } from './claims.ts'
import { type RefundLabels, tooManyRefunds, withRefund } from './due-refunds.ts'
import { type Debt, debtOf, leftOf, noDebt, postageLeft, priceOf } from './money.ts'
import { type Fate, freeUnits, withParts, writeOffProblem } from './parts.ts'
import { counting, keptOf, openOf, putOwing, withCancellation } from './rows.ts'
import type { Remark, SellerOrderRow, Units } from './tables.ts'
import { atMost, countOf, minus, plus } from './units.ts'

/** Who has decided. */
export type Decider = 'seller' | 'operator'

export type RefundPlan = Pick<RefundLabels, 'id' | 'reason' | 'sellerId'> & {
  readonly by: Decider
  /** At most keptOf() and openOf(). */
  readonly shipped: readonly Units[]
  readonly open: readonly Units[]
  readonly fate: Fate
  readonly postage: number
  readonly amount: number
  readonly debt: Debt
}

const no = (message: string): Outcome<never> => refuse('NOT_REFUNDABLE', { message })

/**
 * Shares out units that are named only by their item (J13): first those of a refund that has failed,
 * then shipped ones, then open ones. Returns a sentence if the order lacks them.
 */
export function placeUnits(
  order: SellerOrderRow,
  lines: readonly Units[],
  from: UnitSource | undefined,
): Pick<RefundPlan, 'shipped' | 'open' | 'debt'> | string {
  const failed = debtOf(order)
  const owed = atMost(lines, failed.lines)
  const [kept, left] = [from === 'open' ? [] : keptOf(order), minus(lines, owed)]
  const shipped = atMost(left, kept)
  const open = minus(left, shipped)
  const [lacking] = minus(open, from === 'shipped' ? [] : openOf(order))
  if (lacking === undefined) {
    // If the refund that has failed was capped, so is this one.
    const adjustment = Math.max(Math.min(0, failed.rebate.adjustment), -priceOf(order, owed))
    return { shipped, open, debt: { ...noDebt, lines: owed, rebate: { postage: 0, adjustment } } }
  }
  const most = countOf(lacking.serial, lines) - lacking.quantity
  const units = `${from ? `${from} ` : ''}units of this sale`
  if (most > 0) return `Only ${most} of the ${units} can be refunded`
  return from ? `There are no ${units} to refund` : `All ${units} are refunded already`
}

/** Who does not say which units a refund is for may not know that a store still has them. */
export function fateOf(restock: boolean, from: UnitSource | undefined): Fate {
  if (restock) return 'restock'
  return from === undefined ? 'restock in stores' : 'write off'
}

/** Returns the new row. NOT_REFUNDABLE. */
export async function decideRefund(
  order: SellerOrderRow,
  plan: RefundPlan,
  tables: TableSession,
): Promise<Outcome<SellerOrderRow>> {
  const { shipped, open, fate, by } = plan
  const tooMany = tooManyRefunds(order)
  if (tooMany) return refuse('NOT_REFUNDABLE', tooMany)
  const placed = await withParts(order, tables)
  const problem =
    moneyProblem(order, plan) ??
    (fate === 'write off' ? await writeOffProblem(placed, open, tables) : undefined)
  if (problem !== undefined) return no(problem)
  if (order.origin) {
    const refusal = await refundInTrade(
      order,
      { lines: plus(shipped, open), postage: plan.postage },
      tables,
    )
    if (refusal !== undefined) return no(refusal)
  } else {
    await freeUnits(placed, { units: open, why: 'refunded', fate }, tables)
    if (fate === 'restock') await putBack(counting(order, 'cancelled', open), shipped, tables)
  }
  const decided = withRefunds(withUnitsMoved(order, plan), plan)
  await mailChanges(order, decided, tables)
  if (by === 'operator') await mailRefundByOperator(order, decided, tables)
  return succeed(await putOwing(decided, tables))
}

export function moneyProblem(
  order: SellerOrderRow,
  plan: Pick<RefundPlan, 'shipped' | 'open' | 'postage' | 'amount'>,
): string | undefined {
  const { postage, amount } = plan
  const partner = order.origin?.partner ?? order.sharing?.partner
  if (postage > postageLeft(order)) return `Order ${order.id} has less postage left than that.`
  if (partner !== undefined && (amount > 0 || (postage > 0 && postage < order.postage))) {
    return `Order ${order.id} is shared with ${partner}. Only its units and its whole postage can be refunded.`
  }
  const worth = priceOf(order, [...plan.shipped, ...plan.open]) + postage
  if (amount > 0 && worth + amount > leftOf(order)) {
    return `That is more than is left of order ${order.id}.`
  }
  return undefined
}

function withUnitsMoved(order: SellerOrderRow, plan: RefundPlan): SellerOrderRow {
  const { shipped, open: lines, by } = plan
  // Only its owner answers the returns of a copy.
  const answered = order.origin ? order : answeringReturns(order, shipped, by)
  const returned = counting(answered, 'returned', shipped)
  if (lines.length === 0) return returned
  const said =
    by === 'seller'
      ? { by, reason: '' }
      : ({ by: 'marketplace', reason: reasons.refunded } as const)
  return withCancellation(returned, { ...said, lines })
}

function kindOf({ shipped, open, debt }: RefundPlan): RefundKind {
  if (debt.lines.length > 0 || (shipped.length > 0 && open.length > 0)) return 'units'
  if (shipped.length > 0) return 'return'
  return open.length > 0 ? 'cancellation' : 'amount'
}

function withRefunds(order: SellerOrderRow, plan: RefundPlan): SellerOrderRow {
  const { id, sellerId, reason, shipped, open, postage, amount, debt } = plan
  const lines = plus(shipped, open)
  const labels = { id, sellerId, reason, kind: kindOf(plan), isRestocked: plan.fate === 'restock' }
  const asked = withRefund(order, { ...labels, lines, postage, amount, debt })
  // A restored order may have been shipped since, and only its owner lowers the postage of a copy.
  if (open.length === 0 || order.is_restored || order.origin) return asked
  const following = { kind: 'amount', isRestocked: false, reason: reasons.refunded } as const
  return withRefund(asked, { ...following, lines: [] })
}

/** Shipped units are for sale again. */
export async function putBack(
  { lines }: SellerOrderRow,
  units: readonly Units[],
  tables: TableSession,
): Promise<void> {
  for (const line of lines) {
    const counts = { units: countOf(line.serial, units), stillOpen: openUnits(line) }
    if (line.sale !== null) await restock(line.sale, counts, tables)
  }
}

/** Keeps the words of whoever has decided, for the other two. */
export function withRemark(order: SellerOrderRow, remark: Remark): SellerOrderRow {
  if (remark.text === '') return order
  return { ...order, remarks: [...(order.remarks ?? []), remark].slice(-orderLimits.remarks) }
}
