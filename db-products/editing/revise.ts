/**
 * Applies an edit of any fields to an item, and to the other items of its listing. It checks
 * everything before it writes anything, so a batch can go on after an edit that is refused.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { detailsIn, withDetails } from '../../common/item-details.ts'
import { type Option, optionsText } from '../../common/listings.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import * as field from '../fields.ts'
import { markAfter } from '../items/hidden.ts'
import {
  itemsOfListing,
  joinListing,
  leaveListing,
  nameProblem,
  placeAmong,
  type Shared,
  sharedBy,
  withShared,
} from '../items/listings.ts'
import { refuseField } from '../items/outcomes.ts'
import { findBySku } from '../items/rows.ts'
import { type ItemRow, items, skus } from '../items/tables.ts'
import { exchangePictures, type LastUses, releasePictures, type User } from '../pictures/uses.ts'
import { setupRefusal } from '../sellers/setup.ts'
import { notifyTills } from '../stores/shelves.ts'
import { afterCount, warehouseCount, withoutDoubts } from './counts.ts'

/** A message that is not set is null, and a list that may be unset lies inside a message. */
const listOf = <Values>(values: z.ZodType<Values>) =>
  unlessEmpty(z.object({ values }).transform((list) => list.values))

/** What is undefined stays as it is. An empty text removes a detail, the SKU or the handle. */
export const itemEdit = (currency: string) =>
  z
    .object({
      itemId: field.itemReference,
      name: field.itemName.optional(),
      category: field.category.optional(),
      keywords: listOf(field.keywords),
      condition: field.conditionIfSet.optional(),
      price: unlessEmpty(field.price(currency)),
      details: field.details.optional(),
      sku: field.sku.optional(),
      handle: field.handle.optional(),
      options: listOf(field.options),
      pictures: listOf(field.pictureHashes),
      /** Since version 19. */
      isDraft: z.boolean().optional(),
      /** Since version 19. The price that the seller has seen. */
      ifPrice: unlessEmpty(field.price(currency)),
      count: unlessEmpty(warehouseCount),
    })
    .transform(field.withItem)

export type Edit = z.output<ReturnType<typeof itemEdit>>

/** Who edits, and their limits. */
export const editingSeller = z.object({
  sellerId: field.accountId,
  nameMax: field.nameMax,
  picturesMaxBytes: field.picturesMaxBytes,
  /** Since version 12, tills hear of a new SKU or barcode. */
  tellsCodes: z.boolean().default(true).optional(),
})

/** Where an item will be after the edit, and with whom. */
type Destination = {
  readonly handle: string
  readonly options: readonly Option[]
  readonly isMoving: boolean
  readonly others: readonly ItemRow[]
}

/**
 * Returns the new row, which the caller stores. ID_TAKEN, INVALID_ARGUMENT, QUANTITY_LIMIT,
 * TOO_FEW_UNITS, ACCOUNT_RESTRICTED.
 */
export async function revise(
  item: ItemRow,
  edit: Edit,
  editor: z.output<typeof editingSeller> & User,
  tables: TableSession,
): Promise<Outcome<{ item: ItemRow; othersChanged: number }>> {
  // An item that has the new price already passes, so a repeat under another key succeeds.
  if (edit.ifPrice !== undefined && item.price !== edit.ifPrice && item.price !== edit.price) {
    return refuseField('ifPrice', 'is no longer the price of the item')
  }
  const counted = await afterCount(item, edit.count, tables)
  if (!counted.ok) return counted
  const found = await destinationOf(item, edit, tables)
  if (!found.ok) return found
  const destination = found.value
  const shared = sharedAfter(item, edit, destination)
  const isPublished = edit.isDraft === false && item.hidden?.isDraft
  const refusal =
    (isPublished ? await setupRefusal(item.seller_id, tables) : undefined) ??
    (await skuProblem(item, edit.sku, tables)) ??
    namesProblem(item, shared.name, destination, editor.nameMax) ??
    // The last check, because it is the first to write.
    (await exchangePictures(
      { released: await picturesGivenUp(item, destination, tables), taken: shared.pictures },
      editor,
      tables,
    ))
  if (refusal !== undefined) return refusal

  const { isDraft } = edit
  if (destination.isMoving) await leaveListing(item, tables)
  const own = {
    ...(await joinListing(counted.value, destination, tables)),
    price: edit.price ?? item.price,
    sku: moveSku(item, edit.sku, tables),
    details: withDetails(item.details, edit.details),
    ...(isPublished && withoutDoubts(counted.value)),
    hidden: isDraft === undefined ? item.hidden : await markAfter({ isDraft }, item, tables),
  }
  const revised = withShared(own, shared, edit.condition)
  const hasNewCode = revised.sku !== item.sku || revised.details?.barcode !== item.details?.barcode
  const hasChanged = revised.name !== item.name || revised.price !== item.price
  if (hasChanged || (hasNewCode && editor.tellsCodes)) await notifyTills(item, tables)
  return succeed({ item: revised, othersChanged: await share(shared, destination.others, tables) })
}

