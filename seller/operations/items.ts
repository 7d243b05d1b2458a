/** The REST operations for a seller's items, one at a time. */
import { z } from 'zod'
import { PICTURES_MAX, SEARCH_LENGTH_MAX } from '../../common/listings.ts'
import { PICTURE_MAX_BYTES } from '../../common/pictures.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { catalogueItem } from '../api/bodies.ts'
import { type ItemRules, itemEdit, itemRequest } from '../api/item-requests.ts'

export function createItem(rules: ItemRules) {
  return defineOperation({
    method: 'post',
    path: '/v1/items',
    id: 'createItem',
    tag: 'Items',
    summary: 'Put an item up for sale',
    session: true,
    idempotent: true,
    body: itemRequest(rules),
    replies: {
      201: {
        description: 'The new item, with its id',
        schema: bodies.item,
        headers: { ...bodies.etagHeader, Location: 'The path of the item' },
      },
    },
    problems: ['ID_TAKEN', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
  })
}

export const showItem = defineOperation({
  method: 'get',
  path: '/v1/items/{id}',
  id: 'showItem',
  tag: 'Items',
  summary: 'Get one of your items',
  session: true,
  params: field.itemParams,
  replies: {
    200: { description: 'The item', schema: bodies.item, headers: bodies.etagHeader },
  },
  problems: ['ITEM_NOT_FOUND'],
})

const oneOf = <const Values extends readonly [string, ...string[]]>(...values: Values) =>
  z.enum(values, { error: `must be ${values.slice(0, -1).join(', ')} or ${values.at(-1)}` })

const search = z
  .string({ error: 'must be given once' })
  .max(SEARCH_LENGTH_MAX, { error: `must be at most ${SEARCH_LENGTH_MAX} characters` })
  .meta({
    description:
      'Each of its words must begin a word of the name, the SKU or the barcode. Case and accents ' +
      'do not count. An item with exactly this SKU comes first.',
    examples: ['red sho'],
  })

const availability = oneOf('all', 'onSale', 'soldOut', 'draft', 'hidden').meta({
  description:
    '`onSale`: it has units, and is no draft. `soldOut`: it has none. `hidden`: by the operator.',
})

const sort = oneOf(
  'newest',
  'oldest',
  'nameAsc',
  'nameDesc',
  'priceAsc',
  'priceDesc',
  'stockAsc',
  'stockDesc',
)

export const listItems = defineOperation({
  method: 'get',
  path: '/v1/items',
  id: 'listItems',
  tag: 'Items',
  summary: 'List or search your items',
  session: true,
  query: z.strictObject({
    ...field.page,
    search: search.optional(),
    availability: availability.default('all'),
    category: field.categoryText.optional(),
    sort: sort.default('newest'),
  }),
  replies: { 200: { description: 'A page of items', schema: bodies.page(bodies.item) } },
  problems: ['TOO_BROAD'],
})

const ifMatchHeader = z.object({
  'If-Match': z
    .string()
    .meta({ description: 'The ETag of the version to change. 412 if the item has changed since.' })
    .optional(),
})

const anyEdit = {
  tag: 'Items',
  headers: ifMatchHeader,
  session: true,
  idempotent: true,
  params: field.itemParams,
  replies: {
    200: { description: 'The item as it is now', schema: bodies.item, headers: bodies.etagHeader },
  },
  problems: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'IDEMPOTENCY_MISMATCH'],
} as const

const aboutEdits = `Fields that are left out stay as they are. An empty text removes a description, \
a barcode, an SKU or a handle. The id stays, also in another category.

For a variant, a new name, category, description, keywords or pictures are those of its whole listing. \
Buyers who have the item in their cart must accept a new name or condition before they can buy it.`

export function editItem(rules: ItemRules) {
  return defineOperation({
    ...anyEdit,
    method: 'patch',
    path: '/v1/items/{id}',
    // Its id is public, and stays although it edits any field.
    id: 'changePrice',
    summary: 'Edit an item: its price, or any other of its fields',
    description: aboutEdits,
    body: itemEdit(rules).refine((edit) => Object.keys(edit).length > 0, {
      error: 'must have a field to change, such as price',
      when: ({ issues }) => issues.length === 0,
    }),
    problems: [...anyEdit.problems, 'ID_TAKEN', 'TOO_FEW_UNITS', 'QUANTITY_LIMIT'],
  })
}

export const changeUnits = defineOperation({
  ...anyEdit,
  method: 'post',
  path: '/v1/items/{id}/units',
  id: 'changeUnits',
  summary: 'Add units for sale, or remove them',
  body: z.strictObject({ change: field.unitsChange }),
  problems: [...anyEdit.problems, 'TOO_FEW_UNITS', 'QUANTITY_LIMIT'],
})

const aboutPictures = `Takes JPEG, PNG or WebP of at most ${PICTURE_MAX_BYTES / 1024} KiB, or 8 KiB of \
SVG with nothing but shapes. Instead of JSON you can send the file itself, with a \`Content-Type\` \
such as \`image/jpeg\`. Metadata such as a GPS position is removed, so take the picture's path \
from the answer.`

const onePixel =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=='

const base64 = z.base64({ error: 'must be a file in base64' }).meta({ examples: [onePixel] })

export const pictureUpload = z.strictObject({ base64 })

const anyUpload = {
  ...anyEdit,
  description: aboutPictures,
  body: pictureUpload,
  problems: [...anyEdit.problems, 'QUANTITY_LIMIT'],
} as const

export const setPicture = defineOperation({
  ...anyUpload,
  method: 'put',
  path: '/v1/items/{id}/picture',
  id: 'setPicture',
  summary: 'Give an item a picture, or replace its first one',
})

export const addPicture = defineOperation({
  ...anyUpload,
  method: 'post',
  path: '/v1/items/{id}/pictures',
  id: 'addPicture',
  summary: `Add a picture after the others. An item has at most ${PICTURES_MAX}`,
})

export const removePicture = defineOperation({
  ...anyEdit,
  method: 'delete',
  path: '/v1/items/{id}/picture',
  id: 'removePicture',
  summary: 'Remove all pictures of an item',
})

export const listCatalogue = defineOperation({
  method: 'get',
  path: '/v1/catalogue',
  id: 'listCatalogue',
  tag: 'Items',
  summary: 'List your items with their descriptions and their stock, oldest first',
  session: true,
  query: z.strictObject({ cursor: field.page.cursor }),
  replies: { 200: { description: 'Up to 250 items', schema: bodies.page(catalogueItem) } },
})

const limit = (example: number) => bodies.fromOne.meta({ examples: [example] })

const limits = z.object({
  itemNameMax: limit(200),
  keywordsMax: limit(20),
  keywordLengthMax: limit(40),
})

export const showItemLimits = defineOperation({
  method: 'get',
  path: '/v1/item-limits',
  id: 'showItemLimits',
  tag: 'Items',
  summary: 'Show how long the name and the keywords of an item may be in this marketplace',
  replies: { 200: { description: 'Lengths are in characters', schema: limits } },
})
