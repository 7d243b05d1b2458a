/** The commands with which sellers put items up for sale, one at a time or in a batch. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId, parseItemId } from '../../common/ids.ts'
import { haveSameValues } from '../../common/listings.ts'
import { rowBytes } from '../../platform/postgres/tables/row-bytes.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import type { RowKeys } from '../../replication/state-machine/prefetch.ts'
import { command, type Context } from '../declare.ts'
import * as field from '../fields.ts'
import { itemsOfListing, serialsOfListings } from '../items/listings.ts'
import { itemReply } from '../items/messages.ts'
import { addItem, creator, type NewItem, newItem } from '../items/new-item.ts'
import {
  type CreatedItems,
  type ItemView,
  itemView,
  type Refused,
  refusedAt,
} from '../items/outcomes.ts'
import { findBySku } from '../items/rows.ts'
import { type ItemRow, items, listings, skus } from '../items/tables.ts'
import { estimateChanges, type ItemChange } from '../items/weights.ts'
import { setupRefusal, setupRule } from '../sellers/setup.ts'
import { sellers, standings } from '../sellers/tables.ts'

const single = ({ currency }: Context) => creator.extend(newItem(currency).shape)

const batch = ({ currency }: Context) =>
  creator.extend({ items: z.array(newItem(currency).extend({ sku: field.sku })).min(1) })

type Single = z.output<ReturnType<typeof single>>
type Batch = z.output<ReturnType<typeof batch>>

/** A variant may get the texts of an earlier one in the same batch. */
function changesToWeigh(given: readonly NewItem[]): ItemChange[] {
  const largest = new Map<string | undefined, number>()
  return given.map((item) => {
    const bytes = Math.max(rowBytes(item), largest.get(item.handle) ?? 0)
    if (item.handle) largest.set(item.handle, bytes)
    return { handle: item.handle, bytes }
  })
}

const createItem = command('createItem', {
  callers: ['sellers', 'buyers'],
  route: 'seller',
  refusals: ['ID_TAKEN', 'QUANTITY_LIMIT', 'ACCOUNT_RESTRICTED'],
  shape: single,
  // A new variant gets the description of its listing, and makes the listing's edits heavier.
  costlyFor: ({ handle, sellerId }) => (handle ? sellerId : undefined),
  weigh: (item, source) => estimateChanges(changesToWeigh([item]), source, item.sellerId),
  prefetch: prefetchCounts,
  apply: createOne,
  reply: itemReply,
})

const createItems = command('createItems', {
  callers: ['sellers', 'buyers'],
  route: 'seller',
  refusals: ['QUANTITY_LIMIT'],
  shape: batch,
  // Each variant gets the description of its listing.
  costlyFor: ({ items, sellerId }) => (items.some(({ handle }) => handle) ? sellerId : undefined),
  weigh: ({ items, sellerId }, source) => estimateChanges(changesToWeigh(items), source, sellerId),
  prefetch(command, keys) {
    const { sellerId: seller_id, items: given } = command
    const handles = new Set(given.flatMap(({ handle }) => handle ?? []))
    prefetchCounts(command, keys)
    keys.add(skus, ...given.map(({ sku }) => ({ seller_id, sku })))
    keys.add(listings, ...[...handles].map((handle) => ({ seller_id, handle })))
  },
  prefetchFound: prefetchExisting,
  apply: createMany,
  reply: ({ ids, existing, refused = [] }, replayed) => ({ ids, existing, refused, replayed }),
})

export const creationCalls = { createItem, createItems }

async function createOne(
  command: Single,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ItemView>> {
  const known = await findSame(command, command.sellerId, tables)
  if (known !== undefined) {
    const what = known.sku === command.sku ? 'this SKU' : 'this handle and these options'
    const message = `Item ${itemId(known.category, known.serial)} has ${what} already`
    return refuse('ID_TAKEN', { message })
  }
  const refusal = command.isDraft ? undefined : await setupRefusal(command.sellerId, tables)
  if (refusal !== undefined) return refusal
  const added = await addItem(command, command, tables, groupTimeMs)
  return added.ok ? succeed(itemView(added.value)) : added
}

/**
 * Puts up the items that the seller does not have yet. One that does not fit into its listing is
 * left out. QUANTITY_LIMIT when the seller would have too many, or these listings have.
 */
async function createMany(
  command: Batch,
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

function prefetchCounts({ sellerId }: Single | Batch, keys: RowKeys): void {
  keys.add(counters, { name: 'item_serial' })
  keys.add(sellers, { seller_id: sellerId })
  keys.add(standings, { seller_id: sellerId })
  keys.add(setupRule, { one: true })
}

/** The items that have these SKUs already, and those of these listings. */
async function prefetchExisting(
  command: Batch,
  keys: RowKeys,
  tables: TableSession,
): Promise<void> {
  for (const { sku } of command.items) {
    const known = await tables.get(skus, { seller_id: command.sellerId, sku })
    const reference = parseItemId(known?.item_id ?? '')
    if (reference !== undefined) keys.add(items, { serial: reference.serial })
  }
  const handles = command.items.map(({ handle }) => handle)
  const listed = await serialsOfListings(command.sellerId, handles, tables)
  if (listed.ok) keys.add(items, ...listed.value.map((serial) => ({ serial })))
}
