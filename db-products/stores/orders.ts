/**
 * The way of an online order through the stores. Each row is a *part* of its seller's order
 * (orders/). A store holds the units while it is offered a part or has accepted it. It then hands
 * them over, or the part moves on (fulfilment/parts.ts).
 *
 *     waiting ─▶ offered ─▶ accepted ─▶ delivered       from a store, it can go back to waiting
 *        ├─▶ warehouse ─▶ delivered                     the seller delivers it
 *        └─▶ cancelled                                  nobody can, or somebody has cancelled it
 *
 * A row that is part of no order is `refunding` before it is cancelled, until its refund has ended.
 */
import { assert } from '../../common/assert.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber } from '../../replication/state-machine/counters.ts'
import { addToItem } from '../items/stock.ts'
import { saleAt } from '../sales/restock.ts'
import { sales } from '../sales/tables.ts'
import { updateShelf, updateStore } from './shelves.ts'
import {
  beforeRestore,
  HELD_AT_LOST_TIME,
  IS_OPEN,
  isRestored,
  type ItemLine,
  type Setback,
  shelves,
  type StoreOrderLine,
  type StoreOrderRow,
  storeOrders,
  stores,
} from './tables.ts'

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

/** Every other command waits while orders are routed. So one command routes only so many lines. */
export const LINES_AT_ONCE = 100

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

const postponeSql = [
  'UPDATE state.stores SET heard_at_ms = heard_at_ms + $1',
  `UPDATE state.store_orders SET due_at_ms = due_at_ms + $1, placed_at_ms = placed_at_ms + $1
   WHERE ${IS_OPEN}`,
]

/** Lets everything that waits for a group time end `byMs` later. */
export async function postpone(tables: TableSession, byMs: number): Promise<void> {
  for (const sql of postponeSql) await tables.execute(sql, [byMs], [stores, storeOrders])
}

/** How many units somebody has, by serial. */
export type Stock = Map<number, number>

export const coveredBy = (
  stock: ReadonlyMap<number, number>,
  { serial, quantity }: ItemLine,
): number => Math.min(quantity, stock.get(serial) ?? 0)

/** The units of these lines, by serial. */
export function unitsOf(lines: readonly Pick<ItemLine, 'serial' | 'quantity'>[]): Stock {
  return new Map(lines.map(({ serial, quantity }) => [serial, quantity]))
}

/** What the stock is enough for, and the rest. */
export function split<Line extends ItemLine>(
  lines: readonly Line[],
  stock: ReadonlyMap<number, number>,
): [readonly Line[], readonly Line[]] {
  const resized = (quantityOf: (line: Line) => number): Line[] =>
    lines
      .filter((line) => quantityOf(line) > 0)
      .map((line) =>
        quantityOf(line) === line.quantity ? line : { ...line, quantity: quantityOf(line) },
      )
  const there = (line: Line): number => coveredBy(stock, line)
  return [resized(there), resized((line) => line.quantity - there(line))]
}
