/** Changes stores and their shelves, and keeps the counts of items (items/stock.ts) in step. */
import { assert } from '../../common/assert.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { addToItem, deductOwed } from '../items/stock.ts'
import type { ItemRow } from '../items/tables.ts'
import { type ShelfKey, type ShelfRow, shelves, type StoreRow, stores } from './tables.ts'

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
  const mayWait = count > FEW_STORES && (await isGroupAt('0.4.0', tables))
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
  await deductOwed([{ serial: key.serial, quantity: units }], tables)
}

/** A till says every ten seconds or so that it is there. */
const ONLINE_FOR_MS = 30_000

export function isOnline({ heard_at_ms }: StoreRow, groupTimeMs: number): boolean {
  return heard_at_ms !== null && groupTimeMs - heard_at_ms <= ONLINE_FOR_MS
}
