/**
 * Keeps the counts of an item and of its shelves in step. For an item that lies in stores:
 *
 *     warehouse + online in all stores  =  for sale + held + waiting − short
 *
 * On the left are the units that exist for the marketplace, on the right the claims on them. The
 * warehouse is not stored: it is whatever makes both sides equal, and never less than zero.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { stepsSinceVersion } from '../../replication/state-machine/steps.ts'
import { type ItemRow, itemAt, items } from '../items/tables.ts'
import type { Units } from '../orders/tables.ts'
import { plus } from '../orders/units.ts'
import { type ShelfKey, type ShelfRow, shelves, type StoreRow, stores } from './tables.ts'

export function warehouseOf({ quantity, held, stores: spread }: ItemRow): number {
  const { online = 0, waiting = 0, short = 0 } = spread ?? {}
  return quantity + held + waiting - short - online
}

/**
 * The item with more units for sale, or fewer. If a till has sold more than was left, the item is
 * short. Units that come back make up for that before any is for sale again.
 */
export function withMoreForSale(item: ItemRow, units: number): ItemRow {
  const left = item.quantity - (item.stores?.short ?? 0) + units
  const spread = item.stores && { ...item.stores, short: Math.max(0, -left) }
  const quantity = left + (spread?.short ?? 0)
  // Units that come back to a removed item leave the marketplace with it.
  if (item.is_removed)
    return { ...item, quantity: 0, put_up: item.put_up - quantity, stores: spread }
  return { ...item, quantity, stores: spread }
}

/** The item with so many units for sale. TOO_FEW_UNITS, QUANTITY_LIMIT. */
export function withUnits(item: ItemRow, quantity: number): Outcome<ItemRow> {
  if (quantity < 0) {
    const message = `Only ${item.quantity} units can be taken away`
    return refuse('TOO_FEW_UNITS', { message, details: { available: item.quantity } })
  }
  const more = quantity - item.quantity
  const available = warehouseOf(item)
  if (available + more < 0) {
    const message = `Only ${available} units can be taken away. The others lie in stores`
    return refuse('TOO_FEW_UNITS', { message, details: { available } })
  }
  // Reserved units may come back, and the item must stay within the limit then, too.
  if (more > 0 && quantity + item.held > QUANTITY_MAX) {
    const message = `An item can have at most ${QUANTITY_MAX} units, including reserved ones`
    return refuse('QUANTITY_LIMIT', { message, details: { available: item.quantity } })
  }
  return succeed(withMoreForSale({ ...item, put_up: item.put_up + more }, more))
}

/** How many units the seller can take away: they are for sale, and lie in no store. */
export const spareOf = (item: ItemRow): number => Math.min(item.quantity, warehouseOf(item))

/**
 * Settles what an item owes, after so many `undelivered` units have come back from a purchase, an
 * order or a store. Those that it owes leave it.
 *
 * If units are spare even then, the seller has offered them, and so has seen to the orders. From
 * then on, the item owes at most what open purchases hold. Otherwise a failed purchase of the
 * offered units would make them disappear.
 */
export function withOwedSettled(item: ItemRow, undelivered = 0): ItemRow {
  const { counted } = item
  if (!counted?.owed) return item
  const spare = spareOf(item)
  const paid = Math.max(0, Math.min(counted.owed, undelivered, spare))
  const owed = spare > paid ? Math.min(counted.owed - paid, item.held) : counted.owed - paid
  const settled = { ...item, put_up: item.put_up - paid, counted: { ...counted, owed } }
  return withMoreForSale(settled, -paid)
}

/** The same for the rows of these items. Call it only once their counts fit together again. */
export async function settleOwed(
  undelivered: readonly Units[],
  tables: TableSession,
): Promise<void> {
  for (const { serial, quantity } of plus(undelivered)) {
    const item = await itemAt(serial, tables)
    const after = withOwedSettled(item, quantity)
    if (after !== item) tables.put(items, after)
  }
}

/** Adds to the counts of an item that lies in stores. */
export async function addToItem(
  serial: number,
  { forSale = 0, online = 0, waiting = 0 },
  tables: TableSession,
): Promise<void> {
  const item = await tables.get(items, { serial })
  assert(item?.stores != null, 'the item lies in stores')
  const spread = {
    ...item.stores,
    online: item.stores.online + online,
    waiting: item.stores.waiting + waiting,
  }
  tables.put(items, withMoreForSale({ ...item, stores: spread }, forSale))
}

