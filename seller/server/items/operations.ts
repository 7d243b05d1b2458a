/** Handles the operations that put up one item, show one, and list them. */
import { AppError } from '../../../common/errors.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { etagOf, given, ownItemBody, pageBody } from '../../../roles/server/wire.ts'
import { beginWrite } from '../../../roles/server/writes.ts'
import * as operations from '../../operations/items.ts'
import type { SellerOptions } from '../options.ts'
import { itemReply, newItemMessage, refuseField } from './messages.ts'

export function addItems(api: Api, options: SellerOptions): void {
  addCreateItem(api, options)
  addShowItem(api, options)
  addListItems(api, options)
}

function addCreateItem(api: Api, options: SellerOptions): void {
  const { groups, config } = options
  api.operation(operations.createItem(config), async (call) => {
    const { body, deadline } = call
    const { accountId: sellerId, context } = await beginWrite(call, options, 'create')
    const item = newItemMessage(body)
    const limits = { itemsMax: config.itemsMax, nameMax: config.itemLimits.itemNameMax }
    const request = { ...item, ...limits, context, sellerId }
    const reply = itemReply(
      await groups.products.createItem(request, { deadline }).catch(refuseField),
    )
    const headers = { ...reply.headers, Location: `/v1/items/${reply.body.id}` }
    return { ...reply, status: 201, headers }
  })
}

function addShowItem(api: Api, { groups: { products }, sessions }: SellerOptions): void {
  api.operation(operations.showItem, async ({ request, params, deadline }) => {
    const { items } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      products.getItems({ context: {}, ids: [params.id], sellerId, inFull: true }, { deadline }),
    )
    const item = items[0]
    if (item === undefined) {
      throw new AppError('ITEM_NOT_FOUND', { message: `You have no item ${params.id}.` })
    }
    return { body: ownItemBody(item), headers: { ETag: etagOf(item) } }
  })
}

const plainLists = {
  all: 'ALL',
  onSale: 'ON_SALE',
  soldOut: 'SOLD_OUT',
  draft: undefined,
  hidden: undefined,
} as const

function addListItems(api: Api, { groups: { products }, sessions }: SellerOptions): void {
  api.operation(operations.listItems, async ({ request, query, deadline }) => {
    const { limit, cursor = '', search = '', availability, category, sort } = query
    // Replicas of every version answer the plain list, and need no index for it.
    const isPlain = search.trim() === '' && category === undefined && sort === 'newest'
    const plain = isPlain ? plainLists[availability] : undefined
    const address = clientAddressOf(request)
    const { items, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) => {
      const page = { context: { address, accountId: sellerId }, sellerId, cursor, limit }
      if (plain) return products.listSellerItems({ ...page, availability: plain }, { deadline })
      const filters = given({ search, availability, category, sort })
      return products.findSellerItems({ ...page, ...filters }, { deadline })
    })
    return { body: pageBody(request, items.map(ownItemBody), nextCursor) }
  })
}
