/** Finds the row of an item, and changes it for its seller. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId, parseItemId } from '../../common/ids.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { RowKeys } from '../../replication/state-machine/prefetch.ts'
import type { ItemReference } from '../fields.ts'
import { setupRule } from '../sellers/setup.ts'
import { asMarked, markingsIn } from './hidden.ts'
import { type ItemView, itemView } from './outcomes.ts'
import { type ItemRow, items, markings, skus } from './tables.ts'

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

export function prefetchItem({ item }: { readonly item: ItemReference }, keys: RowKeys): void {
  keys.add(items, { serial: item.serial })
  keys.add(markings, { one: true })
  keys.add(setupRule, { one: true })
}

/** `ifVersion`: the version that the seller has seen; 0: any. */
export type OwnItem = {
  readonly item: ItemReference
  readonly sellerId: number
  readonly ifVersion: number
}

/**
 * Stores what `change` makes of the item. Every edit increments the version, even one that changes
 * nothing. ITEM_NOT_FOUND, VERSION_MISMATCH.
 */
export async function edited(
  command: OwnItem,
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
  const next = { ...changed.value, version: item.version + 1 }
  tables.put(items, next)
  return succeed(itemView(asMarked(next, await markingsIn(tables))))
}