export async function storeAt(id: number, tables: TableSession): Promise<StoreRow> {
  const store = await tables.get(stores, { id })
  assert(store !== undefined, 'stores are never deleted')
  return store
}

export async function shelfAt(key: ShelfKey, tables: TableSession): Promise<ShelfRow> {
  const shelf = await tables.get(shelves, { store_id: key.store_id, serial: key.serial })
  assert(shelf !== undefined, 'shelves are never deleted')
  return shelf
}

/** For an update that only advances the position. */
const unchanged = () => ({})

/** Changes a store so that its till hears of it. Returns the new row. */
export async function updateStore(
  id: number,
  change: (store: StoreRow) => Partial<StoreRow>,
  tables: TableSession,
): Promise<StoreRow> {
  const before = await storeAt(id, tables)
  const after = { ...before, ...change(before), position: before.position + 1 }
  tables.put(stores, after)
  return after
}

/** The same for a shelf. The item's sum of online units follows. */
export async function updateShelf(
  key: ShelfKey,
  change: (shelf: ShelfRow) => Partial<ShelfRow>,
  tables: TableSession,
): Promise<void> {
  const before = await shelfAt(key, tables)
  const { position } = await updateStore(key.store_id, unchanged, tables)
  const after = { ...before, ...change(before), position }
  assert(Math.min(after.own, after.online, after.promised) >= 0, 'only units that are there move')
  // Units that the till has sold cannot be given back.
  const recall = Math.min(after.recall, after.own)
  tables.put(shelves, { ...after, recall, recall_online: Math.min(after.recall_online, recall) })
  const online = after.online - before.online
  if (online !== 0) await addToItem(key.serial, { online }, tables)
}

export async function shelvesOf(item: ItemRow, tables: TableSession): Promise<ShelfRow[]> {
  const keys = item.stores?.ids.map((store_id) => ({ store_id, serial: item.serial })) ?? []
  await tables.prefetch(shelves, keys)
  const found: ShelfRow[] = []
  for (const key of keys) found.push(await shelfAt(key, tables))
  return found
}

/** A thousand items in a hundred stores are too many shelves for one command. */
export const NOTIFIED_AT_ONCE = 2_000
/** An item in so few stores never waits. */
const FEW_STORES = 5

/**
 * Rows of `counters`. `notified`: shelves since group time has last moved. `item`: one that waits.
 */
export const notifyCounters = { notified: 'shelves told', item: 'untold item ' } as const

/** For a change of the item that tills show, such as its price. It may wait for unsynced.ts. */
export async function notifyTills(item: ItemRow, tables: TableSession): Promise<void> {
  const count = item.stores?.ids.length ?? 0
  const mayWait = count > FEW_STORES && (await isGroupAt(stepsSinceVersion, tables))
  if (mayWait && (await nextNumber(notifyCounters.notified, tables, count)) > NOTIFIED_AT_ONCE) {
    tables.put(counters, { name: `${notifyCounters.item}${item.serial}`, value: item.serial })
  } else await touchShelves(item, tables)
}

export async function touchShelves(item: ItemRow, tables: TableSession): Promise<void> {
  for (const shelf of await shelvesOf(item, tables)) await updateShelf(shelf, unchanged, tables)
}

/** For an item that is removed. Its shelves stay, but no longer count towards the limit. */
export async function clearShelves(item: ItemRow, tables: TableSession): Promise<void> {
  await notifyTills(item, tables)
  for (const id of item.stores?.ids ?? []) {
    await updateStore(id, (store) => ({ shelves: store.shelves - 1 }), tables)
  }
}

/** Puts recalled units on sale. If the seller has reduced the recall, the till keeps the rest. */
export async function giveBack(key: ShelfKey, offered: number, tables: TableSession) {
  const { own, online, recall, recall_online } = await shelfAt(key, tables)
  const units = Math.min(offered, recall)
  const staying = Math.min(units, recall_online)
  const after = {
    own: own - units,
    online: online + staying,
    recall: recall - units,
    recall_online: recall_online - staying,
  }
  await updateShelf(key, () => after, tables)
  await addToItem(key.serial, { forSale: units }, tables)
  await settleOwed([{ serial: key.serial, quantity: units }], tables)
}
