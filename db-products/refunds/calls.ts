/** The commands with which a seller or the operator refunds an order. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { unitSources } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { fateConflict, takenFromStores } from '../fulfilment/ask-stores.ts'
import { askOwner, cancelOrAsk } from '../fulfilment/cancel.ts'
import { putOwing } from '../fulfilment/changes.ts'
import { writeOffProblem } from '../fulfilment/units.ts'
import type { DueRefund__Output } from '../gen/index.ts'
import type { Units } from '../items/tables.ts'
import { atMost } from '../items/units.ts'
import {
  choose,
  decidersOrder,
  estimateOrder,
  findDecidersOrder,
  reason,
  unlessByOperator,
  wantedLines,
} from '../orders/access.ts'
import { isUnpaid } from '../orders/at-pickup.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import {
  bouncedIn,
  debtFor,
  debtOf,
  isNoDebt,
  noDebt,
  postageLeft,
  totalOf,
} from '../orders/money/amounts.ts'
import { mayBeRefunded, openGuessOf, tooManyRefunds } from '../orders/money/due.ts'
import { rulesOf } from '../orders/money/versions.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { keptOf, openOf, type Placed, withParts } from '../orders/units.ts'
import { force } from '../stores/access.ts'
import { reasons } from '../stores/messages.ts'
import {
  decideRefund,
  fateOf,
  placeUnits,
  type RefundPlan,
  withDebtDue,
  withRemark,
} from './decide.ts'

const money = integer(0, AMOUNT_MAX)

const bounced = ({ id }: SellerOrderRow): string =>
  `A refund of order ${id} has come back to Stripe. The operator finds it among the payment problems.`

const sellerHasIt = ({ id }: SellerOrderRow): string =>
  `Order ${id} was paid to its seller. Refund it on its page in the office, and the seller is told to hand the money back.`

const lineAmounts = z
  .array(z.object({ itemId: field.itemReference, amount: integer(1, AMOUNT_MAX) }))
  .max(field.LINES_MAX)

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

/** Without lines and postage: all that is left. */
const ofSales = decidersOrder.extend({
  refundId: field.purchaseId,
  lines: wantedLines,
  from: unlessEmpty(z.enum(unitSources)),
  withPostage: z.boolean(),
  restock: z.boolean(),
})

const ofDebt = decidersOrder
  .extend({
    isPaidElsewhere: z.boolean(),
    reference: unlessEmpty(field.text(orderLimits.reference)),
  })
  .refine(({ isPaidElsewhere, reference }) => isPaidElsewhere || reference === undefined, {
    path: ['reference'],
    error: 'is only for a refund that was paid elsewhere',
  })

const declared = {
  callers: ['sellers'],
  callersWith: unlessByOperator,
  route: 'order',
  refusals: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE'],
} as const

/** The whole order is stored, however little is refunded. */
const costlyFor = ({ sellerId }: z.output<typeof decidersOrder>): number => sellerId ?? 0

const refunding = command('refundOrder', {
  ...declared,
  shape: ofOrder,
  costlyFor,
  weigh: estimateOrder,
  apply: refundOrder,
  reply: orderReply,
})

const repeating = command('repeatRefunds', {
  ...declared,
  callersWith: (named) => (named.isPaidElsewhere ? onlyOperator : unlessByOperator(named)),
  shape: ofDebt,
  costlyFor,
  weigh: estimateOrder,
  apply: repeatRefunds,
  reply: orderReply,
})

export const refundingCalls = {
  refundOrder: refunding,
  repeatRefunds: repeating,

  /** For the refund of a sale or a purchase, whose caller names it, and answers with it. */
  refundSales: command('refundSales', {
    ...declared,
    shape: ofSales,
    costlyFor,
    weigh: estimateOrder,
    apply: refundSales,
    reply: ({ refund }, replayed) => ({ refund, replayed }),
  }),
}

const no = (message: string): Outcome<never> => refuse('NOT_REFUNDABLE', { message })

/** The feed shows a reason for ever, so it has nobody's own words. */
const reasonOf = {
  seller: 'The seller has refunded this.',
  operator: 'The marketplace has refunded this.',
}

