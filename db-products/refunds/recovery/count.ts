/**
 * Counts a refund that no order has listed as it was paid. A restore has lost its decision, its sale
 * has no order, or a partner or a server of 0.3.0 has made it. Before the upgrade to 0.5.0, every
 * refund is counted here, so what this writes then must not change.
 */
import { type Outcome, refuse, succeed } from '../../../common/errors.ts'
import { decidedBy } from '../../../common/orders/decided-by.ts'
import {
  isLateWinId,
  noRebate,
  orderRefundId,
  parseOrderRefundId,
} from '../../../common/orders/refunds.ts'
import type { TableSession } from '../../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../../replication/state-machine/state-tables.ts'
import { putOwing } from '../../fulfilment/changes.ts'
import type { Fate } from '../../fulfilment/units.ts'
import { settleOwed } from '../../items/stock.ts'
import { itemAt, items, type Units } from '../../items/tables.ts'
import { atMost, countOf, minus, plus } from '../../items/units.ts'
import { showIfEarlier } from '../../ledger/orders.ts'
import { mailChanges } from '../../orders/mails.ts'
import { debtOf, grantedOf, isEmpty, owedOf } from '../../orders/money/amounts.ts'
import { type Repaid, without, withRebate } from '../../orders/money/due.ts'
import { type Rules, rulesOf } from '../../orders/money/versions.ts'
import { ordersOfPurchase } from '../../orders/access.ts'
import { type SellerOrderRow } from '../../orders/tables.ts'
import { counting, openOf, senderOfOrder } from '../../orders/units.ts'
import { countInSale, restock, salesOfPurchase } from '../../sales/restock.ts'
import { refunds, type SaleRow } from '../../sales/tables.ts'
import { RefundedParts } from '../../fulfilment/refunded-parts.ts'
import { fateOf } from '../decide.ts'
import { catchUpTrade, countInTrades } from '../trades.ts'
import { rebateByLine, withLostRebate } from './amounts.ts'
import { isStillSetOff, withLostSetOff, withoutReversed } from './disputes.ts'
import { catchingUp, following, followingRefunds } from './units.ts'

type Unexpected = Repaid & { readonly restock: boolean; readonly tellsPartners?: true | undefined }

export async function countUnexpected(
  repaid: Unexpected,
  tables: TableSession,
): Promise<Outcome<object>> {
  const { refundId, purchaseId, lines } = repaid
  const sold = await salesOfPurchase(purchaseId, tables)
  for (const { serial, quantity } of lines) {
    const sale = sold.find((one) => one.serial === serial)
    // The sale of a partner's item is the partner's to count.
    if (!sale && (await tables.get(items, { serial }))?.origin) continue
    if (sale === undefined || sale.refunded + quantity > sale.quantity) {
      return refuse('NOT_REFUNDABLE', { message: `Purchase ${purchaseId} lacks these units` })
    }
  }
  if (await awaitsLateWin(repaid, tables)) return succeed({})
  const fate = await fateOf(repaid.restock, undefined, tables)
  const orders = await countUnits(repaid, { sold, fate }, tables)
  const moved = orders.flatMap((one) => one.moved)
  if (repaid.tellsPartners) await countInTrades({ ...repaid, lines: minus(lines, moved) }, tables)
  if (parseOrderRefundId(refundId))
    for (const { order } of orders) await catchUpTrade(order, tables)
  tables.put(refunds, { refund_id: refundId })
  return succeed({})
}

/** The order will hear of the late win again, and then list this refund under the same id. */
async function awaitsLateWin(repaid: Repaid, tables: TableSession): Promise<boolean> {
  if (!isLateWinId(repaid.refundId)) return false
  const orders = await ordersOfPurchase(repaid.purchaseId, tables)
  const order = orders.find(({ id }) => id === repaid.decision?.orderId)
  return order?.disputes?.some(({ setOff }) => setOff > 0) ?? false
}

/** `moved`: the units that the order had cancelled or taken back for this refund already. */
type Counted = { readonly order: SellerOrderRow; readonly moved: readonly Units[] }

/** `sold`: the sales of its purchase, which have these units. */
export async function countUnits(
  repaid: Repaid,
  { sold, fate }: { readonly sold: readonly SaleRow[]; readonly fate: Fate },
  tables: TableSession,
): Promise<Counted[]> {
  const orders = await countInOrders(repaid, tables)
  const parts = new RefundedParts(tables)
  for (const { serial, quantity } of repaid.lines) {
    const found = sold.find((one) => one.serial === serial)
    if (found === undefined) continue
    const sale = await countInSale(found.sale_serial, quantity, tables)
    const { order, moved = [] } = orders.find((one) => one.order.seller_id === sale.seller_id) ?? {}
    await showIfEarlier({ ...sale, quantity }, order, tables)
    const units = quantity - countOf(serial, moved)
    if (units === 0) continue
    const open = order && countOf(serial, openOf(order))
    await moveUnits(sale, { units, open, fate, parts }, tables)
  }
  parts.store()
  return orders
}

/** `open`: the units of the sale that its order has yet to ship. Undefined without an order. */
type Refunded = {
  readonly units: number
  readonly open: number | undefined
  readonly fate: Fate
  readonly parts: RefundedParts
}

