/**
 * Pictures are stored under their hash: once, however many items have them. The items of a listing
 * count as one user of their pictures.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse } from '../../common/errors.ts'
import type { PictureType } from '../../common/pictures.ts'
import type { RowOf, TableSession } from '../../platform/postgres/tables/tables.ts'
import { refuseField } from '../items/outcomes.ts'
import { countForSeller, findSeller } from '../sellers/counts.ts'
import { refuseIfEnded, releaseObject, useObject } from './generations.ts'
import { noteUnused, noteUpload } from './history.ts'
import { pictureObjects, pictures, pictureUses } from './tables.ts'

/** A picture as a command has it: with its bytes, or as an object in the bucket. */
export type NewPicture = { readonly hash: string; readonly type: PictureType } & (
  | { readonly base64: string }
  | { readonly sizeBytes: number; readonly generation: string }
)

/** `picturesMaxBytes`: for all pictures of the seller. 0: no limit. */
export type Uploader = { readonly sellerId: number; readonly picturesMaxBytes: number }

/** Without a user yet. The same command must give it one, or be refused. */
export async function storePicture(
  picture: NewPicture,
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  const { hash, type } = picture
  const isNew = (await tables.get(pictureUses, { hash })) === undefined
  if ('base64' in picture) {
    if (!isNew) return undefined
    const bytes = Buffer.from(picture.base64, 'base64')
    tables.put(pictures, { hash, type, bytes })
    tables.put(pictureUses, { hash, size_bytes: bytes.length, items: 0 })
    return undefined
  }
  const refusal = await refuseIfEnded(picture.generation, tables)
  if (refusal !== undefined) return refusal
  if (isNew) tables.put(pictureUses, { hash, size_bytes: picture.sizeBytes, items: 0 })
  // The newer object wins, so uploading a lost picture repairs it. A row keeps its bytes, because
  // nobody has read this object back.
  const former = await tables.get(pictureObjects, { hash })
  if (!isNew && former === undefined) return undefined
  await useObject({ ...picture, type: former?.type ?? type }, tables)
  await noteUpload(picture, tables)
  return undefined
}

/** `picture`: one of those taken, which may not be stored yet. */
type Exchange = {
  readonly released: readonly string[]
  readonly taken: readonly string[]
  readonly picture?: NewPicture
}

function differenceOf({ released, taken }: Exchange): Record<'added' | 'dropped', string[]> {
  const added = taken.filter((hash) => !released.includes(hash))
  // Two listings that become one may have the same picture. One use of it remains.
  const dropped = released.filter(
    (hash, at) => !taken.includes(hash) || released.indexOf(hash) < at,
  )
  return { added, dropped }
}

/** QUANTITY_LIMIT when the seller has no room for the pictures, INVALID_ARGUMENT for an unknown one. */
export async function refuseExchange(
  exchange: Exchange,
  { sellerId, picturesMaxBytes }: Uploader,
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  const { added, dropped } = differenceOf(exchange)
  if (added.length === 0) return undefined
  const addedBytes = await sizeOf(added, tables, exchange.picture)
  if (addedBytes === undefined) return refuseField('pictures', 'must be pictures that an item has')
  const { picture_bytes } = await findSeller(sellerId, tables)
  const bytes = picture_bytes + addedBytes - ((await sizeOf(dropped, tables)) ?? 0)
  if (picturesMaxBytes === 0 || bytes <= picturesMaxBytes) return undefined
  const message = `The pictures of a seller can have at most ${picturesMaxBytes / 2 ** 20} MiB`
  return refuse('QUANTITY_LIMIT', { message })
}

/** Counts that a seller gives up some pictures and takes others. A refusal has changed nothing. */
export async function exchangePictures(
  exchange: Exchange,
  uploader: Uploader & User,
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  const refusal = await refuseExchange(exchange, uploader, tables)
  if (refusal !== undefined) return refusal
  const { added, dropped } = differenceOf(exchange)
  for (const hash of added) {
    const uses = await usesOf(hash, tables)
    tables.put(pictureUses, { ...uses, items: uses.items + 1 })
    await countForSeller(uploader.sellerId, { picture_bytes: uses.size_bytes }, tables)
  }
  await releasePictures(uploader, dropped, tables)
  return undefined
}

/** The hashes of pictures that are still counted once, although no item has them. */
export type LastUses = string[]

/** With `lastUses`, the command deletes no picture, and leaves that to leftovers.ts. */
export type User = { readonly sellerId: number; readonly lastUses?: LastUses | undefined }

/** Deletes those that nobody else has. */
export async function releasePictures(
  { sellerId, lastUses }: User,
  hashes: readonly string[],
  tables: TableSession,
): Promise<void> {
  for (const hash of hashes) {
    const uses = await usesOf(hash, tables)
    if (lastUses !== undefined && uses.items === 1) lastUses.push(hash)
    else await endUse(hash, tables)
    await countForSeller(sellerId, { picture_bytes: -uses.size_bytes }, tables)
  }
}

/** Deletes the picture if this was its last use. */
export async function endUse(hash: string, tables: TableSession): Promise<void> {
  const uses = await usesOf(hash, tables)
  if (uses.items > 1) return tables.put(pictureUses, { ...uses, items: uses.items - 1 })
  tables.remove(pictureUses, { hash })
  tables.remove(pictures, { hash })
  const object = await releaseObject(hash, tables)
  if (object !== undefined) await noteUnused(object, tables)
}

async function usesOf(hash: string, tables: TableSession): Promise<RowOf<typeof pictureUses>> {
  const uses = await tables.get(pictureUses, { hash })
  assert(uses !== undefined, 'the picture of an item is counted')
  return uses
}

/** Undefined if one of them is neither stored nor the `upload`. */
async function sizeOf(
  hashes: readonly string[],
  tables: TableSession,
  upload?: NewPicture,
): Promise<number | undefined> {
  let sizeBytes = 0
  for (const hash of hashes) {
    const uses = await tables.get(pictureUses, { hash })
    if (uses !== undefined) sizeBytes += uses.size_bytes
    else if (hash === upload?.hash) sizeBytes += sizeOfUpload(upload)
    else return undefined
  }
  return sizeBytes
}

export function sizeOfUpload(picture: NewPicture): number {
  return 'base64' in picture ? Buffer.byteLength(picture.base64, 'base64') : picture.sizeBytes
}
