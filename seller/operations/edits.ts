/** The REST operations that change an item: its fields, its units and its pictures. */
import type { Request } from 'express'
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { PICTURES_MAX } from '../../common/listings.ts'
import { PICTURE_MAX_BYTES } from '../../common/pictures.ts'
import type { ItemReply__Output } from '../../db-products/api.ts'
import { formerFingerprintOf } from '../../platform/http/idempotency.ts'
import type { Reply } from '../../platform/http/operation.ts'
import type { RouteInput } from '../../platform/http/route.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import type { WriteContext } from '../../roles/server/groups.ts'
import { ifMatchVersions } from '../../roles/server/wire.ts'
import { beginWrite, type Call } from '../../roles/server/writes.ts'
import { itemEdit, pictureUpload } from '../api/item-requests.ts'
import { readPicture } from '../pictures/read.ts'
import { editMessage, itemReply, refuseField } from '../server/items/messages.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Items')

const ifMatchHeader = z.object({
  'If-Match': z
    .string()
    .meta({ description: 'The ETag of the version to change. 412 if the item has changed since.' })
    .optional(),
})

const anyEdit = {
  headers: ifMatchHeader,
  session: true,
  idempotent: true,
  params: field.itemParams,
  replies: {
    200: { description: 'The item as it is now', schema: bodies.item, headers: bodies.etagHeader },
  },
  problems: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'IDEMPOTENCY_MISMATCH'],
  restricted: true,
} as const

/** Checks the session. Returns the fields that all edits have. */
async function editOf(
  call: Call & { readonly params: { readonly id: string } },
  options: SellerServer,
) {
  const { request, params, deadline } = call
  const versions = ifMatchVersions(request)
  const { accountId: sellerId, context } = await beginWrite(call, options, 'change')
  const edit = { context, sellerId, itemId: params.id }
  const [first = 0, ...others] = versions
  if (others.length === 0) return { ...edit, ifVersion: first }
  // The group takes one version: the current one, if it is in the list.
  const wanted = { context: {}, ids: [params.id], sellerId }
  const { items } = await options.groups.products.getItems(wanted, { deadline })
  const current = versions.find((version) => version === items[0]?.version)
  return { ...edit, ifVersion: current ?? first }
}

const aboutEdits = `Fields that are left out stay as they are. An empty text removes a description, \
a barcode, an SKU or a handle. The id stays, also in another category.

For a variant, a new name, category, description, keywords or pictures are those of its whole listing. \
Buyers who have the item in their cart must accept a new name or condition before they can buy it.`

export const editItem = define.perServer(({ config }) =>
  define({
    ...anyEdit,
    route: 'PATCH /v1/items/{id}',
    // Its id is public, and stays although it edits any field.
    id: 'changePrice',
    summary: 'Edit an item: its price, or any other of its fields',
    description: aboutEdits,
    body: itemEdit(config).refine((edit) => Object.keys(edit).length > 0, {
      error: 'must have a field to change, such as price',
      when: ({ issues }) => issues.length === 0,
    }),
    problems: [...anyEdit.problems, 'ID_TAKEN', 'TOO_FEW_UNITS', 'QUANTITY_LIMIT'],
    async run({ request, params, body, deadline }, options) {
      const { itemId, ...editor } = await editOf({ request, params, deadline }, options)
      const { products } = options.groups
      const { price, ...others } = body
      // 0.1.0 could change only the price, and may have stored a result for this request.
      if (price !== undefined && Object.keys(others).length === 0) {
        const change = (context: WriteContext) =>
          products.changePrice({ ...editor, context, itemId, price }, { deadline })
        return itemReply(await alsoAfterUpgrade(change, { request, ...editor }, config))
      }
      const { itemLimits, picturesMaxBytes } = config
      const limits = { nameMax: itemLimits.itemNameMax, picturesMaxBytes }
      const fields = { ...editor, ...limits, edit: editMessage(itemId, body) }
      return itemReply(await products.editItem(fields, { deadline }).catch(refuseField))
    },
  }),
)

