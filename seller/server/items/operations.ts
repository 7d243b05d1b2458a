/** The REST operations that put up one item, show one, and list them. */
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { fitsVersion9 } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import * as bodies from '../../../roles/api/bodies.ts'
import * as field from '../../../roles/api/fields.ts'
import { etagHeader, etagOf, ownItemBody, pageBody } from '../../../roles/server/wire.ts'
import { beginWrite } from '../../../roles/server/writes.ts'
import { itemRequest } from '../../api/item-requests.ts'
import type { SellerOptions } from '../options.ts'
import { itemReply, newItemMessage, refuseField } from './messages.ts'

export function addItems(api: Api, options: SellerOptions): void {
  addCreateItem(api, options)
  addShowItem(api, options)
  addListItems(api, options)
}

function addCreateItem(api: Api, options: SellerOptions): void {
  const { groups, config } = options
  api.operation(
    {
      method: 'post',
      path: '/v1/items',
      id: 'createItem',
      tag: 'Items',
      summary: 'Put an item up for sale',
      session: true,
      idempotent: true,
      body: itemRequest(config),
      replies: {
        201: {
          description: 'The new item, with its id',
          schema: bodies.item,
          headers: { ...etagHeader, Location: 'The path of the item' },
        },
      },
      problems: ['ID_TAKEN', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
    },
    async (call) => {
      const { body, deadline } = call
      const { accountId: sellerId, context } = await beginWrite(call, options, 'create')
      const item = newItemMessage(body)
      const limits = { itemsMax: config.itemsMax, nameMax: config.itemLimits.itemNameMax }
      const create = fitsVersion9(item) && item.sku === '' ? 'createItem' : 'createDetailedItem'
      const request = { ...item, ...limits, context, sellerId }
      return itemReply(await groups.products[create](request, { deadline }).catch(refuseField), 201)
    },
  )
}

function addShowItem(api: Api, { groups: { products }, sessions }: SellerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/items/{id}',
      id: 'showItem',
      tag: 'Items',
      summary: 'Get one of your items',
      session: true,
      params: field.itemParams,
      replies: {
        200: { description: 'The item', schema: bodies.item, headers: etagHeader },
      },
      problems: ['ITEM_NOT_FOUND'],
    },
    async ({ request, params, deadline }) => {
      const { items } = await sessions.checkAndRead(request, deadline, (sellerId) =>
        products.getItems({ context: {}, ids: [params.id], sellerId, inFull: true }, { deadline }),
      )
      const item = items[0]
      if (item === undefined) {
        throw new AppError('ITEM_NOT_FOUND', { message: `You have no item ${params.id}.` })
      }
      return { body: ownItemBody(item), headers: { ETag: etagOf(item) } }
    },
  )
}

const availabilities = { all: 'ALL', onSale: 'ON_SALE', soldOut: 'SOLD_OUT' } as const

function addListItems(api: Api, { groups: { products }, sessions }: SellerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/items',
      id: 'listItems',
      tag: 'Items',
      summary: 'List your items, newest first',
      session: true,
      query: z.strictObject({
        ...field.page,
        availability: z
          .enum(['all', 'onSale', 'soldOut'], { error: 'must be all, onSale or soldOut' })
          .default('all'),
      }),
      replies: { 200: { description: 'A page of items', schema: bodies.page(bodies.item) } },
      problems: ['TOO_BROAD'],
    },
    async ({ request, query, deadline }) => {
      const { limit, cursor = '' } = query
      const fields = { availability: availabilities[query.availability], cursor, limit }
      const address = clientAddressOf(request)
      const { items, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) => {
        const context = { address, accountId: sellerId }
        return products.listSellerItems({ ...fields, context, sellerId }, { deadline })
      })
      return { body: pageBody(request, items.map(ownItemBody), nextCursor) }
    },
  )
}
