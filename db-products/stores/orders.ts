/**
 * The way of an online order through the stores. Each row is a *part* of its seller's order
 * (orders/), which hears of what is delivered or cancelled here. A store holds the units while it
 * is offered a part or has accepted it. It then hands them over, or the part moves on.
 *
 *     waiting ─▶ offered ─▶ accepted ─▶ delivered       from a store, it can go back to waiting
 *        ├─▶ warehouse ─▶ delivered                     the seller delivers it
 *        └─▶ cancelled                                  nobody can, or somebody has cancelled it
 *
 * A row that is part of no order is `refunding` before it is cancelled, until its refund has ended.
 */
import { assert } from '../../common/assert.ts'
import { itemId, parsePurchaseId } from '../../common/ids.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { cancelUnits } from '../trades/trades.ts'
import { items } from '../items/tables.ts'
import { mailChanges } from '../orders/mails.ts'
import {
  noteCancellation,
  notePartMoved,
  notePickupChanged,
  orderAt,
  putOrder,
  withShipment,
} from '../orders/rows.ts'
import { unitsBy } from '../orders/units.ts'
import { saleAt } from '../sales/restock.ts'
import { type SaleRow, sales } from '../sales/tables.ts'
import { Step } from '../step.ts'
import { reasons } from './messages.ts'
import { isOnline, type Part, partsOf, withinLimit } from '../fulfilment/routing.ts'
import {
  beforeRestore,
  HELD_AT_LOST_TIME,
  IS_OPEN,
  isRestored,
  type Setback,
  shelves,
  type StoreOrderLine,
  type StoreOrderRow,
  storeOrders,
  stores,
} from './tables.ts'
import { addToItem, settleOwed, storeAt, updateShelf, updateStore } from './shelves.ts'

type Lines = readonly StoreOrderLine[]

/** The fields of an order that no store has. */
export const unassigned = { state: 'waiting', store_id: null, offer: 0, due_at_ms: null } as const

/** If a backup has a reservation, the lost marketplace may have sold and delivered it, too. */
export async function isFromBeforeRestore(
  heldAtMs: number,
  tables: TableSession,
): Promise<boolean> {
  const restoredUntilMs = await lastNumber(beforeRestore.holds, tables)
  return (restoredUntilMs > 0 && heldAtMs <= restoredUntilMs) || heldAtMs === HELD_AT_LOST_TIME
}

/** With an `orderId`, all sales are of that order. */
type Sold = {
  readonly sold: readonly SaleRow[]
  readonly heldAtMs: number
  readonly orderId: number | null
}

/** Routes those sales of a purchase whose items were handed out, seller by seller. */
export async function placeParts(
  { sold, heldAtMs, orderId: order_id }: Sold,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const bySeller = new Map<number, Pick<StoreOrderRow, 'purchase_id' | 'lines'>>()
  for (const {
    sale_serial: sale,
    purchase_id,
    seller_id,
    serial,
    category,
    name,
    quantity,
  } of sold) {
    if (!(await tables.get(items, { serial }))?.stores) continue
    const line = { sale, serial, category, name, quantity }
    bySeller.set(seller_id, {
      purchase_id,
      lines: [...(bySeller.get(seller_id)?.lines ?? []), line],
    })
    await addToItem(serial, { waiting: quantity }, tables)
  }
  for (const [seller_id, what] of bySeller) {
    const id = order_id ?? (await nextNumber('store_order', tables))
    const order = { ...what, ...unassigned, id, order_id, seller_id, placed_at_ms: groupTimeMs }
    const setback = (await isFromBeforeRestore(heldAtMs, tables)) ? 'restored' : null
    await route({ ...order, passed_by: [], setback }, tables, groupTimeMs)
  }
}

/** Stores a waiting order at its next place. If it is split, the first part keeps its id. */
async function route(order: StoreOrderRow, tables: TableSession, groupTimeMs: number) {
  const wanted = await partsOf(order, tables, groupTimeMs)
  const parts = await withinLimit(wanted, order, tables, groupTimeMs)
  for (const [index, part] of parts.entries()) {
    const id = index === 0 ? order.id : await nextNumber('store_order', tables)
    const piece = { ...order, ...unassigned, id, lines: part.lines }
    tables.put(storeOrders, { ...piece, ...(await send(piece, part, tables, groupTimeMs)) })
  }
  const cancelled = parts.flatMap(({ to, lines }) => (to === 'nobody' ? lines : []))
  await settleOwed(cancelled, tables)
  await notePartMoved(order, tables)
}

