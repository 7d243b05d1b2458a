/** The calls that change the pictures of an item, and with which servers fetch one. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { PICTURES_MAX } from '../../common/listings.ts'
import { PICTURE_MAX_BYTES, pictureTypes } from '../../common/pictures.ts'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Estimate } from '../../replication/replica/costly-writes.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { firstFound } from '../ask-groups.ts'
import { declarersWith } from '../declare.ts'
import * as field from '../fields.ts'
import type { GetPictureRequest, PictureReply__Output } from '../gen/index.ts'
import { itemsOfListing } from '../items/listings.ts'
import { itemReply } from '../items/messages.ts'
import { edited, findItem, prefetchItem } from '../items/rows.ts'
import { type ItemRow, items } from '../items/tables.ts'
import { estimateChanges } from '../items/weights.ts'
import type { ProductGroup } from '../route.ts'
import { sha256, type WithPictures } from './storage.ts'
import {
  exchangePictures,
  type NewPicture,
  refuseExchange,
  storePicture,
  type Uploader,
} from './uses.ts'

/** The seller servers have checked that the bytes are of this type. */
const picture = z
  .object({
    type: z.enum(pictureTypes),
    bytes: z.instanceof(Buffer).refine(({ length }) => length > 0 && length <= PICTURE_MAX_BYTES, {
      error: `must be 1 to ${PICTURE_MAX_BYTES} bytes`,
    }),
  })
  .transform(
    ({ type, bytes }): NewPicture => ({
      hash: sha256(bytes),
      type,
      base64: bytes.toString('base64'),
    }),
  )

const upload = z
  .object({
    ...field.ownItem,
    picture,
    picturesMaxBytes: field.picturesMaxBytes,
    bucketMaxBytes: unlessEmpty(field.picturesMaxBytes),
  })
  .transform(field.withItem)

const replacement = z
  .object({ itemId: field.itemReference, hash: field.pictureHash, picture })
  .transform(field.withItem)

const client = z.object({ address: z.string(), accountId: z.number() }).nullish()
const viewer = z.object({ sellerId: z.number(), isOfPartner: z.boolean() }).nullish()

type OwnItem = Pick<z.output<typeof upload>, 'sellerId' | 'item'>

/** Each variant of the listing is written again. */
const costlyFor = ({ sellerId }: OwnItem): number => sellerId
/** The picture itself does not count, because the log bounds the bytes of all commands. */
const weigh = (command: OwnItem, source: ReadSource): Promise<Estimate> =>
  estimateChanges([{ item: command.item, isShared: true }], source, command.sellerId)

const { command, query } = declarersWith<WithPictures>()