async function refundable(
  named: z.output<typeof decidersOrder>,
  tables: TableSession,
): Promise<Outcome<SellerOrderRow>> {
  const found = await findDecidersOrder(named, tables)
  const { origin, sharing } = found.ok ? found.value : {}
  if (!origin || sharing) return found
  return no(`${origin.partner} tells nothing about this order. Refund its purchase instead.`)
}

async function refundOrder(
  {
    restock,
    remark: text,
    postage,
    amount,
    amounts: onItems = [],
    force: isForced,
    ...named
  }: z.output<typeof ofOrder>,
  tables: TableSession,
  atMs: number,
): Promise<Outcome<OrderView>> {
  const found = await refundable(named, tables)
  if (!found.ok) return found
  const order = found.value
  const among = (wanted: typeof named.open, units: readonly Units[], verb: string) =>
    wanted.length === 0 ? [] : choose(order, wanted, { units, verb })
  const shipped = among(named.shipped, keptOf(order), 'refunded as shipped')
  const open = among(named.open, openOf(order), 'cancelled')
  if (typeof shipped === 'string') return no(shipped)
  if (typeof open === 'string') return no(open)
  const items = order.lines.map(({ category, serial }) => itemId(category, serial))
  const stranger = onItems
    .map((one) => itemId(one.itemId.category, one.itemId.serial))
    .find((id) => !items.includes(id))
  if (stranger !== undefined) return no(`Order ${order.id} has no item ${stranger}.`)
  const amounts = onItems.map((one) => ({ serial: one.itemId.serial, amount: one.amount }))
  const by = named.sellerId === undefined ? 'operator' : 'seller'
  const remarked = withRemark(order, { by, text, atMs })
  const { sharing } = order
  const isOnlyOpen = shipped.length + amounts.length + postage + amount === 0
  if (sharing?.side === 'buying' && open.length > 0) {
    if (!isOnlyOpen) {
      return no(`${sharing.partner} must agree about open units. Refund the rest separately.`)
    }
    const asked = await askOwner({ ...remarked, sharing }, { lines: open, reason: '' }, tables)
    return await viewOf(asked, tables)
  }
  if (isOnlyOpen && !isForced) {
    const placed = await withParts(remarked, tables)
    const isAtStore = (await takenFromStores(placed, open, tables)).length > 0
    if (isAtStore) return await cancelAtStores(placed, { open, by, restock }, tables)
  }
  const fate = restock ? 'restock' : 'write off'
  const plan = { by, shipped, open, fate, postage, amount, amounts, debt: noDebt } as const
  const whole = { ...plan, reason: reasonOf[by], force: isForced }
  const decided = await decideRefund(remarked, whole, tables)
  return decided.ok ? await viewOf(decided.value, tables) : decided
}

/** A refund of nothing but open units is a cancellation, and so can wait for tills. */
async function cancelAtStores(
  placed: Placed,
  { open, by, restock }: Pick<RefundPlan, 'open' | 'by'> & { readonly restock: boolean },
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const problem =
    tooManyRefunds(placed.order)?.message ??
    (await fateConflict(placed, { lines: open, isRestocked: restock }, tables)) ??
    (restock ? undefined : await writeOffProblem(placed, open, tables))
  if (problem !== undefined) return no(problem)
  const said =
    by === 'seller'
      ? { by, reason: '' }
      : ({ by: 'marketplace', reason: reasons.refunded } as const)
  const order = await cancelOrAsk(placed, { ...said, lines: open, isRestocked: restock }, tables)
  return await viewOf(order, tables)
}

