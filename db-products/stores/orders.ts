/**
 * The way of an online order through the stores. A store holds the units while it is offered the
 * order or has accepted it. It then hands them over, or the order moves on.
 *
 *     waiting ─▶ offered ─▶ accepted ─▶ delivered       offered and accepted can go back to waiting
 *        ├─▶ warehouse                                  the seller delivers it
 *        └─▶ refunding ─▶ cancelled                     nobody can
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, succeed } from '../../common/errors.ts'
import { parsePurchaseId } from '../../common/ids.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { salesOfPurchase } from '../apply/sales.ts'
import { items, type ReservationRow, sales } from '../tables.ts'
import type { CloseStoreOrder } from './commands.ts'
import { isOnline, type Part, partsOf, split, unitsIn } from './routing.ts'
import {
  type Setback,
  type StoreOrderLine,
  type StoreOrderRow,
  storeOrders,
  stores,
} from './tables.ts'
import { addToItem, storeAt, updateShelf, updateStore } from './units.ts'

/** Makes one order for each seller, of the sold lines whose items lie in stores. */
export async function placeOrders(
  { purchase_id, lines }: ReservationRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const bySeller = new Map<number, StoreOrderLine[]>()
  for (const { sellerId, serial, category, name, quantity } of lines) {
    if (!(await tables.get(items, { serial }))?.stores) continue
    bySeller.set(sellerId, [
      ...(bySeller.get(sellerId) ?? []),
      { serial, category, name, quantity },
    ])
    await addToItem(serial, { waiting: quantity }, tables)
  }
  for (const [seller_id, own] of bySeller) {
    const id = await nextNumber('store_order', tables)
    const order = { id, seller_id, purchase_id, lines: own, placed_at_ms: groupTimeMs }
    await route({ ...order, ...nowhere, passed_by: [], setback: null }, tables, groupTimeMs)
  }
}

const nowhere = { state: 'waiting', store_id: null, offer: 0, due_at_ms: null } as const

/** Stores a waiting order at its next place. If it is split, the first part keeps its id. */
export async function route(order: StoreOrderRow, tables: TableSession, groupTimeMs: number) {
  for (const [place, part] of (await partsOf(order, tables, groupTimeMs)).entries()) {
    const id = place === 0 ? order.id : await nextNumber('store_order', tables)
    const own = { ...order, ...nowhere, id, lines: part.lines }
    tables.put(storeOrders, { ...own, ...(await send(own, part, tables, groupTimeMs)) })
  }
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
      await updateStore(
        store_id,
        ({ orders }) => ({ orders: [...orders, order.id], last_offer: offer }),
        tables,
      )
      return { state: 'offered', store_id, offer, due_at_ms: groupTimeMs + 1_000 * answer_within_s }
    }
    case 'warehouse':
      for (const { serial, quantity } of order.lines) {
        await addToItem(serial, { waiting: -quantity }, tables)
      }
      return { state: 'warehouse' }
    case 'wait':
      return { due_at_ms: part.untilMs }
    case 'nobody': {
      await putBackOnSale(order, tables)
      // The order of a partner is on account.
      const isPaid = parsePurchaseId(order.purchase_id) !== undefined
      return { state: isPaid ? 'refunding' : 'cancelled', setback: part.why }
    }
  }
}

