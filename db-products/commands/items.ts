/** Commands about items: what sellers do to them, and how buyers vote on them. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { skuPattern } from '../../common/ids.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import { PICTURE_MAX_BYTES, pictureTypes } from '../../common/pictures.ts'
import { ITEM_NAME_LENGTH_MAX } from '../../common/unicode.ts'
import { command, integer } from '../../replication/replica/requests.ts'
import * as field from './fields.ts'

export const KEYWORD_LENGTH_MAX = 8

const newItem = (currency: string) => ({
  name: field.text(ITEM_NAME_LENGTH_MAX),
  category: field.category,
  keywords: field.keywords(KEYWORD_LENGTH_MAX),
  condition: field.condition,
  price: field.price(currency),
  quantity: integer(0, QUANTITY_MAX),
})

const seller = {
  sellerId: field.accountId,
  /** How many items the seller may have. 0, or undefined in older commands: any number. */
  itemsMax: integer(0, Number.MAX_SAFE_INTEGER).optional(),
}

export const createItem = (currency: string) =>
  command('createItem', z.object({ ...seller, ...newItem(currency) }))

/** Empty: none. */
const sku = z.string().refine((value) => value === '' || skuPattern.test(value), 'must be an SKU')

export const createItems = (currency: string) =>
  command(
    'createItems',
    z.object({ ...seller, items: z.array(z.object({ ...newItem(currency), sku })).min(1) }),
  )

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

export const setPicture = command(
  'setPicture',
  z
    .object({
      ...edit,
      picture,
      /** For all pictures of the seller. 0: no limit. */
      picturesMaxBytes: integer(0, Number.MAX_SAFE_INTEGER),
    })
    .transform(({ itemId, ...fields }) => ({ item: itemId, ...fields })),
)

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
