/** Puts items up for sale, one at a time or in a batch. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { withDetails } from '../../common/item-details.ts'
import { haveSameValues } from '../../common/listings.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import type { CreateItem, CreateItems, NewItem } from '../calls.ts'
import { type ItemRow, items, skus } from './tables.ts'
import { findBySku } from './rows.ts'
import {
  itemsOfListing,
  joinListing,
  nameProblem,
  placeAmong,
  serialsOfListings,
  sharedBy,
  withShared,
} from './listings.ts'
import { type CreatedItems, type ItemView, itemView, type Refused, refusedAt } from './outcomes.ts'
import { countForSeller, findSeller } from '../sellers/counts.ts'

type Seller = Pick<CreateItem, 'sellerId' | 'itemsMax' | 'nameMax'>

/** ID_TAKEN, and the refusals of addItem(). */
export async function createItem(
  command: CreateItem,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ItemView>> {
  const known = await findSame(command, command.sellerId, tables)
  if (known !== undefined) {
    const what = known.sku === command.sku ? 'this SKU' : 'this handle and these options'
    const message = `Item ${itemId(known.category, known.serial)} has ${what} already`
    return refuse('ID_TAKEN', { message })
  }
  const added = await addItem(command, command, tables, groupTimeMs)
  return added.ok ? succeed(itemView(added.value)) : added
}

/**
 * Puts up the items that the seller does not have yet. One that does not fit into its listing is
 * left out. QUANTITY_LIMIT when the seller would have too many, or these listings have.
 */
export async function createItems(
  command: CreateItems,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<CreatedItems>> {
  const handles = command.items.map(({ handle }) => handle)
  const listed = await serialsOfListings(command.sellerId, handles, tables)
  if (!listed.ok) return listed
  const ids: string[] = []
  const existing: number[] = []
  const refused: Refused[] = []
  for (const [place, given] of command.items.entries()) {
    const known = await findSame(given, command.sellerId, tables)
    if (known !== undefined) existing.push(place)
    const found = known ? succeed(known) : await addItem(given, command, tables, groupTimeMs)
    if (!found.ok && found.code === 'QUANTITY_LIMIT') return found
    if (!found.ok) refused.push(refusedAt(place, found))
    ids.push(found.ok ? itemId(found.value.category, found.value.serial) : '')
  }
  return succeed({ ids, existing, ...(refused.length > 0 && { refused }) })
}

/** The item with this SKU, or else the one with this handle and these options. */
async function findSame(
  { sku, handle, options = [] }: NewItem,
  seller_id: number,
  tables: TableSession,
): Promise<ItemRow | undefined> {
  const bySku = sku ? await findBySku({ seller_id, sku }, tables) : undefined
  if (bySku !== undefined || !handle) return bySku
  const listed = await itemsOfListing({ seller_id, handle }, tables)
  return listed.find(({ listing }) => haveSameValues(listing?.options ?? [], options))
}

/**
 * An item that joins a listing takes what the listing shares. A refusal has changed nothing:
 * QUANTITY_LIMIT when the seller has too many items, INVALID_ARGUMENT when it does not fit.
 */
export async function addItem(
  given: NewItem,
  { sellerId, itemsMax = 0, nameMax }: Seller,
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
  const alone = newRow({ ...given, category }, { serial, sellerId, groupTimeMs })
  const joined = await joinListing(alone, { handle, options: options.value }, tables)
  const item = handle ? { ...withShared(joined, shared ?? sharedBy(alone)), ...neverEdited } : alone
  tables.put(items, item)
  if (sku) tables.put(skus, { seller_id: sellerId, sku, item_id: itemId(category, serial) })
  return succeed(item)
}

const neverEdited = { renamed: null, older_offer: null } as const

export function newRow(
  { name, category, keywords, condition, price, quantity, details, sku, countId }: NewItem,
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
    count_id: details ? (countId ?? String(quantity)) : null,
    up: 0,
    down: 0,
    version: 1,
    created_at_ms: groupTimeMs,
    product: null,
    is_removed: false,
    stores: null,
    origin: null,
  }
}
