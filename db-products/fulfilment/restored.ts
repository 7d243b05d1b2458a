/**
 * Orders that were open in a backup. Stores may have delivered them since, under offers that this
 * group has forgotten. So nothing happens to them by itself: they wait for the reports that tills
 * send again, or for their seller.
 */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { addToItem, warehouseOf } from '../items/stock.ts'
import { itemAt } from '../items/tables.ts'
import { type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import { listAtStore, setAside, split, takeBack, unassigned } from '../stores/orders.ts'
import { shelvesOf, storeAt, updateShelf } from '../stores/shelves.ts'
import {
  beforeRestore,
  IS_OPEN,
  isOpen,
  type ShelfKey,
  shelves,
  type StoreOrderLine,
  type StoreOrderRow,
  storeOrders,
  type StoreRow,
  stores,
} from '../stores/tables.ts'
import { putOrder } from './changes.ts'
import { putDelivered } from './parts.ts'

export const restoredOrdersSql =
  "SELECT * FROM state.seller_orders WHERE state = 'open' ORDER BY id"

/** For the rows of a backup. From now on, only its seller can cancel an order that is open. */
export async function restoreOrders(tables: TableSession): Promise<void> {
  const open = (await tables.select(restoredOrdersSql)).rows as SellerOrderRow[]
  const isBehind = (await isGroupAt('0.3.0', tables)) || undefined
  for (const order of open) {
    const { sharing } = order
    // The owner of a copy knows what has become of it.
    if (sharing?.side === 'buying')
      await putOrder({ ...order, sharing: { ...sharing, mustAsk: true, isBehind } }, tables)
    else tables.put(sellerOrders, { ...order, is_restored: order.origin === null })
  }
}

export const restoredSql = {
  stores: 'SELECT * FROM state.stores ORDER BY id',
  orders: `SELECT * FROM state.store_orders WHERE ${IS_OPEN} ORDER BY id`,
  holds: "SELECT max(changed_at_ms) AS latest FROM state.reservations WHERE state = 'held'",
} as const

/** Call it when the counters have left out their gap. */
export async function restoreStores(gap: number, tables: TableSession): Promise<void> {
  const [held] = (await tables.select(restoredSql.holds)).rows
  const open = (await tables.select(restoredSql.orders)).rows as StoreOrderRow[]
  const all = (await tables.select(restoredSql.stores)).rows as StoreRow[]
  tables.put(counters, { name: beforeRestore.holds, value: Number(held?.latest ?? 1) })
  tables.put(counters, { name: beforeRestore.offers, value: await lastNumber('offer', tables) })
  // A count names the position that its till knew, which must be below all later changes.
  for (const store of all) tables.put(stores, { ...store, position: store.position + gap })
  for (const order of open) {
    // One that waits is looked at once, because only one store may have its units (routing.ts).
    const due_at_ms = order.state === 'waiting' ? order.placed_at_ms : null
    tables.put(storeOrders, { ...order, setback: 'restored', due_at_ms })
  }
}

/** An offer, and the store that reports on it. */
type Offer = { readonly store_id: number; readonly offer: number }

/** The order of an offer that was made before the latest restore, wherever that order is now. */
export async function orderFromBefore(
  named: { readonly id: number; readonly offer: number } | null,
  store_id: number,
  tables: TableSession,
): Promise<StoreOrderRow | undefined> {
  if (named === null || named.offer > (await lastNumber(beforeRestore.offers, tables))) return
  const order = await tables.get(storeOrders, { id: named.id })
  return order?.seller_id === (await storeAt(store_id, tables)).seller_id ? order : undefined
}

/** Moves an order to the store that has accepted it, as far as the store has its units. */
export async function acceptAgain(
  order: StoreOrderRow,
  { store_id, offer }: Offer,
  tables: TableSession,
): Promise<void> {
  const isTooLate =
    order.passed_by.includes(store_id) || (order.state === 'accepted' && order.offer > offer)
  if (!isOpen(order) || order.state === 'warehouse' || isTooLate) return
  const accepted = { ...order, state: 'accepted', store_id, offer, due_at_ms: null } as const
  if (order.store_id === store_id) return tables.put(storeOrders, accepted)
  const stock = new Map<number, number>()
  for (const { serial } of order.lines) {
    stock.set(serial, (await tables.get(shelves, { store_id, serial }))?.online ?? 0)
  }
  const lines = await takePart(order, stock, tables)
  if (lines.length === 0) return
  await setAside(store_id, lines, 1, tables)
  await listAtStore({ ...accepted, lines }, tables)
  tables.put(storeOrders, { ...accepted, lines })
}

/**
 * Ends an open order whose units have reached the buyer: `handed`, by serial. Returns the lines
 * that it counts for. A `store_id` of null: the seller says so, and the store is not known.
 */
export async function deliverAgain(
  order: StoreOrderRow,
  { handed, ...from }: Pick<StoreOrderRow, 'store_id' | 'offer'> & { readonly handed: Units },
  tables: TableSession,
  groupTimeMs: number,
): Promise<readonly StoreOrderLine[]> {
  const lines = await takePart(order, handed, tables)
  if (lines.length === 0) return lines
  for (const line of lines) await takeUnits(line, from.store_id, tables)
  await putDelivered({ ...order, ...from, lines }, tables, groupTimeMs)
  return lines
}

type Units = ReadonlyMap<number, number>

/**
 * Returns the lines of an order that these units are enough for. They wait now. The lost
 * marketplace may have split the order, so the rest becomes an order of its own. No till can
 * report on that under the forgotten id, so it waits for its seller.
 */
async function takePart(order: StoreOrderRow, units: Units, tables: TableSession) {
  const [part, rest] = split(order.lines, units)
  if (part.length > 0) await takeBack(order, tables)
  if (part.length > 0 && rest.length > 0) {
    const id = await nextNumber('store_order', tables)
    tables.put(storeOrders, { ...order, ...unassigned, id, lines: rest, setback: 'restored' })
  }
  return part
}

/**
 * The units of a waiting line have left. What the store lacks in the books, the seller has brought
 * to it since the backup: most likely from the warehouse, or else from another store.
 */
async function takeUnits(
  { serial, quantity }: StoreOrderLine,
  store_id: number | null,
  tables: TableSession,
): Promise<void> {
  const item = await itemAt(serial, tables)
  const all = await shelvesOf(item, tables)
  const own = all.find((shelf) => shelf.store_id === store_id)
  const fromOwn = Math.min(quantity, own?.online ?? 0)
  if (own) await updateShelf(own, ({ online }) => ({ online: online - fromOwn }), tables)
  let left = Math.max(0, quantity - fromOwn - warehouseOf(item))
  for (const shelf of all.filter((one) => one !== own)) {
    const units = Math.min(left, shelf.online)
    if (units > 0) await correct(shelf, { taken: units, found: 0 }, tables)
    left -= units
  }
  const finder = own ?? all[0]
  if (finder && left > 0) await correct(finder, { taken: 0, found: left }, tables)
  await addToItem(serial, { waiting: -quantity, forSale: left }, tables)
}

/** This is a guess, so the store is asked to count the item. */
async function correct(
  key: ShelfKey,
  { taken, found }: { readonly taken: number; readonly found: number },
  tables: TableSession,
): Promise<void> {
  const count_round = (await storeAt(key.store_id, tables)).count_round - 1
  await updateShelf(
    key,
    ({ online, corrected }) => ({
      online: online - taken,
      corrected: corrected + found,
      count_round,
    }),
    tables,
  )
}
