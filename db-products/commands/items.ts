/** Commands about items: what sellers do to them, and how buyers vote on them. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import type { Details } from '../../common/item-details.ts'
import { itemLimits } from '../../common/listings.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import { PICTURE_MAX_BYTES, pictureTypes } from '../../common/pictures.ts'
import { command, integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { olderKeywords } from '../consortium/older-offer.ts'
import * as field from '../fields.ts'

const newItem = (currency: string) => ({
  name: field.itemName,
  category: field.category,
  keywords: field.keywords,
  condition: field.condition,
  price: field.price(currency),
  quantity: integer(0, QUANTITY_MAX),
  /** Undefined in commands of versions before 10, and so are the next three. */
  details: field.details.optional(),
  handle: unlessEmpty(field.handle),
  options: unlessEmpty(field.options),
  countId: unlessEmpty(field.countId),
})

type Described = {
  readonly keywords: readonly string[]
  readonly details?: Details | undefined
  readonly handle?: string | undefined
  readonly options?: readonly unknown[] | undefined
  readonly countId?: string | undefined
}

/** Whether replicas of data version 9 can store all of this new item. */
export function fitsVersion9({ keywords, details, handle, options, countId }: Described): boolean {
  if (handle || options?.length || countId || Object.keys(details ?? {}).length > 0) return false
  return olderKeywords(keywords).length === keywords.length
}

/** The longest name of a variant, with its options. Undefined: as long as the group allows. */
const nameMax = unlessEmpty(integer(1, itemLimits.itemNameMax))
/** For all pictures of the seller. 0: no limit. */
const picturesMaxBytes = integer(0, Number.MAX_SAFE_INTEGER)

const seller = {
  sellerId: field.accountId,
  /** How many items the seller may have. 0, or undefined in older commands: any number. */
  itemsMax: integer(0, Number.MAX_SAFE_INTEGER).optional(),
  nameMax,
}

export const createItem = (currency: string) =>
  command('createItem', z.object({ ...seller, ...newItem(currency), sku: unlessEmpty(field.sku) }))

export const createItems = (currency: string) =>
  command(
    'createItems',
    z.object({
      ...seller,
      items: z.array(z.object({ ...newItem(currency), sku: field.sku })).min(1),
    }),
  )

/** A message that is not set is null, and a list that may be unset lies inside a message. */
const listOf = <Values>(values: z.ZodType<Values>) =>
  unlessEmpty(z.object({ values }).transform((list) => list.values))

/** What is undefined stays as it is. An empty text removes a detail, the SKU or the handle. */
const itemEdit = (currency: string) =>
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
      /** Of the warehouse. Without units, the item only remembers the id. */
      count: unlessEmpty(
        z.object({ id: field.countId, units: integer(0, QUANTITY_MAX).optional() }),
      ),
    })
    .transform(({ itemId, ...fields }) => ({ item: itemId, ...fields }))

const editor = { sellerId: field.accountId, nameMax, picturesMaxBytes }

export const editItem = (currency: string) =>
  command('editItem', z.object({ ...editor, edit: itemEdit(currency), ifVersion: field.ifVersion }))

export const editItems = (currency: string) =>
  command('editItems', z.object({ ...editor, edits: z.array(itemEdit(currency)).min(1) }))

const edit = { sellerId: field.accountId, itemId: field.itemReference, ifVersion: field.ifVersion }

export const changePrice = (currency: string) =>
  command(
    'changePrice',
    z
      .object({ ...edit, price: field.price(currency) })
      .transform(({ itemId, ...fields }) => ({ item: itemId, ...fields })),
  )

export const changeUnits = command(
  'changeUnits',
  z
    .object({
      ...edit,
      /** Units to add, or to take away when negative. */
      change: integer(-QUANTITY_MAX, QUANTITY_MAX).refine((change) => change !== 0, {
        error: 'must not be 0',
      }),
    })
    .transform(({ itemId, ...fields }) => ({ item: itemId, ...fields })),
)

/** The seller servers have checked that the bytes are of this type. */
const picture = z
  .object({
    type: z.enum(pictureTypes),
    bytes: z.instanceof(Buffer).refine(({ length }) => length > 0 && length <= PICTURE_MAX_BYTES, {
      error: `must be 1 to ${PICTURE_MAX_BYTES} bytes`,
    }),
  })
  .transform(({ type, bytes }) => ({
    hash: createHash('sha256').update(bytes).digest('hex'),
    type,
    base64: bytes.toString('base64'),
  }))

const newPicture = z
  .object({ ...edit, picture, picturesMaxBytes })
  .transform(({ itemId, ...fields }) => ({ item: itemId, ...fields }))

export const setPicture = command('setPicture', newPicture)
export const addPicture = command('addPicture', newPicture)

export const removePicture = command(
  'removePicture',
  z.object(edit).transform(({ itemId, ...fields }) => ({ item: itemId, ...fields })),
)

export const removeItems = command(
  'removeItems',
  z
    .object({ sellerId: field.accountId, itemIds: z.array(field.itemReference).min(1) })
    .transform(({ sellerId, itemIds }) => ({ sellerId, items: itemIds })),
)

/** Whether the buyer may vote is decided when the command is applied. */
export const vote = command(
  'vote',
  z
    .object({ buyerId: field.accountId, itemId: field.itemReference, up: z.boolean() })
    .transform(({ buyerId, itemId, up }) => {
      const vote: 'up' | 'down' = up ? 'up' : 'down'
      return { buyerId, item: itemId, vote }
    }),
)
