/**
 * Decides the refund that a seller or the operator asks for. No money moves yet. One command moves
 * the units and makes the money *due*, so nobody can ship, cancel or refund the same units again.
 *
 * A buyer server then finds what is due, and has it paid (purchases/drive-refund.ts). count.ts
 * takes it from there.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import type { Decider, RefundKind } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { fateConflict, takenFromStores, withoutDecided } from '../fulfilment/ask-stores.ts'
import { askOwner, cancelOrAsk } from '../fulfilment/cancel.ts'
import { putOwing } from '../fulfilment/changes.ts'
import { type Fate, freeUnits, putBack, putOwedBack, writeOffProblem } from '../fulfilment/units.ts'
import type { Units } from '../items/tables.ts'
import { plus } from '../items/units.ts'
import {
  choose,
  decidersOrder,
  estimateOrder,
  findDecidersOrder,
  reason,
  unlessByOperator,
  type WantedLines,
  wantedLines,
} from '../orders/access.ts'
import { handedBack, isUnpaid } from '../orders/at-pickup.ts'
import { mailChanges, mailRefundByOperator } from '../orders/mails.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import { type Debt, noDebt, postageLeft } from '../orders/money/amounts.ts'
import { answeringReturns } from '../orders/money/returns.ts'
import {
  isAllWithdrawn,
  type RefundLabels,
  tooManyRefunds,
  type Wanted,
} from '../orders/money/due.ts'
import { type Rules, rulesOf } from '../orders/money/versions.ts'
import type { LineAmount, Remark, SellerOrderRow } from '../orders/tables.ts'
import {
  counting,
  keptOf,
  openOf,
  type Placed,
  withCancellation,
  withParts,
} from '../orders/units.ts'
import { force } from '../stores/access.ts'
import { reasons } from '../stores/messages.ts'
import { refundInTrade } from './trades.ts'

const money = integer(0, AMOUNT_MAX)

const lineAmounts = z
  .array(z.object({ itemId: field.itemReference, amount: integer(1, AMOUNT_MAX) }))
  .max(field.LINES_MAX)

/**
 * `shipped` and `open` are units, which get their price. `amount` is money without units for the
 * whole order, and `amounts` is the same for single items.
 */
const ofOrder = decidersOrder
  .extend({
    shipped: wantedLines,
    open: wantedLines,
    postage: money,
    amount: money,
    amounts: unlessEmpty(lineAmounts),
    restock: z.boolean(),
    remark: reason,
    force,
  })
  .refine(
    (all) => all.amounts || all.shipped.length + all.open.length + all.postage + all.amount > 0,
    { error: 'must name units, postage or an amount' },
  )

/** What the commands have in common with which a seller or the operator makes money due. */
export const refunding = {
  callers: ['sellers'],
  callersWith: unlessByOperator,
  route: 'order',
  refusals: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE'],
  // The whole order is stored, however little is refunded.
  costlyFor: ({ sellerId }: z.output<typeof decidersOrder>): number => sellerId ?? 0,
  weigh: estimateOrder,
} as const

export const refundingCalls = {
  refundOrder: command('refundOrder', {
    ...refunding,
    shape: ofOrder,
    apply: refundOrder,
    reply: orderReply,
  }),
}

const no = (message: string): Outcome<never> => refuse('NOT_REFUNDABLE', { message })

/** The feed shows a reason for ever, so it has nobody's own words. */
export const reasonOf = {
  seller: 'The seller has refunded this.',
  operator: 'The marketplace has refunded this.',
}

/** What the order says about the open units that a refund cancels. */
const cancelledBy = {
  seller: { by: 'seller', reason: '' },
  operator: { by: 'marketplace', reason: reasons.refunded },
} as const

async function refundOrder(
  request: z.output<typeof ofOrder>,
  tables: TableSession,
  atMs: number,
): Promise<Outcome<OrderView>> {
  const found = await refundable(request, tables)
  if (!found.ok) return found
  const plan = planOf(found.value, request)
  if (typeof plan === 'string') return no(plan)
  const { by, shipped, open, postage, amount, amounts = [] } = plan
  const order = withRemark(found.value, { by, text: request.remark, atMs })
  const isOnlyOpen = shipped.length + amounts.length + postage + amount === 0

  // Open units may have left without this group knowing: at the partner that owns the order, or at
  // a store's till. Then the refund is a request to cancel, and the money follows the answer.
  const { sharing } = order
  if (sharing?.side === 'buying' && open.length > 0) {
    if (!isOnlyOpen) {
      return no(`${sharing.partner} must agree about open units. Refund the rest separately.`)
    }
    const asked = await askOwner({ ...order, sharing }, { lines: open, reason: '' }, tables)
    return await viewOf(asked, tables)
  }
  if (isOnlyOpen && !plan.force) {
    const placed = await withParts(order, tables)
    const isAtStore = (await takenFromStores(placed, open, tables)).length > 0
    if (isAtStore) return await cancelAtStores(placed, plan, tables)
  }

  const decided = await decideRefund(order, plan, tables)
  return decided.ok ? await viewOf(decided.value, tables) : decided
}

/** Our copy of a partner's order can be refunded only while that partner keeps it up to date. */
export async function refundable(
  named: z.output<typeof decidersOrder>,
  tables: TableSession,
): Promise<Outcome<SellerOrderRow>> {
  const found = await findDecidersOrder(named, tables)
  const { origin, sharing } = found.ok ? found.value : {}
  if (!origin || sharing) return found
  return no(`${origin.partner} tells nothing about this order. Refund its purchase instead.`)
}