async function refundSales(
  { refundId: id, restock, sellerId, ...wanted }: z.output<typeof ofSales>,
  tables: TableSession,
): Promise<Outcome<{ readonly refund: DueRefund__Output | null }>> {
  const found = await refundable({ orderId: wanted.orderId, sellerId }, tables)
  if (!found.ok) return found
  const order = found.value
  const isItsOwn = (due: { readonly id: string }): boolean => `${due.id}-`.startsWith(`${id}-`)
  const { dueMessage } = await rulesOf(tables)
  const answer = (now: SellerOrderRow) => {
    const due = now.refunds.find(isItsOwn)
    return succeed({ refund: due ? dueMessage(now, due) : null })
  }
  // The stored result of the first request is kept for a day only.
  if (order.refunds.some(isItsOwn)) return answer(order)
  if (order.at_pickup && !isUnpaid(order) && sellerId === undefined) return no(sellerHasIt(order))
  const parts = partsOf(order, wanted)
  if (typeof parts === 'string') return no(parts)
  const { shipped, open, postage, debt } = parts
  if (shipped.length + open.length + postage === 0 && isNoDebt(debt)) return answer(order)
  // The customers group takes several lines, or postage, only with a reason.
  const isSimple = wanted.lines.length === 1 && !wanted.withPostage
  const by = sellerId === undefined ? 'operator' : 'seller'
  const labels = { id, by, sellerId, reason: isSimple ? '' : reasonOf[by] } as const
  const fate = await fateOf(restock, wanted.from, tables)
  const decided = await decideRefund(order, { ...labels, ...parts, fate, amount: 0 }, tables)
  return decided.ok ? answer(decided.value) : decided
}

function partsOf(
  order: SellerOrderRow,
  { lines, from, withPostage }: Pick<z.output<typeof ofSales>, 'lines' | 'from' | 'withPostage'>,
): Pick<RefundPlan, 'shipped' | 'open' | 'postage' | 'debt'> | string {
  if (lines.length === 0 && !withPostage) {
    return {
      shipped: keptOf(order),
      open: openOf(order),
      postage: postageLeft(order),
      debt: debtOf(order),
    }
  }
  const named = lines.map(({ itemId: { serial }, quantity }) => ({ serial, quantity }))
  const units = placeUnits(order, named, from)
  if (typeof units === 'string') return units
  // The owner hears only how many units are refunded, and takes the shipped ones first.
  if (order.origin && from === 'open' && atMost(units.open, keptOf(order)).length > 0) {
    return `${order.origin.partner} must agree about open units. Cancel them at order ${order.id}.`
  }
  if (!withPostage) return { ...units, postage: 0 }
  const debt = debtFor(order, named, true)
  const postage = postageLeft(order)
  const isLeft = postage > 0 || debt.withPostage || debt.rebate.postage > 0
  return isLeft
    ? { ...units, postage, debt }
    : `The postage of order ${order.id} is refunded already`
}

async function repeatRefunds(
  { isPaidElsewhere: isRecorded, reference: text, ...named }: z.output<typeof ofDebt>,
  tables: TableSession,
  atMs: number,
): Promise<Outcome<OrderView>> {
  const found = await findDecidersOrder(named, tables)
  if (!found.ok) return found
  const order = found.value
  const debt = debtOf(order)
  if (isNoDebt(debt)) {
    const hasBounced = bouncedIn(order.repayments ?? []) > 0
    if (order.at_pickup) return no(`Nothing of order ${order.id} is to be handed back.`)
    return no(hasBounced ? bounced(order) : `No refund of order ${order.id} has failed.`)
  }
  // For the seller of a pickup, to repay is to record that the money was handed back.
  const isPaidElsewhere = isRecorded || (order.at_pickup !== null && named.sellerId !== undefined)
  if (order.at_pickup && !isPaidElsewhere) {
    return no(`The seller of order ${order.id} has this money, and hands it back.`)
  }
  if (!isPaidElsewhere && openGuessOf(order)) return no(mayBeRefunded)
  const tooMany = tooManyRefunds(order)
  if (tooMany) return refuse('NOT_REFUNDABLE', tooMany)
  const amount = totalOf(order, debt)
  const rules = await rulesOf(tables)
  const recorded = { outcome: 'recorded', amount, text: text ?? '', atMs } as const
  const noted = isPaidElsewhere ? rules.withRecordedPayment(order, recorded) : order
  const due = withDebtDue(noted, rules, isPaidElsewhere)
  return await viewOf(await putOwing(due, tables), tables)
}
