/** Finds items, and removes them. new-items.ts puts them up, and edits.ts changes them. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId, parseItemId } from '../../common/ids.ts'
import { unitsOn } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { RemoveItems } from '../calls.ts'
import type { ItemReference } from '../fields.ts'
import { clearShelves, shelvesOf } from '../stores/units.ts'
import { type ItemRow, items, skus } from './tables.ts'
import { leaveListing } from './listings.ts'
import { releasePictures } from '../pictures/uses.ts'

/** Undefined also when the item has another category in its id. */
export async function findItem(
  { category, serial }: ItemReference,
  tables: Pick<TableSession, 'get'>,
): Promise<ItemRow | undefined> {
  const item = await tables.get(items, { serial })
  return item?.category === category ? item : undefined
}

export function itemNotFound({ category, serial }: ItemReference): Outcome<never> {
  const id = itemId(category, serial)
  return refuse('ITEM_NOT_FOUND', { message: `There is no item ${id}`, details: { itemId: id } })
}

/** The SKU of an item that was removed is free again. */
export async function findBySku(
  key: { readonly seller_id: number; readonly sku: string },
  tables: Pick<TableSession, 'get'>,
): Promise<ItemRow | undefined> {
  const reference = parseItemId((await tables.get(skus, key))?.item_id ?? '')
  const item = reference && (await findItem(reference, tables))
  return item?.is_removed ? undefined : item
}

/** Sellers cannot tell another seller's item, or a removed one, from one that does not exist. */
export function belongsTo(item: ItemRow | undefined, sellerId: number): item is ItemRow {
  return item?.seller_id === sellerId && !item.is_removed
}

/** Leaves out items that the seller does not have, or has removed before. STILL_IN_STORES. */
export async function removeItems(
  command: RemoveItems,
  tables: TableSession,
): Promise<Outcome<{ removed: number }>> {
  let removed = 0
  for (const reference of command.items) {
    const item = await findItem(reference, tables)
    if (!belongsTo(item, command.sellerId)) continue
    if ((await shelvesOf(item, tables)).some((shelf) => unitsOn(shelf) > 0)) {
      const id = itemId(item.category, item.serial)
      const message = `Units of item ${id} lie in stores. Take them back first`
      return refuse('STILL_IN_STORES', { message })
    }
    await clearShelves(item, tables)
    await removeItem(item, tables)
    removed += 1
  }
  return succeed({ removed })
}

/** Units that are held stay so: an open purchase or order can still get them. */
export async function removeItem(item: ItemRow, tables: TableSession): Promise<void> {
  const othersLeft = await leaveListing(item, tables)
  if (othersLeft === 0) await releasePictures(item.seller_id, item.pictures, tables)
  const bare = { ...item, pictures: [], sku: null, listing: null }
  tables.put(items, { ...bare, quantity: 0, is_removed: true, version: item.version + 1 })
}
