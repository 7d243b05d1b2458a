/** Pictures are stored under their hash: once, however many items have them. */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { SetPicture } from '../commands/command.ts'
import { type ItemRow, pictures, pictureUses } from '../tables.ts'
import { countForSeller, findSeller } from './sellers.ts'

/** The item with this picture. QUANTITY_LIMIT when the seller has no room for it. */
export async function withPicture(
  item: ItemRow,
  { picture, picturesMaxBytes }: SetPicture,
  tables: TableSession,
): Promise<Outcome<ItemRow>> {
  if (item.picture === picture.hash) return succeed(item)
  const bare = await withoutPicture(item, tables)
  const { hash, type } = picture
  const bytes = Buffer.from(picture.base64, 'base64')
  const seller = await findSeller(item.seller_id, tables)
  if (picturesMaxBytes > 0 && seller.picture_bytes + bytes.length > picturesMaxBytes) {
    const message = `The pictures of a seller can have at most ${picturesMaxBytes / 2 ** 20} MiB`
    return refuse('QUANTITY_LIMIT', { message })
  }
  const uses = await tables.get(pictureUses, { hash })
  if (uses === undefined) tables.put(pictures, { hash, type, bytes })
  tables.put(pictureUses, { hash, size_bytes: bytes.length, items: (uses?.items ?? 0) + 1 })
  await countForSeller(item.seller_id, { picture_bytes: bytes.length }, tables)
  return succeed({ ...bare, picture: hash })
}

/** Deletes the picture if no other item has it. */
export async function withoutPicture(item: ItemRow, tables: TableSession): Promise<ItemRow> {
  const { picture: hash } = item
  if (hash === null) return item
  const uses = await tables.get(pictureUses, { hash })
  assert(uses !== undefined, 'the picture of an item is counted')
  if (uses.items > 1) tables.put(pictureUses, { ...uses, items: uses.items - 1 })
  else {
    tables.remove(pictureUses, { hash })
    tables.remove(pictures, { hash })
  }
  await countForSeller(item.seller_id, { picture_bytes: -uses.size_bytes }, tables)
  return { ...item, picture: null }
}
