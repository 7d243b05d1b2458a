/**
 * Pictures are stored under their hash: once, however many items have them. The items of a listing
 * count as one user of their pictures.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse } from '../../common/errors.ts'
import type { PictureType } from '../../common/pictures.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { refuseField } from '../items/outcomes.ts'
import { countForSeller, findSeller } from '../sellers/counts.ts'
import { refuseIfEnded, releaseObject, useObject } from './generations.ts'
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
  if (isNew || former) await useObject({ ...picture, type: former?.type ?? type }, tables)
  return undefined
}

type Exchange = { readonly released: readonly string[]; readonly taken: readonly string[] }

/**
 * Counts that a seller gives up some pictures and takes others. A refusal has changed nothing:
 * QUANTITY_LIMIT when the seller has no room for them, INVALID_ARGUMENT for an unknown one.
 */
export async function exchangePictures(
  { released, taken }: Exchange,
  { sellerId, picturesMaxBytes }: Uploader,
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  const added = taken.filter((hash) => !released.includes(hash))
  // Two listings that become one may have the same picture. One use of it remains.
  const dropped = released.filter(
    (hash, at) => !taken.includes(hash) || released.indexOf(hash) < at,
  )
  if (added.length > 0) {
    const addedBytes = await sizeOf(added, tables)
    if (addedBytes === undefined)
      return refuseField('pictures', 'must be pictures that an item has')
    const { picture_bytes } = await findSeller(sellerId, tables)
    const bytes = picture_bytes + addedBytes - ((await sizeOf(dropped, tables)) ?? 0)
    if (picturesMaxBytes > 0 && bytes > picturesMaxBytes) {
      const message = `The pictures of a seller can have at most ${picturesMaxBytes / 2 ** 20} MiB`
      return refuse('QUANTITY_LIMIT', { message })
    }
  }
  for (const hash of added) await countUse(sellerId, hash, 1, tables)
  await releasePictures(sellerId, dropped, tables)
  return undefined
}

/** Deletes those that nobody else has. */
export async function releasePictures(
  sellerId: number,
  hashes: readonly string[],
  tables: TableSession,
): Promise<void> {
  for (const hash of hashes) await countUse(sellerId, hash, -1, tables)
}

/** Undefined if one of them is not stored. */
async function sizeOf(
  hashes: readonly string[],
  tables: TableSession,
): Promise<number | undefined> {
  let sizeBytes = 0
  for (const hash of hashes) {
    const uses = await tables.get(pictureUses, { hash })
    if (uses === undefined) return undefined
    sizeBytes += uses.size_bytes
  }
  return sizeBytes
}

async function countUse(
  sellerId: number,
  hash: string,
  more: 1 | -1,
  tables: TableSession,
): Promise<void> {
  const uses = await tables.get(pictureUses, { hash })
  assert(uses !== undefined, 'the picture of an item is counted')
  if (uses.items + more > 0) tables.put(pictureUses, { ...uses, items: uses.items + more })
  else {
    tables.remove(pictureUses, { hash })
    tables.remove(pictures, { hash })
    await releaseObject(hash, tables)
  }
  await countForSeller(sellerId, { picture_bytes: more * uses.size_bytes }, tables)
}
