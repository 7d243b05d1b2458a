/**
 * Carries out a seller's or the operator's refund: it moves the units and answers returns in the
 * command that makes the money due. So nobody can ship, cancel or refund the same units afterwards.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import type { RefundKind, UnitSource } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { takenFromStores, withoutDecided } from '../fulfilment/ask-stores.ts'
import { putOwing } from '../fulfilment/changes.ts'
import { type Fate, freeUnits, putBack, putOwedBack, writeOffProblem } from '../fulfilment/units.ts'
import type { Units } from '../items/tables.ts'
import { atMost, countOf, minus, plus } from '../items/units.ts'
import { handedBack, isUnpaid } from '../orders/at-pickup.ts'
import { mailChanges, mailRefundByOperator } from '../orders/mails.ts'
import { type Debt, debtFor, debtOf, postageLeft } from '../orders/money/amounts.ts'
import { answeringClaims, type Decider } from '../orders/money/claims.ts'
import {
  isAllWithdrawn,
  type RefundLabels,
  tooManyRefunds,
  type Wanted,
} from '../orders/money/due.ts'
import { type Rules, rulesOf } from '../orders/money/versions.ts'
import type { LineAmount, Remark, SellerOrderRow } from '../orders/tables.ts'
import { counting, keptOf, openOf, withCancellation, withParts } from '../orders/units.ts'
import { reasons } from '../stores/messages.ts'
import { refundInTrade } from './trades.ts'

export type RefundPlan = Pick<RefundLabels, 'id' | 'reason' | 'sellerId'> & {
  readonly by: Decider
  /** At most keptOf() and openOf(). */
  readonly shipped: readonly Units[]
  readonly open: readonly Units[]
  readonly fate: Fate
  readonly postage: number
  /** For the whole order, and for single lines. */
  readonly amount: number
  readonly amounts?: readonly LineAmount[]
  readonly debt: Debt
  /** Also open units that a store has accepted, and may have handed over. */
  readonly force?: true | undefined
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
  const debt = debtFor(order, lines, false)
  const [kept, left] = [from === 'open' ? [] : keptOf(order), minus(lines, debt.lines)]
  const shipped = atMost(left, kept)
  const open = minus(left, shipped)
  const [lacking] = minus(open, from === 'shipped' ? [] : openOf(order))
  if (lacking === undefined) return { shipped, open, debt }
  const most = countOf(lacking.serial, lines) - lacking.quantity
  const units = `${from ? `${from} ` : ''}units of this sale`
  if (most > 0) return `Only ${most} of the ${units} can be refunded`
  return from ? `There are no ${units} to refund` : `All ${units} are refunded already`
}

/** Old log entries that do not say which units they mean restock those in stores anyway. */
export async function fateOf(
  restock: boolean,
  from: UnitSource | undefined,
  tables: TableSession,
): Promise<Fate> {
  if (restock) return 'restock'
  // Before 0.6.0, units that lie in stores go back on sale although they are missing.
  const isOld = from === undefined && !(await isGroupAt('0.6.0', tables))
  return isOld ? 'restock in stores' : 'write off'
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
  const rules = await rulesOf(tables)
  const placed = await withParts(order, tables)
  const accepted = await takenFromStores(placed, open, tables)
  if (accepted.length > 0 && !plan.force) {
    return no(
      `A store has accepted units of order ${order.id}, and may have handed them over. Cancel ` +
        'them at that order, which asks its till, and refund the rest separately.',
    )
  }
  const { order: moved, wanted } = withUnitsMoved(withoutDecided(order, accepted), plan)
  const problem =
    moneyProblem(moved, wanted, rules) ??
    (fate === 'write off' ? await writeOffProblem(placed, open, tables) : undefined)
  if (problem !== undefined) return no(problem)
  if (order.origin) {
    const refusal = await refundInTrade(order, wanted, tables)
    if (refusal !== undefined) return no(refusal)
  } else {
    if (fate === 'restock') await putOwedBack(order, rules.restockableIn(plan.debt), tables)
    await freeUnits(placed, { units: open, why: 'refunded', fate }, tables)
    if (fate === 'restock') await putBack(counting(order, 'cancelled', open), shipped, tables)
  }
  const decided = withRefunds(moved, { ...plan, wanted }, rules)
  await mailChanges(order, decided, tables)
  if (by === 'operator') await mailRefundByOperator(order, decided, tables)
  return succeed(await putOwing(decided, tables))
}