/** Whether the other items of a listing may change, or must be checked. If not, none is read. */
export function concernsListing(edit: Edit): boolean {
  const { name, category, keywords, pictures, handle, options } = edit
  const sharedDetails = Object.values(detailsIn(edit.details, ({ isShared }) => isShared === true))
  const given = [name, category, keywords, pictures, handle, options, ...sharedDetails]
  return given.some((value) => value !== undefined)
}

async function destinationOf(
  { serial, seller_id, listing }: ItemRow,
  edit: Edit,
  tables: TableSession,
): Promise<Outcome<Destination>> {
  const handle = edit.handle ?? listing?.handle ?? ''
  const isMoving = handle !== (listing?.handle ?? '')
  const listed = concernsListing(edit) ? await itemsOfListing({ seller_id, handle }, tables) : []
  const others = listed.filter((other) => other.serial !== serial)
  const wanted = edit.options ?? (handle === '' ? [] : (listing?.options ?? []))
  const options = placeAmong(others, { handle, options: wanted, isJoining: isMoving })
  return options.ok ? succeed({ handle, options: options.value, isMoving, others }) : options
}

/** An item that joins others takes what they share. One that leaves them keeps its whole name. */
function sharedAfter(item: ItemRow, edit: Edit, { handle, options, others }: Destination): Shared {
  const before = sharedBy(others[0] ?? item)
  const sharedDetails = detailsIn(edit.details, ({ isShared }) => isShared === true)
  const name = edit.name ?? (handle === '' ? item.name : before.name)
  const isListingName = name === (others[0] ?? item).listing?.name
  return {
    name: isListingName ? name : withoutOptions(name, options),
    category: edit.category ?? before.category,
    keywords: edit.keywords ?? before.keywords,
    pictures: edit.pictures ?? before.pictures,
    details: withDetails(before.details, sharedDetails),
  }
}

/** A client may send back the name that it has read, which ends with the options. */
function withoutOptions(name: string, options: readonly Option[]): string {
  const ending = `, ${optionsText(options)}`
  const hasEnding = options.length > 0 && name.length > ending.length && name.endsWith(ending)
  return hasEnding ? name.slice(0, -ending.length) : name
}

/** Names that stay as they are may be longer than the limit, which may have been lowered. */
function namesProblem(
  { listing }: ItemRow,
  name: string,
  { options, others }: Destination,
  nameMax: number | undefined,
): Outcome<never> | undefined {
  const isSame = name === listing?.name && optionsText(options) === optionsText(listing.options)
  const renamed = others.flatMap((other) =>
    other.listing?.name === name ? [] : (other.listing ?? []),
  )
  return [...(isSame ? [] : [{ options }]), ...renamed]
    .map((variant) => nameProblem(name, variant.options, nameMax))
    .find((problem) => problem !== undefined)
}

async function skuProblem(
  { seller_id, serial }: ItemRow,
  sku: string | undefined,
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  const other = sku ? await findBySku({ seller_id, sku }, tables) : undefined
  if (other === undefined || other.serial === serial) return undefined
  const message = `Item ${itemId(other.category, other.serial)} has this SKU already`
  return refuse('ID_TAKEN', { message })
}

/** Returns the item's SKU from now on. */
function moveSku(item: ItemRow, sku: string | undefined, tables: TableSession): string | null {
  if (sku === undefined || sku === item.sku) return item.sku
  const { seller_id } = item
  if (item.sku !== null) tables.remove(skus, { seller_id, sku: item.sku })
  if (sku !== '') tables.put(skus, { seller_id, sku, item_id: itemId(item.category, item.serial) })
  return sku || null
}

/** Those that its destination has had so far, and those of a listing that ends when it leaves. */
async function picturesGivenUp(
  { seller_id, listing, pictures }: ItemRow,
  { isMoving, others }: Destination,
  tables: TableSession,
): Promise<readonly string[]> {
  if (!isMoving) return pictures
  const left = await itemsOfListing({ seller_id, handle: listing?.handle ?? '' }, tables)
  return [...(left.length > 1 ? [] : pictures), ...(others[0]?.pictures ?? [])]
}

/** Returns how many items it has changed. */
async function share(
  shared: Shared,
  others: readonly ItemRow[],
  tables: TableSession,
): Promise<number> {
  const [first] = others
  if (first === undefined || JSON.stringify(sharedBy(first)) === JSON.stringify(shared)) return 0
  for (const other of others) {
    const changed = withShared(other, shared)
    if (changed.name !== other.name) await notifyTills(other, tables)
    tables.put(items, { ...changed, version: other.version + 1 })
  }
  return others.length
}

/** Units that are held stay so: an open purchase or order can still get them. */
export async function removeItem(
  item: ItemRow,
  tables: TableSession,
  lastUses?: LastUses,
): Promise<void> {
  const othersLeft = await leaveListing(item, tables)
  if (othersLeft === 0)
    await releasePictures({ sellerId: item.seller_id, lastUses }, item.pictures, tables)
  const bare = {
    ...item,
    pictures: [],
    sku: null,
    listing: null,
    put_up: item.put_up - item.quantity,
  }
  tables.put(items, { ...bare, quantity: 0, is_removed: true, version: item.version + 1 })
}