export const changeUnits = define({
  ...anyEdit,
  route: 'POST /v1/items/{id}/units',
  summary: 'Add units for sale, or remove them',
  body: z.strictObject({ change: field.unitsChange }),
  problems: [...anyEdit.problems, 'TOO_FEW_UNITS', 'QUANTITY_LIMIT'],
  async run({ request, params, body, deadline }, options) {
    const edit = await editOf({ request, params, deadline }, options)
    const change = (context: WriteContext) =>
      options.groups.products.changeUnits({ ...edit, context, change: body.change }, { deadline })
    return itemReply(await alsoAfterUpgrade(change, { request, ...edit }, options.config))
  },
})

/**
 * For the two edits that 0.1.0 had. Its fingerprints lack If-Match, so the repeat of a request that
 * it has carried out looks like another request. It is asked for again with such a fingerprint.
 */
async function alsoAfterUpgrade(
  change: (context: WriteContext) => Promise<ItemReply__Output>,
  { request, context }: { readonly request: Request; readonly context: WriteContext },
  { clusterSecret }: SellerServer['config'],
): Promise<ItemReply__Output> {
  try {
    return await change(context)
  } catch (error) {
    const isMismatch = error instanceof AppError && error.code === 'IDEMPOTENCY_MISMATCH'
    if (!isMismatch || request.get('If-Match') === undefined) throw error
    const fingerprint = formerFingerprintOf(request, clusterSecret)
    const first = await change({ ...context, fingerprint })
    // A request without If-Match has that fingerprint, too, and may have changed another version.
    const versions = ifMatchVersions(request)
    const changed = (first.item?.version ?? 0) - 1
    if (first.replayed && versions.length > 0 && !versions.includes(changed)) throw error
    return first
  }
}

const aboutPictures = `Takes JPEG, PNG or WebP of at most ${PICTURE_MAX_BYTES / 1024} KiB, or 8 KiB of \
SVG with nothing but shapes. Instead of JSON you can send the file itself, with a \`Content-Type\` \
such as \`image/jpeg\`. Metadata such as a GPS position is removed, so take the picture's path \
from the answer.`

const anyUpload = {
  ...anyEdit,
  description: aboutPictures,
  body: pictureUpload,
  problems: [...anyEdit.problems, 'QUANTITY_LIMIT'],
} as const

async function upload(
  command: 'setPicture' | 'addPicture',
  call: RouteInput<Pick<typeof anyUpload, 'params' | 'body'>>,
  options: SellerServer,
): Promise<Reply<bodies.ItemBody>> {
  const { picturesMaxBytes, picturesInRowsMaxBytes } = options.config
  const limits = { picturesMaxBytes: picturesInRowsMaxBytes, bucketMaxBytes: picturesMaxBytes }
  const edit = await editOf(call, options)
  const wanted = { ...edit, picture: readPicture(call.body.base64), ...limits }
  return itemReply(await options.groups.products[command](wanted, { deadline: call.deadline }))
}

export const setPicture = define({
  ...anyUpload,
  route: 'PUT /v1/items/{id}/picture',
  summary: 'Give an item a picture, or replace its first one',
  run: (call, options) => upload('setPicture', call, options),
})

export const addPicture = define({
  ...anyUpload,
  route: 'POST /v1/items/{id}/pictures',
  summary: `Add a picture after the others. An item has at most ${PICTURES_MAX}`,
  run: (call, options) => upload('addPicture', call, options),
})

export const removePicture = define({
  ...anyEdit,
  route: 'DELETE /v1/items/{id}/picture',
  summary: 'Remove all pictures of an item',
  async run(call, options) {
    const edit = await editOf(call, options)
    return itemReply(await options.groups.products.removePicture(edit, { deadline: call.deadline }))
  },
})