async function moveUnits(
  sale: SaleRow,
  { units, open, fate, parts }: Refunded,
  tables: TableSession,
): Promise<void> {
  const { stores } = await itemAt(sale.serial, tables)
  const owed = open ?? sale.quantity - sale.refunded
  const { backOnSale = 0, stillOpen = 0 } = stores ? await parts.drop(sale, owed, fate) : {}
  await settleOwed([{ serial: sale.serial, quantity: backOnSale }], tables)
  const counts = { units: units - backOnSale, stillOpen: open ?? stillOpen }
  if (fate === 'restock') await restock(sale.sale_serial, counts, tables)
}

/** What the group's data version knows. */
type Knowledge = {
  readonly rules: Rules
  readonly hasDecisions: boolean
  readonly isByLine: boolean
}

/** Counts a refund in the orders of its purchase. Returns them all, as they are then. */
async function countInOrders(repaid: Repaid, tables: TableSession): Promise<Counted[]> {
  const counted: Counted[] = []
  const knowledge = {
    rules: await rulesOf(tables),
    hasDecisions: await isGroupAt('0.4.0', tables),
    isByLine: await isGroupAt('0.5.0', tables),
  }
  const orders = await ordersOfPurchase(repaid.purchaseId, tables)
  const { decision, postageOf } = repaid
  // Before 0.6.0, an order that `settle` has booked anew counts only the units of its refunds.
  const decider =
    decision && (await isGroupAt('0.6.0', tables))
      ? decidedBy(decision, orders, (order) => postageOf.includes(senderOfOrder(order)))
      : orders.find(({ id }) => id === decision?.orderId)
  for (const before of orders) {
    const isItsOwn = before === decider
    const isSetOff = isItsOwn && (await isStillSetOff(before, decision, tables))
    const { order, moved } = countedIn(before, { ...repaid, isItsOwn, isSetOff }, knowledge)
    // After a restore, this may only catch up with what everybody knows.
    if (!before.is_restored) await mailChanges(before, order, tables)
    counted.push({ order: order === before ? order : await putOwing(order, tables), moved })
  }
  return counted
}

/** Old log entries do not name the postage of a refund. Owed postage is in the order's last one. */
function owesPostageIn(order: SellerOrderRow, refundId: string): boolean {
  return order.postage_state === 'owed' && refundId === orderRefundId(order.id, order.refund_count)
}

function countedIn(
  order: SellerOrderRow,
  repaid: Repaid & { readonly isItsOwn: boolean; readonly isSetOff: boolean },
  knowledge: Knowledge,
): Counted {
  const { refundId, decision } = repaid
  const due = knowledge.hasDecisions ? order.refunds.find(({ id }) => id === refundId) : undefined
  const lines = atMost(repaid.lines, order.lines)
  const own = repaid.isItsOwn ? decision : undefined
  const told = (own ?? due)?.rebate ?? noRebate
  const amounts = own?.amounts
  const rebate = knowledge.isByLine ? rebateByLine(order, { lines, told, amounts, due }) : told
  const hasPostage =
    repaid.postageOf.includes(senderOfOrder(order)) ||
    (due ? due.withPostage : !decision && owesPostageIn(order, refundId))
  if (lines.length === 0 && !hasPostage && isEmpty({ ...rebate, postage: 0 })) {
    return { order, moved: [] }
  }

  const made = parseOrderRefundId(refundId)
  const moved = atMost(lines, made ? owedOf(order) : plus(debtOf(order).lines, due?.lines ?? []))
  // After a restore, the order may not know its own refund. It must not use that id again.
  const refund_count = Math.max(order.refund_count, made?.orderId === order.id ? made.number : 0)
  const withPostage = hasPostage && rebate.postage === 0
  const noted =
    own && repaid.isSetOff && !due
      ? withLostSetOff(order, { lines, withPostage, rebate }, own)
      : withoutReversed(order, own)
  const known = due ? without(refundId, order) : withLostRebate(noted, rebate, decision?.kind)
  const paid = counting(withRebate(known, 'refunded', rebate), 'refunded', lines)
  const postage_state = postageStateOf(paid, withPostage)
  const counted = { ...paid, postage_state, refund_count }

  const rest = minus(lines, moved)
  if (order.origin) return { order: followingRefunds(counted), moved }
  if (!made && decision?.kind !== 'cancellation') {
    const { rules, hasDecisions: answersClaims } = knowledge
    return { order: following(counted, rest, { rules, answersClaims }), moved }
  }
  const isReturn = decision ? decision.kind === 'return' : repaid.isReturn === true
  return { order: catchingUp(counted, rest, isReturn), moved }
}

function postageStateOf(order: SellerOrderRow, isWhole: boolean): SellerOrderRow['postage_state'] {
  const isAll = (part = 0): boolean => part > 0 && part >= order.postage
  if (isWhole || isAll(order.rebates?.refunded.postage)) return 'refunded'
  const isOwed = order.postage_state === 'paid' && isAll(grantedOf(order).postage)
  return isOwed ? 'owed' : order.postage_state
}
