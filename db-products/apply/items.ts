/** Items: created, edited and removed by their sellers. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId, parseItemId } from '../../common/ids.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import { unitsOn } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import type {
  ChangePrice,
  ChangeUnits,
  CreateItem,
  CreateItems,
  RemoveItems,
  RemovePicture,
  SetPicture,
} from '../commands/command.ts'
import type { ItemReference } from '../commands/fields.ts'
import {
  clearShelves,
  shelvesOf,
  tellTills,
  warehouseOf,
  withMoreForSale,
} from '../stores/units.ts'
import { type ItemRow, items, type Product, skus } from '../tables.ts'
import { type CreatedItems, type ItemView, itemView } from './outcomes.ts'
import { withoutPicture, withPicture } from './pictures.ts'
import { countForSeller, findSeller } from './sellers.ts'

/** QUANTITY_LIMIT when the seller has too many items. */
export async function createItem(
  command: CreateItem,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ItemView>> {
  const added = await addItem(command, null, tables, groupTimeMs)
  return added.ok ? succeed(itemView(added.value)) : added
}

export async function addItem(
  offer: Omit<CreateItem, 'type'>,
  product: Product | null,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ItemRow>> {
  const serial = await countNewItems(1, offer, tables)
  if (!serial.ok) return serial
  const { sellerId } = offer
  const item = { ...newRow(offer, { serial: serial.value, sellerId, groupTimeMs }), product }
  tables.put(items, item)
  return succeed(item)
}

/**
 * Puts up the items whose SKU the seller has not used yet, and those without one. QUANTITY_LIMIT when
 * the seller would have too many.
 */
export async function createItems(
  command: CreateItems,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<CreatedItems>> {
  const { sellerId } = command
  const first = (await lastNumber('item_serial', tables)) + 1
  const ids: string[] = []
  const existing: number[] = []
  for (const given of command.items) {
    const key = { seller_id: sellerId, sku: given.sku }
    const known = given.sku === '' ? undefined : await findBySku(key, tables)
    if (known !== undefined) {
      existing.push(ids.push(itemId(known.category, known.serial)) - 1)
      continue
    }
    const serial = first + ids.length - existing.length
    const id = itemId(given.category, serial)
    tables.put(items, newRow(given, { serial, sellerId, groupTimeMs }))
    if (given.sku !== '') tables.put(skus, { ...key, item_id: id })
    ids.push(id)
  }
  const counted = await countNewItems(ids.length - existing.length, command, tables)
  return counted.ok ? succeed({ ids, existing }) : counted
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

/** Counts new items, for their seller and for the group. Returns the serial of the last one. */
async function countNewItems(
  count: number,
  { sellerId, itemsMax = 0 }: Pick<CreateItem, 'sellerId' | 'itemsMax'>,
  tables: TableSession,
): Promise<Outcome<number>> {
  const has = (await findSeller(sellerId, tables)).items
  if (itemsMax > 0 && count > 0 && has + count > itemsMax) {
    return refuse('QUANTITY_LIMIT', { message: `A seller can have at most ${itemsMax} items` })
  }
  await countForSeller(sellerId, { items: count }, tables)
  return succeed(await nextNumber('item_serial', tables, count))
}

export function newRow(
  { name, category, keywords, condition, price, quantity }: Omit<CreateItem, 'type' | 'sellerId'>,
  { serial, sellerId, groupTimeMs }: { serial: number; sellerId: number; groupTimeMs: number },
): ItemRow {
  return {
    serial,
    category,
    seller_id: sellerId,
    name,
    keywords,
    condition,
    price,
    quantity,
    held: 0,
    up: 0,
    down: 0,
    version: 1,
    created_at_ms: groupTimeMs,
    product: null,
    picture: null,
    is_removed: false,
    stores: null,
    origin: null,
  }
}

/** ITEM_NOT_FOUND, VERSION_MISMATCH. */
export async function changePrice(
  command: ChangePrice,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  return editItem(command, tables, async (item) => {
    await tellTills(item, tables)
    return succeed({ ...item, price: command.price })
  })
}

/** ITEM_NOT_FOUND, VERSION_MISMATCH, TOO_FEW_UNITS, QUANTITY_LIMIT. */
export async function changeUnits(
  command: ChangeUnits,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  return editItem(command, tables, (item) => withUnits(item, item.quantity + command.change))
}

/** ITEM_NOT_FOUND, VERSION_MISMATCH, QUANTITY_LIMIT. */
export async function setPicture(
  command: SetPicture,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  return editItem(command, tables, (item) => withPicture(item, command, tables))
}

/** ITEM_NOT_FOUND, VERSION_MISMATCH. */
export async function removePicture(
  command: RemovePicture,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  return editItem(command, tables, async (item) => succeed(await withoutPicture(item, tables)))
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
  const bare = await withoutPicture(item, tables)
  tables.put(items, { ...bare, quantity: 0, is_removed: true, version: item.version + 1 })
}

/** Sellers cannot tell another seller's item, or a removed one, from one that does not exist. */
export function belongsTo(item: ItemRow | undefined, sellerId: number): item is ItemRow {
  return item?.seller_id === sellerId && !item.is_removed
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
  return succeed(withMoreForSale(item, more))
}

/** Every edit increments the version, even one that changes nothing. */
async function editItem(
  command: ChangePrice | ChangeUnits | SetPicture | RemovePicture,
  tables: TableSession,
  change: (item: ItemRow) => Outcome<ItemRow> | Promise<Outcome<ItemRow>>,
): Promise<Outcome<ItemView>> {
  const item = await findItem(command.item, tables)
  if (!belongsTo(item, command.sellerId)) return itemNotFound(command.item)
  if (command.ifVersion !== 0 && command.ifVersion !== item.version) {
    return refuse('VERSION_MISMATCH', { details: { version: item.version } })
  }
  const changed = await change(item)
  if (!changed.ok) return changed
  const edited = { ...changed.value, version: item.version + 1 }
  tables.put(items, edited)
  return succeed(itemView(edited))
}

/** Undefined also when the item has another category. */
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
