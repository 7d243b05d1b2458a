/**
 * How the counts of an item fit together. For an item that lies in stores:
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
import { itemAt, type ItemRow, items, type Units } from './tables.ts'
import { plus } from './units.ts'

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
export function withOwedDeducted(item: ItemRow, undelivered = 0): ItemRow {
  const { counted } = item
  if (!counted?.owed) return item
  const spare = spareOf(item)
  const paid = Math.max(0, Math.min(counted.owed, undelivered, spare))
  const owed = spare > paid ? Math.min(counted.owed - paid, item.held) : counted.owed - paid
  const deducted = { ...item, put_up: item.put_up - paid, counted: { ...counted, owed } }
  return withMoreForSale(deducted, -paid)
}

/** The same for the rows of these items. Call it only once their counts fit together again. */
export async function deductOwed(
  undelivered: readonly Units[],
  tables: TableSession,
): Promise<void> {
  for (const { serial, quantity } of plus(undelivered)) {
    const item = await itemAt(serial, tables)
    const after = withOwedDeducted(item, quantity)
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
