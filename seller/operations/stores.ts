/** The REST operations for a seller's stores. */
import { z, type ZodType } from 'zod'
import { orderEndings } from '../../common/stores.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import { page } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { flag, force } from '../../roles/api/order-fields.ts'
import * as bodies from '../api/store-bodies.ts'

const write = { tag: 'Stores', session: true, idempotent: true } as const

export const openStore = defineOperation({
  ...write,
  method: 'post',
  path: '/v1/stores',
  id: 'openStore',
  summary: 'Open a store: a shop on the street, with a till',
  body: bodies.storeSettings,
  replies: { 201: { description: 'Its number, and its key', schema: bodies.storeKey } },
  problems: ['QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
})

const params = z.strictObject({ id: field.storeId })

export const replaceStoreKey = defineOperation({
  ...write,
  method: 'post',
  path: '/v1/stores/{id}/key',
  id: 'replaceStoreKey',
  summary: 'Make a new key for the till. The old one stops working',
  description: 'A key belongs to the first till that uses it, so another till needs a new one.',
  params,
  replies: { 200: { description: 'The new key', schema: bodies.storeKey } },
  problems: ['STORE_NOT_FOUND', 'IDEMPOTENCY_MISMATCH'],
})

export const changeStore = defineOperation({
  ...write,
  method: 'patch',
  path: '/v1/stores/{id}',
  id: 'changeStore',
  summary: 'Change the name or the time limits of a store',
  params,
  body: bodies.storeSettings.partial(),
  replies: { 204: { description: 'It is changed' } },
  problems: ['STORE_NOT_FOUND', 'IDEMPOTENCY_MISMATCH'],
})

export const setStock = defineOperation({
  ...write,
  method: 'post',
  path: '/v1/stores/{id}/stock',
  id: 'setStock',
  summary: 'Set how many units of an item a store has',
  description:
    'Units come from the warehouse, and go back to it. A number that is left out stays as it ' +
    'is. If `own` is lowered, the units are recalled: they move when the till gives them.',
  params,
  body: z.strictObject({
    itemId: field.itemId,
    own: field.unitsForSale.optional(),
    online: field.unitsForSale.optional(),
  }),
  replies: { 200: { description: 'Where the units lie now', schema: bodies.stock } },
  problems: [
    'STORE_NOT_FOUND',
    'ITEM_NOT_FOUND',
    'TOO_FEW_UNITS',
    'QUANTITY_LIMIT',
    'IDEMPOTENCY_MISMATCH',
  ],
})

export const endOrder = defineOperation({
  ...write,
  method: 'patch',
  path: '/v1/store-orders/{id}',
  id: 'endOrder',
  summary: 'Cancel an open order, or say that you have delivered it from your warehouse',
  description:
    'It concerns only this part of its order. ' +
    'The buyer of a cancelled order is refunded. An order ' +
    'that `isRestored` can be `delivered` wherever it is, and `waiting` lets it go on as usual.',
  params: z.strictObject({ id: field.orderId }),
  body: z.strictObject({
    state: z.enum(orderEndings, { error: 'must be delivered, cancelled or waiting' }),
    restock: flag.exactOptional().meta({
      description: 'False: cancelled units leave the stock. Otherwise they go back on sale.',
    }),
    force,
  }),
  replies: {
    202: { description: 'A store has accepted it, so it is cancelled when its till agrees' },
    204: { description: 'It has ended, or goes on' },
  },
  problems: ['ORDER_NOT_FOUND', 'IDEMPOTENCY_MISMATCH'],
})

const read = { tag: 'Stores', session: true, method: 'get' } as const

const pageOf = <Entry extends ZodType>(entry: Entry) => ({
  200: { description: 'A page', schema: page(entry) },
})

export const listStores = defineOperation({
  ...read,
  path: '/v1/stores',
  id: 'listStores',
  summary: 'List all your stores',
  replies: pageOf(bodies.store),
})

export const listStock = defineOperation({
  ...read,
  path: '/v1/stock',
  id: 'listStock',
  summary: 'List the items that you have handed out to stores, and where their units lie',
  query: z.strictObject({ ...field.page, item: field.itemId.optional() }),
  replies: pageOf(bodies.stock),
})

export const listStoreOrders = defineOperation({
  ...read,
  path: '/v1/store-orders',
  id: 'listStoreOrders',
  summary: 'List the online orders for items that lie in stores, newest first',
  query: z.strictObject({
    ...field.page,
    show: z.enum(['all', 'open'], { error: 'must be all or open' }).default('all'),
  }),
  replies: pageOf(bodies.storeOrder),
})

export const listReceipts = defineOperation({
  ...read,
  path: '/v1/stores/{id}/receipts',
  id: 'listReceipts',
  summary: 'List the sales at the counter that a till has reported, newest first',
  params,
  query: z.strictObject(field.page),
  replies: pageOf(bodies.receipt),
  problems: ['STORE_NOT_FOUND'],
})