/** For an order that counts the units of this refund as cancelled or returned already. */
export function moneyProblem(
  order: SellerOrderRow,
  wanted: Wanted,
  rules: Rules,
): string | undefined {
  const { postage, amount, amounts } = wanted
  const partner = order.origin?.partner ?? order.sharing?.partner
  if (postage > postageLeft(order)) return `Order ${order.id} has less postage left than that.`
  const hasAmount = amount > 0 || amounts.some((one) => one.amount > 0)
  if (hasAmount && isUnpaid(order))
    return `Order ${order.id} is not paid yet. Cancel units instead.`
  if (partner !== undefined && (hasAmount || (postage > 0 && postage < order.postage))) {
    return `Order ${order.id} is shared with ${partner}. Only its units and its whole postage can be refunded.`
  }
  return rules.amountProblem(order, wanted)
}

function withUnitsMoved(
  order: SellerOrderRow,
  { shipped, open, by, postage, amount, amounts = [] }: RefundPlan,
): { readonly order: SellerOrderRow; readonly wanted: Wanted } {
  // Only its owner answers the returns of a copy.
  const answered = order.origin
    ? { order, amounts: [] }
    : answeringClaims(order, shipped, { by, postage })
  const returned = counting(answered.order, 'returned', shipped)
  const lines = plus(shipped, open)
  const wanted = { lines, postage, amount, amounts: [...amounts, ...answered.amounts] }
  if (open.length === 0) return { order: returned, wanted }
  const said =
    by === 'seller'
      ? { by, reason: '' }
      : ({ by: 'marketplace', reason: reasons.refunded } as const)
  return { order: withCancellation(returned, { ...said, lines: open }), wanted }
}

function kindOf({ shipped, open, debt }: RefundPlan): RefundKind {
  if (debt.lines.length > 0 || (shipped.length > 0 && open.length > 0)) return 'units'
  if (shipped.length > 0) return 'return'
  return open.length > 0 ? 'cancellation' : 'amount'
}

function withRefunds(
  order: SellerOrderRow,
  plan: RefundPlan & { readonly wanted: Wanted },
  { withRefund }: Rules,
): SellerOrderRow {
  const { id, sellerId, reason, open, wanted, debt } = plan
  const labels = { id, sellerId, reason, kind: kindOf(plan), isRestocked: plan.fate === 'restock' }
  const asked = withRefund(order, { ...labels, ...handedBack(order, plan.by), ...wanted, debt })
  // A restored order may have been shipped since, and only its owner lowers the postage of a copy.
  const isLowered = open.length > 0 && !order.is_restored && !order.origin
  if (!isLowered && !isAllWithdrawn(order)) return asked
  const following = { kind: 'amount', isRestocked: false, reason: reasons.refunded } as const
  return withRefund(asked, { ...following, lines: [] })
}

/** Tries again what has failed. */
export function withDebtDue(
  order: SellerOrderRow,
  { withDue }: Rules,
  isPaidElsewhere = false,
): SellerOrderRow {
  const debt = debtOf(order)
  const labels: RefundLabels = {
    kind: debt.lines.length > 0 ? 'units' : 'amount',
    isRestocked: false,
    reason: order.at_pickup
      ? 'The seller has handed this back.'
      : 'An earlier refund of this has failed.',
    ...(isPaidElsewhere && { isPaidElsewhere }),
  }
  return withDue(order, labels, debt)
}

/** Keeps the words of whoever has decided, for the other two. */
export function withRemark(order: SellerOrderRow, remark: Remark): SellerOrderRow {
  if (remark.text === '') return order
  return { ...order, remarks: [...(order.remarks ?? []), remark].slice(-orderLimits.remarks) }
}
