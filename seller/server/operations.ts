/**
 * The REST operations for sellers. They validate requests, call the products group and build
 * responses. The group decides everything that depends on stored data.
 */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { fitsVersion9, type Sale__Output } from '../../db-products/api.ts'
import type { Api } from '../../platform/http/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import * as bodies from '../../roles/api/bodies.ts'
import { addCategories } from '../../roles/server/categories.ts'
import * as field from '../../roles/api/fields.ts'
import { writeContext } from '../../roles/server/groups.ts'
import {
  etagHeader,
  etagOf,
  moneyOf,
  ownItemBody,
  pageBody,
  ratingBody,
  timeOf,
} from '../../roles/server/wire.ts'
import { type SaleBody, sale } from '../api/bodies.ts'
import { addBatches } from './items/batch.ts'
import { addCatalogue } from './catalogue.ts'
import { addEdits, itemParams } from './items/edits.ts'
import { itemReply, newItemMessage, refuseField } from './items/messages.ts'
import { itemRequest } from '../api/item-requests.ts'
import { addRefunds } from './refunds.ts'
import { keyOf, type SellerOptions } from './options.ts'
import { addStores } from './stores/operations.ts'

const availabilities = { all: 'ALL', onSale: 'ON_SALE', soldOut: 'SOLD_OUT' } as const

export function addSellerOperations(api: Api, options: SellerOptions): void {
  addOwnItems(api, options)
  addBatches(api, options)
  addEdits(api, options)
  addLists(api, options)
  addCatalogue(api, options)
  addCategories(api, options.config)
  addRefunds(api, options)
  addStores(api, options)
}

function addOwnItems(api: Api, { groups, sessions, config }: SellerOptions): void {
  const { products } = groups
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
    async ({ request, body, deadline }) => {
      const session = await sessions.check(request, deadline)
      const context = writeContext(keyOf(request, session, config), 'create')
      const item = newItemMessage(body)
      const limits = { itemsMax: config.itemsMax, nameMax: config.itemLimits.itemNameMax }
      const create = fitsVersion9(item) && item.sku === '' ? 'createItem' : 'createDetailedItem'
      const asked = { ...item, ...limits, context, sellerId: session.account.id }
      return itemReply(await products[create](asked, { deadline }).catch(refuseField), 201)
    },
  )
  api.operation(
    {
      method: 'get',
      path: '/v1/items/{id}',
      id: 'showItem',
      tag: 'Items',
      summary: 'Get one of your items',
      session: true,
      params: itemParams,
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

function addLists(api: Api, { groups, sessions }: SellerOptions): void {
  const { products } = groups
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
      const asked = { availability: availabilities[query.availability], cursor, limit }
      const address = clientAddressOf(request)
      const { items, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) => {
        const context = { address, accountId: sellerId }
        return products.listSellerItems({ ...asked, context, sellerId }, { deadline })
      })
      return { body: pageBody(request, items.map(ownItemBody), nextCursor) }
    },
  )
  api.operation(
    {
      method: 'get',
      path: '/v1/sales',
      id: 'listSales',
      tag: 'Sales',
      summary: 'List your sales, newest first',
      session: true,
      query: z.strictObject(field.page),
      replies: { 200: { description: 'A page of sales', schema: bodies.page(sale) } },
    },
    async ({ request, query, deadline }) => {
      const { limit, cursor = '' } = query
      const { sales, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) =>
        products.listSales({ context: {}, sellerId, cursor, limit }, { deadline }),
      )
      return { body: pageBody(request, sales.map(saleBody), nextCursor) }
    },
  )
  api.operation(
    {
      method: 'get',
      path: '/v1/me/rating',
      id: 'showRating',
      tag: 'Sales',
      summary: 'Get your votes and the number of units you have sold',
      session: true,
      replies: { 200: { description: 'The rating', schema: bodies.rating } },
    },
    async ({ request, deadline }) => {
      const rating = await sessions.checkAndRead(request, deadline, (sellerId) =>
        products.getSellerRating({ context: {}, sellerId }, { deadline }),
      )
      return { body: ratingBody(rating) }
    },
  )
}

function saleBody(sale: Sale__Output): SaleBody {
  const { purchaseId, itemId, name, quantity, refunded, returned } = sale
  const price = moneyOf(sale.price)
  const soldAt = timeOf(sale.soldAtMs)
  return {
    id: String(sale.id),
    purchaseId,
    itemId,
    name,
    quantity,
    price,
    soldAt,
    refunded,
    returned,
  }
}