/** Moves the units of a part. Returns what changes in its order. */
async function send(
  order: StoreOrderRow,
  part: Part,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Partial<StoreOrderRow>> {
  switch (part.to) {
    case 'store': {
      const { id: store_id, answer_within_s } = part.store
      const offer = await nextNumber('offer', tables)
      await setAside(store_id, order.lines, 1, tables)
      await updateStore(store_id, () => ({ last_offer: offer }), tables)
      await listAtStore({ ...order, store_id }, tables)
      const due_at_ms = isRestored(order) ? null : groupTimeMs + 1_000 * answer_within_s
      return { state: 'offered', store_id, offer, due_at_ms }
    }
    case 'warehouse':
      for (const { serial, quantity } of order.lines) {
        await addToItem(serial, { waiting: -quantity }, tables)
      }
      return { state: 'warehouse' }
    case 'wait':
      return { due_at_ms: part.untilMs, setback: part.why ?? order.setback }
    case 'nobody':
      return await cancel(order, part.why, tables)
  }
}

/** For a waiting order. Returns what changes in it. */
export async function cancel(order: StoreOrderRow, why: Setback, tables: TableSession) {
  await putBackOnSale(order.lines, tables)
  if (order.order_id !== null) {
    const lines = unitsBy(order.lines, ({ quantity }) => quantity)
    const said =
      why === 'seller'
        ? { by: why, reason: '' }
        : ({ by: 'marketplace', reason: reasons[why] } as const)
    await noteCancellation(await orderAt(order.order_id, tables), { ...said, lines }, tables)
    return { ...unassigned, state: 'cancelled', setback: why } as const
  }
  const units = order.lines.map((line) => ({ ...line, itemId: itemId(line.category, line.serial) }))
  await cancelUnits(order.purchase_id, { lines: units }, tables)
  // Other marketplaces refund their own buyers, and the orders of the portals are on account.
  const isPaid = parsePurchaseId(order.purchase_id) !== undefined
  return { ...unassigned, state: isPaid ? 'refunding' : 'cancelled', setback: why } as const
}

/** Sets online units aside for waiting lines. With −1 the lines wait again. */
export async function setAside(store_id: number, lines: Lines, sign: 1 | -1, tables: TableSession) {
  const keys = lines.map(({ serial }) => ({ store_id, serial }))
  await tables.prefetch(shelves, keys)
  for (const { serial, quantity } of lines) {
    const units = sign * quantity
    await updateShelf(
      { store_id, serial },
      ({ online, promised }) => ({ online: online - units, promised: promised + units }),
      tables,
    )
    await addToItem(serial, { waiting: -units }, tables)
  }
}

/** Ends the claim of waiting lines. They count as returned, although they have never left. */
export async function putBackOnSale(lines: Lines, tables: TableSession): Promise<void> {
  for (const { sale: sale_serial, serial, quantity } of lines) {
    const sale = await saleAt(sale_serial, tables)
    tables.put(sales, { ...sale, returned: sale.returned + quantity })
    await addToItem(serial, { waiting: -quantity, forSale: quantity }, tables)
  }
}

/** Updates an order in the list of its store. Without lines, it leaves the list. */
export async function listAtStore(
  { id, store_id, lines }: Pick<StoreOrderRow, 'id' | 'store_id' | 'lines'>,
  tables: TableSession,
): Promise<void> {
  if (store_id === null) return
  const entry = lines.length === 0 ? [] : [{ id, lines: lines.length }]
  await updateStore(
    store_id,
    ({ orders }) => ({ orders: [...orders.filter((other) => other.id !== id), ...entry] }),
    tables,
  )
}

/** Takes an order away from its store. It then waits, and is due at once. Returns its new row. */
export async function withdraw(
  order: StoreOrderRow,
  { why, asksAgain }: { readonly why: Setback; readonly asksAgain: boolean },
  tables: TableSession,
): Promise<StoreOrderRow> {
  const { store_id } = order
  assert(store_id !== null, 'the order is at a store')
  await setAside(store_id, order.lines, -1, tables)
  await listAtStore({ ...order, lines: [] }, tables)
  const passed_by = asksAgain ? order.passed_by : [...order.passed_by, store_id]
  const waiting = {
    ...order,
    ...unassigned,
    due_at_ms: order.placed_at_ms,
    passed_by,
    setback: isRestored(order) ? order.setback : why,
  }
  tables.put(storeOrders, waiting)
  return waiting
}

/** Lets the lines of an open order wait, wherever it is. The caller must store its next state. */
export async function takeBack(order: StoreOrderRow, tables: TableSession): Promise<void> {
  if (order.store_id !== null) await withdraw(order, { why: 'seller', asksAgain: true }, tables)
  for (const { serial, quantity } of order.state === 'warehouse' ? order.lines : []) {
    await addToItem(serial, { waiting: quantity }, tables)
  }
}

/** Its store has handed it over. */
export async function deliver(
  order: StoreOrderRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const { store_id } = order
  assert(store_id !== null, 'the order is at a store')
  for (const { serial, quantity } of order.lines) {
    const key = { store_id, serial }
    await updateShelf(key, ({ promised }) => ({ promised: promised - quantity }), tables)
  }
  await listAtStore({ ...order, lines: [] }, tables)
  await putDelivered(order, tables, groupTimeMs)
}

/** For a part whose units have left. It becomes a shipment of its order. */
export async function putDelivered(
  part: StoreOrderRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  tables.put(storeOrders, { ...part, state: 'delivered', due_at_ms: null })
  if (part.order_id === null) return
  const { store_id: id } = part
  const store = id === null ? null : { id, name: (await storeAt(id, tables)).name }
  const lines = unitsBy(part.lines, ({ quantity }) => quantity)
  const shipment = { lines, carrier: '', trackingNumber: '', store, atMs: groupTimeMs }
  const before = await orderAt(part.order_id, tables)
  const order = await putOrder(withShipment(before, shipment), tables)
  await mailChanges(before, order, tables)
  await notePickupChanged(order, tables)
}

/** Every other command waits while orders are routed. So one command routes only so many lines. */
const LINES_AT_ONCE = 100

/**
 * Routes the first of these orders, which wait or whose offer has ended. The others stay due, and
 * follow when group time moves. `heavy`: it has stopped because of the size of their rows.
 */
export async function routeSome(
  orders: readonly StoreOrderRow[],
  tables: TableSession,
  groupTimeMs: number,
): Promise<'more' | 'heavy' | 'done'> {
  const step = await Step.begin(tables)
  let lines = 0
  for (const order of orders) {
    await route(await endOffer(order, step, groupTimeMs), step, groupTimeMs)
    lines += order.lines.length
    if (step.isFull) return 'heavy'
    if (lines >= LINES_AT_ONCE) return 'more'
  }
  return 'done'
}

async function endOffer(order: StoreOrderRow, tables: TableSession, groupTimeMs: number) {
  if (order.store_id === null) return order
  // A store that is offline may never have seen the offer.
  const asksAgain = !isOnline(await storeAt(order.store_id, tables), groupTimeMs)
  return await withdraw(order, { why: 'unanswered', asksAgain }, tables)
}

export const ordersSql = {
  due: `SELECT * FROM state.store_orders WHERE due_at_ms <= $1
        ORDER BY due_at_ms, id LIMIT ${LINES_AT_ONCE}`,
  waiting: `SELECT * FROM state.store_orders WHERE seller_id = $1 AND state = 'waiting'
            AND due_at_ms IS NOT NULL ORDER BY id LIMIT ${LINES_AT_ONCE}`,
  ofPurchase: `SELECT * FROM state.store_orders WHERE purchase_id = $1 AND ${IS_OPEN}
               ORDER BY id DESC`,
} as const

export async function selectOrders(sql: string, value: number | string, tables: TableSession) {
  return (await tables.select(sql, [value])).rows as StoreOrderRow[]
}

/** Passes on the offers that were not answered in time, and looks at waiting orders again. */
export async function routeDueOrders(
  tables: TableSession,
  groupTimeMs: number,
): Promise<'more' | 'heavy' | 'done'> {
  if ((await lastNumber('store', tables)) === 0) return 'done'
  const due = await selectOrders(ordersSql.due, groupTimeMs, tables)
  return await routeSome(due, tables, groupTimeMs)
}

const postponeSql = [
  'UPDATE state.stores SET heard_at_ms = heard_at_ms + $1',
  `UPDATE state.store_orders SET due_at_ms = due_at_ms + $1, placed_at_ms = placed_at_ms + $1
   WHERE ${IS_OPEN}`,
]

/** Lets everything that waits for a group time end `byMs` later. */
export async function postpone(tables: TableSession, byMs: number): Promise<void> {
  for (const sql of postponeSql) await tables.execute(sql, [byMs], [stores, storeOrders])
}
