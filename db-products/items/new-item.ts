/** A new item: its fields and its row. Sellers, the portals and the consortium all add items. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { withDetails } from '../../common/item-details.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import * as field from '../fields.ts'
import { markAfter } from './hidden.ts'
import { countForSeller, findSeller } from '../sellers/counts.ts'
import {
  itemsOfListing,
  joinListing,
  nameProblem,
  placeAmong,
  sharedBy,
  withShared,
} from './listings.ts'
import { type ItemRow, items, skus } from './tables.ts'

export const newItem = (currency: string) =>
  z.object({
    name: field.itemName,
    category: field.category,
    keywords: field.keywords,
    condition: field.condition,
    price: field.price(currency),
    quantity: integer(0, QUANTITY_MAX),
    /** Undefined in commands of versions before 10, and so are the next three. */
    details: field.details.optional(),
    handle: unlessEmpty(field.handle),
    options: unlessEmpty(field.options),
    countId: unlessEmpty(field.countId),
    sku: unlessEmpty(field.sku),
    /** Since version 19. */
    isDraft: z.boolean().optional(),
    /** Since version 31. */
    imported: unlessEmpty(field.imported),
  })

export type NewItem = z.output<ReturnType<typeof newItem>>

/** Who adds items, and their limits. */
export const creator = z.object({
  sellerId: field.accountId,
  /** How many items the seller may have. 0, or undefined in older commands: any number. */
  itemsMax: integer(0, Number.MAX_SAFE_INTEGER).optional(),
  nameMax: field.nameMax,
})

/**
 * An item that joins a listing takes what the listing shares. A refusal has changed nothing:
 * QUANTITY_LIMIT when the seller has too many items, INVALID_ARGUMENT when it does not fit.
 */
export async function addItem(
  given: NewItem,
  { sellerId, itemsMax = 0, nameMax }: z.output<typeof creator>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ItemRow>> {
  if (itemsMax > 0 && (await findSeller(sellerId, tables)).items >= itemsMax) {
    return refuse('QUANTITY_LIMIT', { message: `A seller can have at most ${itemsMax} items` })
  }
  const { handle = '', sku } = given
  const others = await itemsOfListing({ seller_id: sellerId, handle }, tables)
  const options = placeAmong(others, { handle, options: given.options ?? [], isJoining: true })
  if (!options.ok) return options
  const shared = others[0] && sharedBy(others[0])
  const tooLong = nameProblem(shared?.name ?? given.name, options.value, nameMax)
  if (tooLong !== undefined) return tooLong

  await countForSeller(sellerId, { items: 1 }, tables)
  const serial = await nextNumber('item_serial', tables)
  const category = shared?.category ?? given.category
  const row = newRow({ ...given, category }, { serial, sellerId, groupTimeMs })
  const alone = {
    ...row,
    hidden: await markAfter({ isDraft: given.isDraft === true }, row, tables),
  }
  const joined = await joinListing(alone, { handle, options: options.value }, tables)
  const item = handle ? { ...withShared(joined, shared ?? sharedBy(alone)), ...neverEdited } : alone
  tables.put(items, item)
  if (sku) tables.put(skus, { seller_id: sellerId, sku, item_id: itemId(category, serial) })
  return succeed(item)
}

const neverEdited = { renamed: null, older_offer: null } as const

export function newRow(
  { name, category, keywords, condition, price, quantity, details, sku, ...counted }: NewItem,
  { serial, sellerId, groupTimeMs }: { serial: number; sellerId: number; groupTimeMs: number },
): ItemRow {
  return {
    serial,
    category,
    current_category: category,
    seller_id: sellerId,
    name,
    keywords,
    condition,
    details: details ? withDetails(null, details) : null,
    pictures: [],
    sku: sku || null,
    listing: null,
    ...neverEdited,
    price,
    quantity,
    held: 0,
    put_up: quantity,
    count_id: details ? (counted.countId ?? String(quantity)) : null,
    counted: null,
    imported: counted.imported ?? null,
    up: 0,
    down: 0,
    version: 1,
    created_at_ms: groupTimeMs,
    product: null,
    is_removed: false,
    stores: null,
    origin: null,
    hidden: null,
  }
}
