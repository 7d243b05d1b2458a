/** Sends the parts of orders (stores/orders.ts) where routing.ts says, and tells their orders. */
import { assert } from '../../common/assert.ts'
import { itemId, parsePurchaseId } from '../../common/ids.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { addToItem, deductOwed } from '../items/stock.ts'
import { items } from '../items/tables.ts'
import { unitsBy } from '../items/units.ts'
import { orderAt } from '../orders/access.ts'
import { mailChanges } from '../orders/mails.ts'
import { withShipment } from '../orders/units.ts'
import type { SaleRow } from '../sales/tables.ts'
import { Step } from '../step.ts'
import { reasons } from '../stores/messages.ts'
import {
  isFromBeforeRestore,
  LINES_AT_ONCE,
  listAtStore,
  ordersSql,
  putBackOnSale,
  selectOrders,
  setAside,
  unassigned,
  withdraw,
} from '../stores/orders.ts'
import { isOnline, storeAt, updateShelf, updateStore } from '../stores/shelves.ts'
import { isRestored, type Setback, type StoreOrderRow, storeOrders } from '../stores/tables.ts'
import { cancelUnits } from '../trades/trades.ts'
import { noteCancellation, notePartMoved, notePickupChanged, putOrder } from './changes.ts'
import { notePickupMoved } from './pickups.ts'
import { type Part, partsOf, withinLimit } from './routing.ts'
import { lowerOwed, writeOff } from './units.ts'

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
  for (const one of sold) {
    const { sale_serial: sale, purchase_id, seller_id, serial, category, name, quantity } = one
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
  await deductOwed(cancelled, tables)
  await notePartMoved(order, tables)
  const needsSeller = parts.some(({ to }) => to === 'warehouse')
  await notePickupMoved({ ...order, needsSeller }, tables, groupTimeMs)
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
export async function cancel(
  order: StoreOrderRow,
  why: Setback,
  tables: TableSession,
  isRestocked = true,
) {
  if (isRestocked) await putBackOnSale(order.lines, tables)
  else await lowerOwed(await writeOff(order, tables), tables)
  if (order.order_id !== null) {
    const lines = unitsBy(order.lines, ({ quantity }) => quantity)
    const said =
      why === 'seller'
        ? { by: why, reason: '' }
        : ({ by: 'marketplace', reason: reasons[why] } as const)
    await noteCancellation(
      await orderAt(order.order_id, tables),
      { ...said, lines, isRestocked },
      tables,
    )
    return { ...unassigned, state: 'cancelled', setback: why } as const
  }
  const units = order.lines.map((line) => ({ ...line, itemId: itemId(line.category, line.serial) }))
  await cancelUnits(order.purchase_id, { lines: units }, tables)
  // Other marketplaces refund their own buyers, and the orders of the portals are on account.
  const isPaid = parsePurchaseId(order.purchase_id) !== undefined
  return { ...unassigned, state: isPaid ? 'refunding' : 'cancelled', setback: why } as const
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

/** Passes on the offers that were not answered in time, and looks at waiting orders again. */
export async function routeDueOrders(
  tables: TableSession,
  groupTimeMs: number,
): Promise<'more' | 'heavy' | 'done'> {
  if ((await lastNumber('store', tables)) === 0) return 'done'
  const due = await selectOrders(ordersSql.due, groupTimeMs, tables)
  return await routeSome(due, tables, groupTimeMs)
}
