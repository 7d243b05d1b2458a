/**
 * Listings: the items of a seller that have the same handle. They share a name, a category,
 * keywords, pictures and some details. Each of their rows has all of that.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { type Details, detailsIn } from '../../common/item-details.ts'
import {
  haveSameValues,
  itemLimits,
  type Option,
  optionsText,
  VARIANTS_MAX,
  variantName,
} from '../../common/listings.ts'
import { groupOfNumber, slotStart } from '../../common/product-groups.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { nextOlderOffer, type Words } from './older-offer.ts'
import { itemAt, type ItemRow, items, type ListingRow, listings } from './tables.ts'
import { refuseField } from './outcomes.ts'

export type Shared = {
  /** Without options. */
  readonly name: string
  readonly category: number
  readonly keywords: readonly string[]
  readonly pictures: readonly string[]
  readonly details: Details
}

export function sharedBy(item: ItemRow): Shared {
  return {
    name: item.listing?.name ?? item.name,
    category: item.current_category,
    keywords: item.keywords,
    pictures: item.pictures,
    details: detailsIn(item.details, ({ isShared }) => isShared === true),
  }
}

/** `condition`: if that changes in the same edit. */
export function withShared(item: ItemRow, shared: Shared, condition = item.condition): ItemRow {
  const { category, keywords, pictures } = shared
  const name = variantName(shared.name, item.listing?.options ?? [])
  return {
    ...withWords(item, { name, keywords, condition }),
    current_category: category,
    pictures,
    details: { ...detailsIn(item.details, ({ isShared }) => !isShared), ...shared.details },
    listing: item.listing && { ...item.listing, name: shared.name },
  }
}

/** With another name or condition it may be another thing. So carts must notice these two. */
export function withWords(item: ItemRow, { name, keywords, condition }: Words): ItemRow {
  const isRenamed = name !== item.name || condition !== item.condition
  if (!isRenamed && JSON.stringify(keywords) === JSON.stringify(item.keywords)) return item
  const words = { name, keywords, condition }
  return {
    ...item,
    ...words,
    details: item.details ?? {},
    renamed: isRenamed ? { count: (item.renamed?.count ?? 0) + 1, from: item.name } : item.renamed,
    older_offer: item.origin === null ? nextOlderOffer(item, words) : null,
  }
}

type ListingKey = Pick<ListingRow, 'seller_id' | 'handle'>

/** None for an empty handle. */
export async function itemsOfListing(key: ListingKey, tables: TableSession): Promise<ItemRow[]> {
  const listing = key.handle === '' ? undefined : await tables.get(listings, key)
  const keys = listing?.serials.map((serial) => ({ serial })) ?? []
  if (keys.length > 1) await tables.prefetch(items, keys)
  const found: ItemRow[] = []
  for (const { serial } of keys) found.push(await itemAt(serial, tables))
  return found
}

/** Bounds the work and the memory of one command. Each row may have a long description. */
export const LISTED_MAX = 1_000

/** The items of these listings, without reading them. QUANTITY_LIMIT if they are too many. */
export async function serialsOfListings(
  seller_id: number,
  handles: readonly (string | undefined)[],
  tables: TableSession,
): Promise<Outcome<number[]>> {
  const serials: number[] = []
  for (const handle of new Set(handles)) {
    if (handle)
      serials.push(...((await tables.get(listings, { seller_id, handle }))?.serials ?? []))
  }
  if (serials.length <= LISTED_MAX) return succeed(serials)
  const message = `The listings of this batch have more than ${LISTED_MAX} items. Send fewer at once`
  return refuse('QUANTITY_LIMIT', { message })
}

type Place = { readonly handle: string; readonly options: readonly Option[] }

/**
 * The options of an item beside the other items of its listing, in their order. INVALID_ARGUMENT.
 * An item that is in the listing already may have other options, so that the seller can rename an
 * option item by item.
 */
export function placeAmong(
  others: readonly ItemRow[],
  { handle, options, isJoining }: Place & { readonly isJoining: boolean },
): Outcome<readonly Option[]> {
  if (handle === '' && options.length > 0) return refuseField('options', 'need a handle')
  if (others.length >= VARIANTS_MAX) {
    return refuseField('handle', `has ${VARIANTS_MAX} variants already, which is the limit`)
  }
  const taken = others.map(({ listing }) => listing?.options ?? [])
  const ordered = taken.map((model) => inOrderOf(model, options)).find(Boolean)
  const names = taken.find(({ length }) => length > 0)?.map(({ name }) => name) ?? []
  if (isJoining && names.length > 0 && ordered === undefined) {
    return refuseField('options', `must be those of the listing: ${names.join(', ')}`)
  }
  const own = ordered ?? options
  if (
    taken.some((other) => haveSameValues(other, own) || optionsText(other) === optionsText(own))
  ) {
    return refuseField('options', 'are those of another item of the listing')
  }
  return succeed(own)
}

/** Undefined if the two have different names. */
function inOrderOf(model: readonly Option[], options: readonly Option[]): Option[] | undefined {
  const ordered = model.flatMap(({ name }) => options.filter((option) => option.name === name))
  return ordered.length === model.length && ordered.length === options.length ? ordered : undefined
}

/** INVALID_ARGUMENT if the name is too long with these options. */
export function nameProblem(
  name: string,
  options: readonly Option[],
  nameMax: number = itemLimits.itemNameMax,
): Outcome<never> | undefined {
  if (options.length === 0 || [...variantName(name, options)].length <= nameMax) return undefined
  const message = `must be at most ${nameMax} characters together with "${optionsText(options)}"`
  return refuseField('name', message)
}

/** The item under this handle, or under none. It has left any other. Call withShared() next. */
export async function joinListing(
  item: ItemRow,
  { handle, options }: Place,
  tables: TableSession,
): Promise<ItemRow> {
  if (handle === '') return { ...item, listing: null }
  const key = { seller_id: item.seller_id, handle }
  const known = await tables.get(listings, key)
  const id =
    known?.id ?? slotStart(groupOfNumber(item.serial)) + (await nextNumber('listing', tables))
  const serials = known?.serials ?? []
  if (!serials.includes(item.serial)) {
    tables.put(listings, { ...key, id, serials: [...serials, item.serial] })
  }
  return { ...item, listing: { id, handle, name: item.name, options } }
}

/** Returns how many items the listing has left. */
export async function leaveListing(item: ItemRow, tables: TableSession): Promise<number> {
  if (item.listing === null) return 0
  const key = { seller_id: item.seller_id, handle: item.listing.handle }
  const listing = await tables.get(listings, key)
  assert(listing !== undefined, 'the listing of an item exists')
  const serials = listing.serials.filter((serial) => serial !== item.serial)
  if (serials.length === 0) tables.remove(listings, key)
  else tables.put(listings, { ...listing, serials })
  return serials.length
}
