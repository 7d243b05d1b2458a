/**
 * The copies of a partner's items. An edit at the partner changes the copy, and carts notice a new
 * name as they do with our own items.
 */
import { HOUSE_SELLER, itemId as idOf, parseItemId } from '../../common/ids.ts'
import { detailsIn, withDetails } from '../../common/item-details.ts'
import { variantName, VARIANTS_MAX } from '../../common/listings.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { joinListing, leaveListing, withWords } from '../items/listings.ts'
import { newRow } from '../items/new-item.ts'
import { itemAt, type ItemRow, items, listings } from '../items/tables.ts'
import { type CatalogueRow, type OfferRow, offers } from '../trades/tables.ts'
import type { OfferChange, OfferedItem } from './fields.ts'

/** A copy takes room in the memory of every replica. With long texts, it counts as several. */
const CHARACTERS_PER_COPY = 50
/** Details take less: only their words are in memory. */
const DETAIL_CHARACTERS_PER_COPY = 1_000

/** The catalogue is the command's own copy of the row. Its counts are kept up to date. */
export type Taking = {
  readonly catalogue: CatalogueRow
  readonly copiesMax: number
  readonly editsCopies: boolean
  readonly tables: TableSession
  readonly groupTimeMs: number
}

export const copyKeyOf = ({ copy_id }: OfferRow) => ({ serial: parseItemId(copy_id)?.serial ?? 0 })

export async function takeChange(change: OfferChange, taking: Taking): Promise<void> {
  const { catalogue, copiesMax, editsCopies, tables } = taking
  const offered = await asGroupKnows(offeredIn(change), tables)
  const row = await tables.get(offers, { partner: catalogue.partner, item_id: change.itemId })
  const copy = row && (await tables.get(items, copyKeyOf(row)))
  if (offered && row && copy && (editsCopies || wordsOf(offered) === wordsOf(copy))) {
    const growthWith = (one: OfferedItem): number =>
      editsCopies ? sizeOf({ ...one, name: nameOf(one) }) - sizeOf(copy) : 0
    // At the limit, a copy must not grow. It goes without details and new keywords, or is withdrawn.
    const taken = [offered, { ...offered, keywords: [...copy.keywords], details: {} }].find(
      (one) => catalogue.copies < copiesMax || growthWith(one) <= 0,
    )
    if (taken === undefined) return await withdraw(row, catalogue, tables)
    catalogue.copies += growthWith(taken)
    const edited = await withOffer(copy, taken, taking)
    tables.put(items, { ...edited, version: copy.version + 1 })
    return countChange(row, catalogue.load, catalogue, tables)
  }
  if (row !== undefined) await withdraw(row, catalogue, tables)
  if (offered === undefined || catalogue.copies >= copiesMax) return
  await add({ itemId: change.itemId, hidden: copy?.hidden ?? null }, offered, taking)
}

/** It keeps its votes, which are those of our own buyers. */
export async function withdraw(
  row: OfferRow,
  catalogue: CatalogueRow,
  tables: TableSession,
): Promise<void> {
  if (row.load === null) return
  const copy = await itemAt(copyKeyOf(row).serial, tables)
  await leaveListing(copy, tables)
  tables.put(items, { ...copy, listing: null, quantity: 0, put_up: 0, version: copy.version + 1 })
  countChange(row, null, catalogue, tables)
}

function offeredIn({ itemId, item, offer }: OfferChange): OfferedItem | undefined {
  if (item !== undefined || offer === undefined) return item
  const { picture, ...terms } = offer
  const category = parseItemId(itemId)?.category ?? 0
  return { ...terms, category, details: {}, pictures: picture === undefined ? [] : [picture] }
}

/** In a log entry from before 0.6.0, a copy gets only the details that 0.5.0 knew. */
async function asGroupKnows(
  offered: OfferedItem | undefined,
  tables: TableSession,
): Promise<OfferedItem | undefined> {
  if (offered === undefined || (await isGroupAt('0.6.0', tables))) return offered
  const { description, barcode, taxRate } = offered.details ?? {}
  return { ...offered, details: detailsIn({ description, barcode, taxRate }) }
}

const nameOf = ({ name, listing }: OfferedItem): string => variantName(name, listing?.options ?? [])

const wordsOf = ({ name, keywords, condition }: OfferedItem | ItemRow): string =>
  JSON.stringify([name, keywords, condition])

/** As how many copies it counts. */
function sizeOf({ name, keywords, details }: OfferedItem | ItemRow): number {
  const detailsLength = Object.values(detailsIn(details)).join('').length
  return (
    Math.ceil([name, ...keywords].join('').length / CHARACTERS_PER_COPY) +
    Math.floor(detailsLength / DETAIL_CHARACTERS_PER_COPY)
  )
}

/** `hidden`: of the copy that it replaces. Otherwise the partner could undo that by an edit. */
async function add(
  { itemId, hidden }: { readonly itemId: string; readonly hidden: ItemRow['hidden'] },
  offered: OfferedItem,
  taking: Taking,
): Promise<void> {
  const { catalogue, tables, groupTimeMs } = taking
  const { partner, load } = catalogue
  const serial = await nextNumber('item_serial', tables)
  const name = nameOf(offered)
  const bare = newRow(
    { ...offered, name, details: undefined },
    { serial, sellerId: HOUSE_SELLER, groupTimeMs },
  )
  const copy = { ...bare, origin: { partner, itemId }, hidden }
  tables.put(items, await withOffer(copy, offered, taking))
  const key = { partner, item_id: itemId }
  const former_id = (await tables.get(offers, key))?.copy_id ?? null
  tables.put(offers, { ...key, copy_id: idOf(bare.category, serial), former_id, load, revision: 1 })
  catalogue.copies += sizeOf({ ...offered, name })
  catalogue.for_sale += 1
}

async function withOffer(copy: ItemRow, offered: OfferedItem, taking: Taking): Promise<ItemRow> {
  const { price, quantity, pictures, keywords, condition } = offered
  const terms = { price, quantity, put_up: quantity, pictures }
  if (!taking.editsCopies) return { ...copy, ...terms }
  const name = nameOf(offered)
  const { listing } = await inListingOf(copy, offered, taking)
  return {
    ...withWords(copy, { name, keywords, condition }),
    ...terms,
    current_category: offered.category,
    details: withDetails(null, offered.details),
    listing: listing && { ...listing, name: offered.name },
  }
}

/**
 * A listing of ours for each of the partner's. Its items come one by one, and each brings what they
 * share. If a partner puts too many into one, the others stand alone.
 */
async function inListingOf(
  copy: ItemRow,
  { listing }: OfferedItem,
  { catalogue, tables }: Taking,
): Promise<ItemRow> {
  const handle = listing ? `${catalogue.partner}/${listing.id}` : ''
  if (handle !== (copy.listing?.handle ?? '')) {
    await leaveListing(copy, tables)
    const known = await tables.get(listings, { seller_id: HOUSE_SELLER, handle })
    if ((known?.serials.length ?? 0) >= VARIANTS_MAX) return { ...copy, listing: null }
  }
  return await joinListing(copy, { handle, options: listing?.options ?? [] }, tables)
}

/** `load`: null if it is no longer for sale. */
function countChange(
  row: OfferRow,
  load: number | null,
  catalogue: CatalogueRow,
  tables: TableSession,
): void {
  tables.put(offers, { ...row, load, revision: row.revision + 1 })
  catalogue.for_sale += Number(load !== null) - Number(row.load !== null)
}
