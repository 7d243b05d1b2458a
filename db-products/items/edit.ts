/** The commands with which sellers change their items. revise.ts applies an edit of many fields. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { PICTURES_MAX } from '../../common/listings.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type {
  AddPicture,
  ChangePrice,
  ChangeUnits,
  EditItem,
  EditItems,
  RemovePicture,
  SetPicture,
} from '../calls.ts'
import { tellTills, withUnits } from '../stores/units.ts'
import { type ItemRow, items } from './tables.ts'
import { belongsTo, findItem, itemNotFound } from './rows.ts'
import { itemsOfListing, LISTED_MAX, serialsOfListings } from './listings.ts'
import { type ItemView, itemView, type Refused, refusedAt } from './outcomes.ts'
import { exchangePictures, storePicture } from '../pictures/uses.ts'
import { concernsListing, revise } from './revise.ts'

/** ITEM_NOT_FOUND, VERSION_MISMATCH, and the refusals of revise(). */
export async function editItem(
  command: EditItem,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  const { edit } = command
  return edited({ ...command, item: edit.item }, tables, async (item) => {
    const revised = await revise(item, edit, command, tables)
    return revised.ok ? succeed(revised.value.item) : revised
  })
}

/** An edit that is refused is left out. QUANTITY_LIMIT when they change too many items together. */
export async function editItems(
  command: EditItems,
  tables: TableSession,
): Promise<Outcome<{ refused: Refused[] }>> {
  const listed = await serialsOfListings(command.sellerId, await handlesIn(command, tables), tables)
  if (!listed.ok) return listed
  const refused: Refused[] = []
  let rewritten = 0
  for (const [place, edit] of command.edits.entries()) {
    const result = await edited(
      { ...command, item: edit.item, ifVersion: 0 },
      tables,
      async (item) => {
        const revised = await revise(item, edit, command, tables)
        if (revised.ok) rewritten += 1 + revised.value.othersChanged
        return revised.ok ? succeed(revised.value.item) : revised
      },
    )
    if (!result.ok) refused.push(refusedAt(place, result))
    if (rewritten <= LISTED_MAX) continue
    const message = `These edits change more than ${LISTED_MAX} items. Send fewer at once`
    return refuse('QUANTITY_LIMIT', { message })
  }
  return succeed({ refused })
}

/** Of the listings whose items these edits have to read. */
async function handlesIn(
  { edits }: EditItems,
  tables: TableSession,
): Promise<(string | undefined)[]> {
  const handles: (string | undefined)[] = []
  for (const { item, handle } of edits.filter(concernsListing)) {
    handles.push(handle, (await findItem(item, tables))?.listing?.handle)
  }
  return handles
}

/** ITEM_NOT_FOUND, VERSION_MISMATCH. */
export async function changePrice(
  command: ChangePrice,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  return edited(command, tables, async (item) => {
    await tellTills(item, tables)
    return succeed({ ...item, price: command.price })
  })
}

/** ITEM_NOT_FOUND, VERSION_MISMATCH, TOO_FEW_UNITS, QUANTITY_LIMIT. */
export async function changeUnits(
  command: ChangeUnits,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  return edited(command, tables, (item) => withUnits(item, item.quantity + command.change))
}

/** Replaces the first picture. ITEM_NOT_FOUND, VERSION_MISMATCH, QUANTITY_LIMIT. */
export async function setPicture(
  command: SetPicture,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  return edited(command, tables, async (item) => {
    await storePicture(command.picture, tables)
    return withPictures(item, [command.picture.hash, ...item.pictures.slice(1)], command, tables)
  })
}

/** Adds it after the others, unless it is one of them. The refusals are those of setPicture(). */
export async function addPicture(
  command: AddPicture,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  return edited(command, tables, async (item) => {
    const { hash } = command.picture
    if (item.pictures.length >= PICTURES_MAX && !item.pictures.includes(hash)) {
      const message = `An item can have at most ${PICTURES_MAX} pictures`
      return refuse('QUANTITY_LIMIT', { message })
    }
    await storePicture(command.picture, tables)
    const detailed = { ...item, details: item.details ?? {} }
    return withPictures(detailed, [...item.pictures, hash], command, tables)
  })
}

/** Removes all of them. ITEM_NOT_FOUND, VERSION_MISMATCH. */
export async function removePicture(
  command: RemovePicture,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
  const seller = { sellerId: command.sellerId, picturesMaxBytes: 0 }
  return edited(command, tables, (item) => withPictures(item, [], seller, tables))
}

/** The other items of its listing get them, too. */
async function withPictures(
  item: ItemRow,
  hashes: readonly string[],
  seller: Pick<SetPicture, 'sellerId' | 'picturesMaxBytes'>,
  tables: TableSession,
): Promise<Outcome<ItemRow>> {
  const pictures = [...new Set(hashes)]
  const refusal = await exchangePictures(
    { released: item.pictures, taken: pictures },
    seller,
    tables,
  )
  if (refusal !== undefined) return refusal
  const key = { seller_id: item.seller_id, handle: item.listing?.handle ?? '' }
  for (const other of await itemsOfListing(key, tables)) {
    if (other.serial === item.serial) continue
    tables.put(items, { ...other, pictures, version: other.version + 1 })
  }
  return succeed({ ...item, pictures })
}

/** Every edit increments the version, even one that changes nothing. */
async function edited(
  command: Pick<RemovePicture, 'item' | 'sellerId' | 'ifVersion'>,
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
  return succeed(itemView(next))
}
