/** Handles the operations that change an item: its fields, its units and its pictures. */
import type { Request } from 'express'
import { AppError } from '../../../common/errors.ts'
import type { ItemReply__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { formerFingerprintOf } from '../../../platform/http/idempotency.ts'
import type { Reply } from '../../../platform/http/operation.ts'
import type { RouteInput } from '../../../platform/http/route.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { WriteContext } from '../../../roles/server/groups.ts'
import { ifMatchVersions } from '../../../roles/server/wire.ts'
import { beginWrite, type Call } from '../../../roles/server/writes.ts'
import * as operations from '../../operations/items.ts'
import { readPicture } from '../../pictures/read.ts'
import type { SellerOptions } from '../options.ts'
import { editMessage, itemReply, refuseField } from './messages.ts'

export function addEdits(api: Api, options: SellerOptions): void {
  addFieldsAndUnits(api, options)
  addPictures(api, options)
}

function addFieldsAndUnits(api: Api, options: SellerOptions): void {
  const {
    groups: { products },
    config,
  } = options
  api.operation(operations.editItem(config), async ({ request, params, body, deadline }) => {
    const { itemId, ...editor } = await editOf({ request, params, deadline }, options)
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
  })
  api.operation(operations.changeUnits, async ({ request, params, body, deadline }) => {
    const edit = await editOf({ request, params, deadline }, options)
    const change = (context: WriteContext) =>
      products.changeUnits({ ...edit, context, change: body.change }, { deadline })
    return itemReply(await alsoAfterUpgrade(change, { request, ...edit }, config))
  })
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

function addPictures(api: Api, options: SellerOptions): void {
  const { products } = options.groups
  const { picturesMaxBytes, picturesInRowsMaxBytes } = options.config
  const limits = { picturesMaxBytes: picturesInRowsMaxBytes, bucketMaxBytes: picturesMaxBytes }
  const upload = async (
    command: 'setPicture' | 'addPicture',
    input: RouteInput<Pick<typeof operations.setPicture, 'params' | 'body'>>,
  ): Promise<Reply<ItemBody>> => {
    const { body, deadline } = input
    const edit = await editOf(input, options)
    const picture = readPicture(body.base64)
    return itemReply(await products[command]({ ...edit, picture, ...limits }, { deadline }))
  }
  api.operation(operations.setPicture, (input) => upload('setPicture', input))
  api.operation(operations.addPicture, (input) => upload('addPicture', input))
  api.operation(operations.removePicture, async (input) =>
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
