/** The REST operations that change an item: its price, its units and its picture. */
import type { Request } from 'express'
import { z } from 'zod'
import { assert } from '../common/assert.ts'
import type { RequestDeadline } from '../common/deadline.ts'
import { PICTURE_MAX_BYTES } from '../common/pictures.ts'
import type { Item__Output, ItemReply__Output } from '../db-products/api.ts'
import type { Api } from '../platform/http/api.ts'
import type { RouteReply } from '../platform/http/route.ts'
import * as bodies from '../shop/bodies.ts'
import * as field from '../shop/fields.ts'
import { writeContext } from '../shop/groups.ts'
import { etagHeader, etagOf, ifMatchHeader, ifMatchVersions, itemBody } from '../shop/wire.ts'
import { readPicture } from './picture.ts'
import { keyOf, type SellerOptions } from './requests.ts'

export const itemParams = z.strictObject({ id: field.itemId })

const anyEdit = {
  tag: 'Items',
  headers: ifMatchHeader,
  session: true,
  idempotent: true,
  params: itemParams,
  replies: {
    200: { description: 'The item as it is now', schema: bodies.item, headers: etagHeader },
  },
  problems: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'IDEMPOTENCY_MISMATCH'],
} as const

export function addEdits(api: Api, options: SellerOptions): void {
  addPriceAndUnits(api, options)
  addPicture(api, options)
}

function addPriceAndUnits(api: Api, options: SellerOptions): void {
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
      summary: 'Change the price of an item',
      body: z.strictObject({ price: field.price(config.currency) }),
    },
    async ({ request, params, body, deadline }) => {
      const edit = await editOf({ request, params, deadline }, options)
      return itemReply(await products.changePrice({ ...edit, price: body.price }, { deadline }))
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
      return itemReply(await products.changeUnits({ ...edit, change: body.change }, { deadline }))
    },
  )
}

const aboutPictures = `Takes JPEG, PNG or WebP of at most ${PICTURE_MAX_BYTES / 1024} KiB, or 8 KiB of \
SVG with nothing but shapes. Instead of JSON you can send the file itself, with a \`Content-Type\` \
such as \`image/jpeg\`.`

const onePixel =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=='

function addPicture(api: Api, options: SellerOptions): void {
  const { products } = options.groups
  const { picturesMaxBytes } = options.config
  const path = '/v1/items/{id}/picture'
  const base64 = z.base64({ error: 'must be a file in base64' }).meta({ examples: [onePixel] })
  api.operation(
    {
      ...anyEdit,
      method: 'put',
      path,
      id: 'setPicture',
      summary: 'Give an item a picture, or another one',
      description: aboutPictures,
      body: z.strictObject({ base64 }),
      problems: [...anyEdit.problems, 'QUANTITY_LIMIT'],
    },
    async ({ request, params, body, deadline }) => {
      const edit = await editOf({ request, params, deadline }, options)
      const picture = readPicture(body.base64)
      return itemReply(
        await products.setPicture({ ...edit, picture, picturesMaxBytes }, { deadline }),
      )
    },
  )
  api.operation(
    {
      ...anyEdit,
      method: 'delete',
      path,
      id: 'removePicture',
      summary: 'Remove the picture of an item',
    },
    async (input) =>
      itemReply(
        await products.removePicture(await editOf(input, options), { deadline: input.deadline }),
      ),
  )
}

type EditInput = {
  readonly request: Request
  readonly params: { readonly id: string }
  readonly deadline: RequestDeadline
}

/** Checks the session. Returns the fields that all edits have. */
async function editOf(
  { request, params: { id: itemId }, deadline }: EditInput,
  { groups: { products }, sessions, config }: SellerOptions,
) {
  const versions = ifMatchVersions(request)
  const session = await sessions.check(request, deadline)
  const context = writeContext(keyOf(request, session, config), 'change')
  const sellerId = session.account.id
  const [first = 0, ...others] = versions
  if (others.length === 0) return { context, sellerId, itemId, ifVersion: first }
  // The group takes one version: the current one, if it is in the list.
  const { items } = await products.getItems({ context: {}, ids: [itemId], sellerId }, { deadline })
  const current = versions.find((version) => version === items[0]?.version)
  return { context, sellerId, itemId, ifVersion: current ?? first }
}

export function itemReply(reply: ItemReply__Output, status = 200): RouteReply {
  const item = itemOf(reply)
  return {
    status,
    body: itemBody(item),
    headers: { ETag: etagOf(item) },
    replayed: reply.replayed,
  }
}

export function itemOf({ item }: ItemReply__Output): Item__Output {
  assert(item !== null, 'the group returns the changed item')
  return item
}