export const pictureCalls = {
  /** Replaces the first picture. */
  setPicture: command('setPicture', {
    callers: ['sellers', 'buyers'],
    route: 'item',
    refusals: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'QUANTITY_LIMIT'],
    shape: upload,
    submitWith: (submission, { pictures }) => pictures.upload(submission),
    costlyFor,
    weigh,
    prefetch: prefetchItem,
    apply: (command, tables) =>
      edited(command, tables, async (item) => {
        const hashes = [command.picture.hash, ...item.pictures.slice(1)]
        return await withUpload(item, hashes, command, tables)
      }),
    reply: itemReply,
  }),

  /** Adds it after the others, unless it is one of them. */
  addPicture: command('addPicture', {
    callers: ['sellers', 'buyers'],
    route: 'item',
    refusals: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'QUANTITY_LIMIT'],
    shape: upload,
    submitWith: (submission, { pictures }) => pictures.upload(submission),
    costlyFor,
    weigh,
    prefetch: prefetchItem,
    apply: (command, tables) =>
      edited(command, tables, async (item) => {
        const { hash } = command.picture
        if (item.pictures.length >= PICTURES_MAX && !item.pictures.includes(hash)) {
          const message = `An item can have at most ${PICTURES_MAX} pictures`
          return refuse('QUANTITY_LIMIT', { message })
        }
        // Results show the fields of data version 10 only for an item that has details.
        const detailed = { ...item, details: item.details ?? {} }
        return await withUpload(detailed, [...item.pictures, hash], command, tables)
      }),
    reply: itemReply,
  }),

  /** Removes all of them. */
  removePicture: command('removePicture', {
    callers: ['sellers', 'buyers'],
    route: 'item',
    refusals: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH'],
    shape: z.object(field.ownItem).transform(field.withItem),
    costlyFor,
    weigh,
    prefetch: prefetchItem,
    apply(command, tables) {
      const seller = { sellerId: command.sellerId, picturesMaxBytes: 0 }
      return edited(command, tables, (item) => withPictures(item, [], seller, tables))
    },
    reply: itemReply,
  }),

  /** It needs no room: neither a ninth place, nor any of the seller's allowance. */
  replacePicture: command('replacePicture', {
    // Only the operator.
    callers: [],
    route: 'item',
    shape: replacement,
    submitWith: (submission, { pictures }) => pictures.upload(submission),
    prefetch: prefetchItem,
    apply: replacePicture,
    reply: (replaced) => replaced,
  }),

  getPicture: query({
    callers: ['sellers', 'buyers'],
    route: getFromAnyGroup,
    shape: z.object({
      hash: field.pictureHash,
      withoutBytes: z.boolean(),
      context: client,
      viewer,
    }),
    async answer({ hash, withoutBytes, context, viewer }, source, { pictures }) {
      const asker = context ?? { address: '', accountId: 0 }
      if (viewer && (await pictures.isWithheld(hash, viewer, asker, source))) {
        return { picture: null, isWithheld: true }
      }
      if (!withoutBytes) return { picture: await pictures.find(hash, asker, source) }
      const type = await pictures.findType(hash, asker, source)
      return { picture: type && { type, bytes: Buffer.alloc(0) } }
    },
  }),
}

/**
 * It goes by the hash, so it keeps whatever the seller has changed meanwhile. The version rises, so
 * that a form which still names the old picture is refused.
 */
export async function replacePicture(
  { item: reference, hash, picture }: z.output<typeof replacement>,
  tables: TableSession,
): Promise<Outcome<{ isReplaced: boolean }>> {
  const item = await findItem(reference, tables)
  // A copy only names the pictures that its partner stores.
  if (item?.origin !== null || !item.pictures.includes(hash)) return succeed({ isReplaced: false })
  const hashes = item.pictures.map((one) => (one === hash ? picture.hash : one))
  const seller = { sellerId: item.seller_id, picturesMaxBytes: 0 }
  const changed = await withUpload(item, hashes, { ...seller, picture }, tables)
  if (!changed.ok) return changed
  tables.put(items, { ...changed.value, version: item.version + 1 })
  return succeed({ isReplaced: true })
}

/** It checks the object last, so that an upload without one gets any other refusal (store.ts). */
async function withUpload(
  item: ItemRow,
  hashes: readonly string[],
  uploader: Uploader & { readonly picture: NewPicture },
  tables: TableSession,
): Promise<Outcome<ItemRow>> {
  const { picture } = uploader
  const exchange = { released: item.pictures, taken: [...new Set(hashes)], picture }
  const refusal =
    (await refuseExchange(exchange, uploader, tables)) ?? (await storePicture(picture, tables))
  return refusal ?? (await withPictures(item, hashes, uploader, tables))
}

/** The other items of its listing get them, too. */
async function withPictures(
  item: ItemRow,
  hashes: readonly string[],
  seller: Uploader,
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

/** A hash does not say which group has the picture. */
async function getFromAnyGroup(
  groups: readonly ProductGroup[],
  request: GetPictureRequest,
  deadline: Deadline,
): Promise<PictureReply__Output> {
  const find = async (group: ProductGroup) =>
    (await group.getPicture(request, { deadline })).picture ?? undefined
  return { picture: (await firstFound(groups, find)) ?? null }
}