/** A refund in the terms of its order. */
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
  /** What an earlier refund has failed to pay, and this one pays, too. */
  readonly debt: Debt
  /** Also open units that a store has accepted, and may have handed over. */
  readonly force?: true | undefined
}

/** Returns a sentence if the order lacks the units or items that the request names. */
function planOf(order: SellerOrderRow, request: z.output<typeof ofOrder>): RefundPlan | string {
  const { postage, amount, amounts: onItems = [], force } = request
  const among = (wanted: WantedLines, units: readonly Units[], verb: string) =>
    wanted.length === 0 ? [] : choose(order, wanted, { units, verb })
  const shipped = among(request.shipped, keptOf(order), 'refunded as shipped')
  if (typeof shipped === 'string') return shipped
  const open = among(request.open, openOf(order), 'cancelled')
  if (typeof open === 'string') return open
  const items = order.lines.map(({ category, serial }) => itemId(category, serial))
  const stranger = onItems
    .map((one) => itemId(one.itemId.category, one.itemId.serial))
    .find((id) => !items.includes(id))
  if (stranger !== undefined) return `Order ${order.id} has no item ${stranger}.`
  const amounts = onItems.map((one) => ({ serial: one.itemId.serial, amount: one.amount }))
  const by = request.sellerId === undefined ? 'operator' : 'seller'
  const [reason, fate] = [reasonOf[by], request.restock ? 'restock' : 'write off'] as const
  return { by, reason, shipped, open, fate, postage, amount, amounts, debt: noDebt, force }
}

/** Keeps the words of whoever has decided, for the other two. */
function withRemark(order: SellerOrderRow, remark: Remark): SellerOrderRow {
  if (remark.text === '') return order
  return { ...order, remarks: [...(order.remarks ?? []), remark].slice(-orderLimits.remarks) }
}

/** A refund of nothing but open units is a cancellation, and so can wait for tills. */
async function cancelAtStores(
  placed: Placed,
  { open, by, fate }: RefundPlan,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const wanted = { ...cancelledBy[by], lines: open, isRestocked: fate === 'restock' }
  const problem =
    tooManyRefunds(placed.order)?.message ??
    (await fateConflict(placed, wanted, tables)) ??
    (wanted.isRestocked ? undefined : await writeOffProblem(placed, open, tables))
  if (problem !== undefined) return no(problem)
  return await viewOf(await cancelOrAsk(placed, wanted, tables), tables)
}

/** Carries out a plan, and returns the new row. NOT_REFUNDABLE. */
export async function decideRefund(
  order: SellerOrderRow,
  plan: RefundPlan,
  tables: TableSession,
): Promise<Outcome<SellerOrderRow>> {
  const { shipped, open, fate, by } = plan

  // 1. Check, on a row that has the units moved already but is not stored.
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

  // 2. Move the stock. A copy has none, so its trade counts the units, and its owner hears of that.
  if (order.origin) {
    const refusal = await refundInTrade(order, wanted, tables)
    if (refusal !== undefined) return no(refusal)
  } else {
    if (fate === 'restock') await putOwedBack(order, rules.restockableIn(plan.debt), tables)
    await freeUnits(placed, { units: open, why: 'refunded', fate }, tables)
    if (fate === 'restock') await putBack(counting(order, 'cancelled', open), shipped, tables)
  }

  // 3. Price the refund, and list it as due (orders/money/due.ts).
  const decided = withRefunds(moved, { ...plan, wanted }, rules)

  // 4. Write the mails, and store the row. The ledger then holds the seller's share back.
  await mailChanges(order, decided, tables)
  if (by === 'operator') await mailRefundByOperator(order, decided, tables)
  return succeed(await putOwing(decided, tables))
}

/**
 * Counts the shipped units as returned, and the open ones as cancelled. If the buyer has a return
 * open for those shipped units, this refund answers it.
 */
function withUnitsMoved(
  order: SellerOrderRow,
  { shipped, open, by, postage, amount, amounts = [] }: RefundPlan,
): { readonly order: SellerOrderRow; readonly wanted: Wanted } {
  // Only its owner answers the returns of a copy.
  const answered = order.origin
    ? { order, amounts: [] }
    : answeringReturns(order, shipped, { by, postage })
  const returned = counting(answered.order, 'returned', shipped)
  const lines = plus(shipped, open)
  const wanted = { lines, postage, amount, amounts: [...amounts, ...answered.amounts] }
  if (open.length === 0) return { order: returned, wanted }
  return { order: withCancellation(returned, { ...cancelledBy[by], lines: open }), wanted }
}

/**
 * A sentence, if the postage or the amounts do not fit. The order must count the units of this
 * refund as cancelled or returned already.
 */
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

/**
 * Lists the refund, and a second one if the postage is now too high. Say three units cost 9.00 to
 * ship, and two cost 7.00. Refunding one open unit then makes 2.00 of postage due as well.
 */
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

function kindOf({ shipped, open, debt }: RefundPlan): RefundKind {
  if (debt.lines.length > 0 || (shipped.length > 0 && open.length > 0)) return 'units'
  if (shipped.length > 0) return 'return'
  return open.length > 0 ? 'cancellation' : 'amount'
}
