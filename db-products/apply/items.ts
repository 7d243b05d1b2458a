/** Items: created and edited by their sellers. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import type { ChangePrice, ChangeUnits, CreateItem } from '../commands/command.ts'
import type { ItemReference } from '../commands/fields.ts'
import { indexItem } from '../search/search-index.ts'
import { type ItemRow, items } from '../tables.ts'
import { type ItemView, itemView } from './outcomes.ts'
import { countForSeller, findSeller } from './sellers.ts'

/** QUANTITY_LIMIT when the seller has too many items. */
export async function createItem(
  command: CreateItem,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ItemView>> {
  const { sellerId, name, category, keywords, condition, price, quantity, itemsMax = 0 } = command
  if (itemsMax > 0 && (await findSeller(sellerId, tables)).items >= itemsMax) {
    return refuse('QUANTITY_LIMIT', { message: `A seller can have at most ${itemsMax} items` })
  }
  const item: ItemRow = {
    ...{ name, category, keywords, condition, price, quantity },
    serial: await nextNumber('item_serial', tables),
    seller_id: sellerId,
    held: 0,
    up: 0,
    down: 0,
    version: 1,
    created_at_ms: groupTimeMs,
  }
  tables.put(items, item)
  await countForSeller(sellerId, { items: 1 }, tables)
  indexItem(item, tables)
  return succeed(itemView(item))
}

/** ITEM_NOT_FOUND, VERSION_MISMATCH. */
export async function changePrice(
  command: ChangePrice,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  return editItem(command, tables, (item) => succeed({ ...item, price: command.price }))
}

/** ITEM_NOT_FOUND, VERSION_MISMATCH, TOO_FEW_UNITS, QUANTITY_LIMIT. */
export async function changeUnits(
  command: ChangeUnits,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  return editItem(command, tables, (item) => {
    const quantity = item.quantity + command.change
    if (quantity < 0) {
      const message = `Only ${item.quantity} units can be taken away`
      return refuse('TOO_FEW_UNITS', { message, details: { available: item.quantity } })
    }
    // Reserved units may come back, and the item must stay within the limit then, too.
    if (quantity + item.held > QUANTITY_MAX) {
      const message = `An item can have at most ${QUANTITY_MAX} units, including reserved ones`
      return refuse('QUANTITY_LIMIT', { message, details: { available: item.quantity } })
    }
    return succeed({ ...item, quantity })
  })
}

/** Every edit increments the version, even one that changes nothing. */
async function editItem(
  command: ChangePrice | ChangeUnits,
  tables: TableSession,
  change: (item: ItemRow) => Outcome<ItemRow>,
): Promise<Outcome<ItemView>> {
  const item = await findItem(command.item, tables)
  // Sellers cannot tell another seller's item from one that does not exist.
  if (item?.seller_id !== command.sellerId) return itemNotFound(command.item)
  if (command.ifVersion !== 0 && command.ifVersion !== item.version) {
    return refuse('VERSION_MISMATCH', { details: { version: item.version } })
  }
  const changed = change(item)
  if (!changed.ok) return changed
  const edited = { ...changed.value, version: item.version + 1 }
  tables.put(items, edited)
  return succeed(itemView(edited))
}

/** Undefined also when the item has another category. */
export async function findItem(
  { category, serial }: ItemReference,
  tables: TableSession,
): Promise<ItemRow | undefined> {
  const item = await tables.get(items, { serial })
  return item?.category === category ? item : undefined
}

export function itemNotFound({ category, serial }: ItemReference): Outcome<never> {
  const id = itemId(category, serial)
  return refuse('ITEM_NOT_FOUND', { message: `There is no item ${id}`, details: { itemId: id } })
}
