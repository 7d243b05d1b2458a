/** The REST operations that change an item: its fields, its units and its pictures. */
import type { Request } from 'express'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { PICTURES_MAX } from '../../../common/listings.ts'
import { PICTURE_MAX_BYTES } from '../../../common/pictures.ts'
import type { ItemReply__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { formerFingerprintOf } from '../../../platform/http/idempotency.ts'
import * as bodies from '../../../roles/api/bodies.ts'
import * as field from '../../../roles/api/fields.ts'
import type { WriteContext } from '../../../roles/server/groups.ts'
import { etagHeader, ifMatchHeader, ifMatchVersions } from '../../../roles/server/wire.ts'
import { beginWrite, type Call } from '../../../roles/server/writes.ts'
import { itemEdit } from '../../api/item-requests.ts'
import { readPicture } from '../../pictures/read.ts'
import type { SellerOptions } from '../options.ts'
import { editMessage, itemReply, refuseField } from './messages.ts'

const anyEdit = {
  tag: 'Items',
  headers: ifMatchHeader,
  session: true,
  idempotent: true,
  params: field.itemParams,
  replies: {
    200: { description: 'The item as it is now', schema: bodies.item, headers: etagHeader },
  },
  problems: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'IDEMPOTENCY_MISMATCH'],
} as const

export function addEdits(api: Api, options: SellerOptions): void {
  addFieldsAndUnits(api, options)
  addPictures(api, options)
}

const aboutEdits = `Fields that are left out stay as they are. An empty text removes a description, \
a barcode, an SKU or a handle. The id stays, also in another category.

For a variant, a new name, category, description, keywords or pictures are those of its whole listing. \
Buyers who have the item in their cart must accept a new name or condition before they can buy it.`

function addFieldsAndUnits(api: Api, options: SellerOptions): void {
  const {
    groups: { products },
    config,
  } = options
  api.operation(
    {
      ...anyEdit,
      method: 'patch',
      path: '/v1/items/{id}',
      id: 'changePrice',
      summary: 'Edit an item: its price, or any other of its fields',
      description: aboutEdits,
      body: itemEdit(config).refine((edit) => Object.keys(edit).length > 0, {
        error: 'must have a field to change, such as price',
        when: ({ issues }) => issues.length === 0,
      }),
      problems: [...anyEdit.problems, 'ID_TAKEN', 'TOO_FEW_UNITS', 'QUANTITY_LIMIT'],
    },
    async ({ request, params, body, deadline }) => {
      const { itemId, ...editor } = await editOf({ request, params, deadline }, options)
      const { price, ...others } = body
      // This one also works while the group is of data version 9.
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
  )
  api.operation(
    {
      ...anyEdit,
      method: 'post',
      path: '/v1/items/{id}/units',
      id: 'changeUnits',
      summary: 'Add units for sale, or remove them',
      body: z.strictObject({ change: field.unitsChange }),
      problems: [...anyEdit.problems, 'TOO_FEW_UNITS', 'QUANTITY_LIMIT'],
    },
    async ({ request, params, body, deadline }) => {
      const edit = await editOf({ request, params, deadline }, options)
      const change = (context: WriteContext) =>
        products.changeUnits({ ...edit, context, change: body.change }, { deadline })
      return itemReply(await alsoAfterUpgrade(change, { request, ...edit }, config))
    },
  )
}

/**
 * For the two edits that 0.1.0 had. Its fingerprints lack If-Match, so the repeat of a request that
 * it has carried out looks like another request. It is asked for again with such a fingerprint.
 */
async function alsoAfterUpgrade(
  change: (context: WriteContext) => Promise<ItemReply__Output>,
  { request, context }: { readonly request: Request; readonly context: WriteContext },
  { clusterSecret }: SellerOptions['config'],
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
such as \`image/jpeg\`.`

const onePixel =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=='

const uploads = [
  {
    id: 'setPicture',
    method: 'put',
    path: '/v1/items/{id}/picture',
    summary: 'Give an item a picture, or replace its first one',
  },
  {
    id: 'addPicture',
    method: 'post',
    path: '/v1/items/{id}/pictures',
    summary: `Add a picture after the others. An item has at most ${PICTURES_MAX}`,
  },
] as const

function addPictures(api: Api, options: SellerOptions): void {
  const { products } = options.groups
  const { picturesMaxBytes } = options.config
  const base64 = z.base64({ error: 'must be a file in base64' }).meta({ examples: [onePixel] })
  for (const upload of uploads) {
    api.operation(
      {
        ...anyEdit,
        ...upload,
        description: aboutPictures,
        body: z.strictObject({ base64 }),
        problems: [...anyEdit.problems, 'QUANTITY_LIMIT'],
      },
      async ({ request, params, body, deadline }) => {
        const edit = await editOf({ request, params, deadline }, options)
        const picture = readPicture(body.base64)
        return itemReply(
          await products[upload.id]({ ...edit, picture, picturesMaxBytes }, { deadline }),
        )
      },
    )
  }
  api.operation(
    {
      ...anyEdit,
      method: 'delete',
      path: '/v1/items/{id}/picture',
      id: 'removePicture',
      summary: 'Remove all pictures of an item',
    },
    async (input) =>
      itemReply(
        await products.removePicture(await editOf(input, options), { deadline: input.deadline }),
      ),
  )
}

/** Checks the session. Returns the fields that all edits have. */
async function editOf(
  call: Call & { readonly params: { readonly id: string } },
  options: SellerOptions,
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