/** Sets online units aside for waiting lines. With −1 the lines wait again. */
async function setAside(
  store_id: number,
  lines: readonly StoreOrderLine[],
  sign: 1 | -1,
  tables: TableSession,
): Promise<void> {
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
async function putBackOnSale(
  { purchase_id, lines }: Pick<StoreOrderRow, 'purchase_id' | 'lines'>,
  tables: TableSession,
): Promise<void> {
  const sold = await salesOfPurchase(purchase_id, tables)
  for (const { serial, quantity } of lines) {
    const sale = sold.find((one) => one.serial === serial)
    assert(sale !== undefined, 'each line of an order was sold')
    tables.put(sales, { ...sale, returned: sale.returned + quantity })
    await addToItem(serial, { waiting: -quantity, forSale: quantity }, tables)
  }
}

async function removeFromStore({ id, store_id }: StoreOrderRow, tables: TableSession) {
  if (store_id === null) return
  const without = (ids: readonly number[]) => ids.filter((other) => other !== id)
  await updateStore(store_id, ({ orders }) => ({ orders: without(orders) }), tables)
}

/** Takes an order away from its store. The caller must route() what it returns. */
export async function withdraw(
  order: StoreOrderRow,
  { why, asksAgain }: { readonly why: Setback; readonly asksAgain: boolean },
  tables: TableSession,
): Promise<StoreOrderRow> {
  const { store_id, passed_by } = order
  assert(store_id !== null, 'the order is at a store')
  await setAside(store_id, order.lines, -1, tables)
  await removeFromStore(order, tables)
  const passed = asksAgain ? passed_by : [...passed_by, store_id]
  return { ...order, ...nowhere, passed_by: passed, setback: why }
}

export async function deliver(order: StoreOrderRow, tables: TableSession): Promise<void> {
  const { store_id } = order
  assert(store_id !== null, 'the order is at a store')
  for (const { serial, quantity } of order.lines) {
    const key = { store_id, serial }
    await updateShelf(key, ({ promised }) => ({ promised: promised - quantity }), tables)
  }
  await removeFromStore(order, tables)
  tables.put(storeOrders, { ...order, state: 'delivered', due_at_ms: null })
}

const ORDERS_AT_ONCE = 100
const IS_OPEN = "state IN ('waiting', 'offered', 'accepted')"

export const ordersSql = {
  due: `SELECT * FROM state.store_orders WHERE due_at_ms <= $1
        ORDER BY due_at_ms, id LIMIT ${ORDERS_AT_ONCE}`,
  waiting: `SELECT * FROM state.store_orders WHERE seller_id = $1 AND state = 'waiting'
            ORDER BY id LIMIT ${ORDERS_AT_ONCE}`,
  ofPurchase: `SELECT * FROM state.store_orders WHERE purchase_id = $1 AND ${IS_OPEN}
               ORDER BY id DESC`,
} as const

async function selectOrders(sql: string, value: number | string, tables: TableSession) {
  return (await tables.select(sql, [value])).rows as StoreOrderRow[]
}

/** Passes on the offers that were not answered in time, and looks at waiting orders again. */
export async function routeDueOrders(
  tables: TableSession,
  groupTimeMs: number,
): Promise<'more' | 'done'> {
  if ((await lastNumber('store_order', tables)) === 0) return 'done'
  const due = await selectOrders(ordersSql.due, groupTimeMs, tables)
  for (const order of due) {
    if (order.store_id === null) {
      await route(order, tables, groupTimeMs)
      continue
    }
    // A store that is offline may never have seen the offer.
    const asksAgain = !isOnline(await storeAt(order.store_id, tables), groupTimeMs)
    const passed = await withdraw(order, { why: 'unanswered', asksAgain }, tables)
    await route(passed, tables, groupTimeMs)
  }
  return due.length === ORDERS_AT_ONCE ? 'more' : 'done'
}

export async function routeWaitingOrders(
  sellerId: number,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  for (const order of await selectOrders(ordersSql.waiting, sellerId, tables)) {
    await route(order, tables, groupTimeMs)
  }
}

/**
 * Somebody has refunded units of a purchase. Those that are not delivered yet leave their orders,
 * and are for sale again. Returns how many these were.
 */
export async function cancelUndelivered(
  purchaseId: string,
  { serial, quantity }: Pick<StoreOrderLine, 'serial' | 'quantity'>,
  tables: TableSession,
): Promise<number> {
  let left = quantity
  for (const order of await selectOrders(ordersSql.ofPurchase, purchaseId, tables)) {
    const [refunded, kept] = split(order.lines, new Map([[serial, left]]))
    if (refunded.length === 0) continue
    left -= unitsIn(refunded)
    if (order.store_id !== null) await setAside(order.store_id, refunded, -1, tables)
    await putBackOnSale({ ...order, lines: refunded }, tables)
    if (kept.length === 0) await removeFromStore(order, tables)
    const cancelled = { ...order, ...nowhere, state: 'cancelled', setback: 'refunded' } as const
    tables.put(storeOrders, kept.length === 0 ? cancelled : { ...order, lines: kept })
  }
  return quantity - left
}

/** The customers group has the refund of this order now. A repeat changes nothing. */
export async function closeStoreOrder(
  { id }: CloseStoreOrder,
  tables: TableSession,
): Promise<Outcome<object>> {
  const order = await tables.get(storeOrders, { id })
  if (order?.state === 'refunding') tables.put(storeOrders, { ...order, state: 'cancelled' })
  return succeed({})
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
