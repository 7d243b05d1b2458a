/**
 * Counts a refund that is paid, although no order lists it like that. A restore has lost its
 * decision, its sale has no order, or a partner has made it. The log entries from before 0.5.0
 * count every refund here, so what this writes for them must not change.
 *
 * This file counts it in the sales, the stock and the trades. order.ts has the row of the order.
 */
import { type Outcome, refuse, succeed } from '../../../common/errors.ts'
import { unitsIn } from '../../../common/money.ts'
import { decidedBy } from '../../../common/orders/decided-by.ts'
import { isLateWinId, parseOrderRefundId } from '../../../common/orders/refunds.ts'
import type { TableSession } from '../../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../../replication/state-machine/state-tables.ts'
import { putOwing } from '../../fulfilment/changes.ts'
import { type Fate, fateOf, lowerOwed, writeOff } from '../../fulfilment/units.ts'
import { deductOwed } from '../../items/stock.ts'
import { itemAt, items } from '../../items/tables.ts'
import { countOf, minus } from '../../items/units.ts'
import { showIfEarlier } from '../../ledger/orders.ts'
import { ordersOfPurchase } from '../../orders/access.ts'
import { mailChanges } from '../../orders/mails.ts'
import type { Repaid } from '../../orders/money/due.ts'
import { rulesOf } from '../../orders/money/versions.ts'
import { openOf, senderOfOrder } from '../../orders/units.ts'
import { countInSale, restock, salesOfPurchase } from '../../sales/restock.ts'
import { refunds, type SaleRow } from '../../sales/tables.ts'
import {
  listAtStore,
  ordersSql,
  putBackOnSale,
  selectOrders,
  setAside,
  split,
  unassigned,
} from '../../stores/orders.ts'
import { isOpen, shelves, type StoreOrderRow, storeOrders } from '../../stores/tables.ts'
import { catchUpTrade, countInTrades } from '../trades.ts'
import { type Counted, countedIn, isStillSetOff } from './order.ts'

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
  await deductOwed([{ serial: sale.serial, quantity: backOnSale }], tables)
  const counts = { units: units - backOnSale, stillOpen: open ?? stillOpen }
  if (fate === 'restock') await restock(sale.sale_serial, counts, tables)
}

/**
 * What the refund of a sale does to the open parts that were to deliver its purchase. It reads and
 * stores each part once, for all lines of the refund.
 */
class RefundedParts {
  readonly #tables: TableSession
  /** The newest first. Undefined until a line needs them. */
  #open: readonly StoreOrderRow[] | undefined
  readonly #changed = new Map<number, StoreOrderRow>()

  constructor(tables: TableSession) {
    this.#tables = tables
  }

  /**
   * Shrinks a sale's parts to at most `owed` units. Those that leave meet their `fate`, unless the
   * warehouse had them: it may have sent them already.
   */
  async drop({ purchase_id, serial }: SaleRow, owed: number, fate: Fate): Promise<Dropped> {
    this.#open ??= await selectOrders(ordersSql.ofPurchase, purchase_id, this.#tables)
    const open = this.#open.map((part) => this.#changed.get(part.id) ?? part).filter(isOpen)
    const { changed, ...dropped } = await dropFrom(open, { serial, owed, fate }, this.#tables)
    for (const part of changed) this.#changed.set(part.id, part)
    return dropped
  }

  /** Call it after the last line. */
  store(): void {
    for (const part of this.#changed.values()) this.#tables.put(storeOrders, part)
  }
}

type Dropped = { readonly backOnSale: number; readonly stillOpen: number }

async function dropFrom(
  orders: readonly StoreOrderRow[],
  { serial, owed, fate }: { readonly serial: number; readonly owed: number; readonly fate: Fate },
  tables: TableSession,
): Promise<Dropped & { readonly changed: readonly StoreOrderRow[] }> {
  const keys = orders.flatMap(({ store_id }) => (store_id === null ? [] : { store_id, serial }))
  await tables.prefetch(shelves, keys)
  const changed: StoreOrderRow[] = []
  const open = unitsIn(
    orders.flatMap(({ lines }) => lines.filter((line) => line.serial === serial)),
  )
  const stillOpen = Math.min(open, owed)
  let [left, backOnSale] = [open - stillOpen, 0]
  // A till may have handed over what it has accepted. Rows without an order keep the older rule.
  const isLast = ({ state, order_id }: StoreOrderRow) => state === 'accepted' && order_id !== null
  for (const order of orders.toSorted((a, b) => Number(isLast(a)) - Number(isLast(b)))) {
    const [dropped, kept] = split(order.lines, new Map([[serial, left]]))
    if (dropped.length === 0) continue
    left -= unitsIn(dropped)
    if (order.store_id !== null) await setAside(order.store_id, dropped, -1, tables)
    await listAtStore({ ...order, lines: kept }, tables)
    if (order.state !== 'warehouse' && fate === 'write off') {
      await lowerOwed(await writeOff({ ...order, lines: dropped }, tables), tables)
    } else if (order.state !== 'warehouse') {
      await putBackOnSale(dropped, tables)
      backOnSale += unitsIn(dropped)
    }
    const cancelled = { ...order, ...unassigned, state: 'cancelled', setback: 'refunded' } as const
    changed.push(kept.length === 0 ? cancelled : { ...order, lines: kept })
  }
  return { backOnSale, stillOpen, changed }
}
