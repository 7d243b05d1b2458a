/** The REST operations of sellers for their stores. Those of tills have their own files. */
import { type ZodType, z } from 'zod'
import { orderEndings, storeLimits } from '../../../common/stores.ts'
import type { JsonList__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { page } from '../../../roles/api/bodies.ts'
import * as field from '../../../roles/api/fields.ts'
import { tokenHash } from '../../../roles/server/sessions.ts'
import { given, pageBody } from '../../../roles/server/wire.ts'
import { beginWrite, type Call } from '../../../roles/server/writes.ts'
import * as bodies from '../../api/store-bodies.ts'
import type { SellerOptions } from '../options.ts'
import { addAddresses } from './addresses.ts'
import { addReports } from './reports.ts'

export function addStores(api: Api, options: SellerOptions): void {
  addOpening(api, options)
  addChanges(api, options)
  addEnding(api, options)
  addLists(api, options)
  addReports(api, options)
  addAddresses(api, options)
}

const write = { tag: 'Stores', session: true, idempotent: true } as const
const params = z.strictObject({ id: field.storeId })

/** Checks the session. Returns what each write begins with, and a key in case it needs one. */
async function begin(call: Call, options: SellerOptions) {
  const { accountId: sellerId, context, idempotency } = await beginWrite(call, options, 'store')
  // Derived, so that a repeat gets the same key although the group has only its hash.
  const key = idempotency.requestIdFor('key of the till')
  return { seller: { context, sellerId }, key, keyHash: tokenHash(key).toString('hex') }
}

function addOpening(api: Api, options: SellerOptions): void {
  const { products } = options.groups
  api.operation(
    {
      ...write,
      method: 'post',
      path: '/v1/stores',
      id: 'openStore',
      summary: 'Open a store: a shop on the street, with a till',
      body: bodies.storeSettings,
      replies: { 201: { description: 'Its number, and its key', schema: bodies.storeKey } },
      problems: ['QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, body, deadline }) => {
      const { seller, key, keyHash } = await begin({ request, deadline }, options)
      const {
        name,
        answerWithinSeconds = storeLimits.answerWithinSeconds.usual,
        waitSeconds = storeLimits.waitSeconds.usual,
      } = body
      const store = { ...seller, name, keyHash, answerWithinSeconds, waitSeconds }
      const { json, replayed } = await products.openStore(store, { deadline })
      return { status: 201, body: { id: JSON.parse(json).id, key }, replayed }
    },
  )
  api.operation(
    {
      ...write,
      method: 'post',
      path: '/v1/stores/{id}/key',
      id: 'replaceStoreKey',
      summary: 'Make a new key for the till. The old one stops working',
      params,
      replies: { 200: { description: 'The new key', schema: bodies.storeKey } },
      problems: ['STORE_NOT_FOUND', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, params: { id }, deadline }) => {
      const { seller, key, keyHash } = await begin({ request, deadline }, options)
      const change = { ...seller, storeId: id, keyHash }
      const { replayed } = await products.changeStore(change, { deadline })
      return { body: { id, key }, replayed }
    },
  )
}

function addChanges(api: Api, options: SellerOptions): void {
  const { products } = options.groups
  api.operation(
    {
      ...write,
      method: 'patch',
      path: '/v1/stores/{id}',
      id: 'changeStore',
      summary: 'Change the name or the time limits of a store',
      params,
      body: bodies.storeSettings.partial(),
      replies: { 204: { description: 'It is changed' } },
      problems: ['STORE_NOT_FOUND', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, params: { id: storeId }, body, deadline }) => {
      const { seller } = await begin({ request, deadline }, options)
      const change = { ...seller, storeId, ...given(body) }
      return { replayed: (await products.changeStore(change, { deadline })).replayed }
    },
  )
  api.operation(
    {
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
    },
    async ({ request, params: { id: storeId }, body, deadline }) => {
      const { seller } = await begin({ request, deadline }, options)
      const units = { ...seller, storeId, ...given(body) }
      const { json, replayed } = await products.setStock(units, { deadline })
      return { body: JSON.parse(json), replayed }
    },
  )
}

function addEnding(api: Api, options: SellerOptions): void {
  api.operation(
    {
      ...write,
      method: 'patch',
      path: '/v1/store-orders/{id}',
      id: 'endOrder',
      summary: 'Cancel an open order, or say that you have delivered it from your warehouse',
      description:
        'It concerns only this part of its order. ' +
        'The buyer of a cancelled order is refunded, and its units are for sale again. An order ' +
        'that `isRestored` can be `delivered` wherever it is, and `waiting` lets it go on as usual.',
      params: z.strictObject({ id: field.orderId }),
      body: z.strictObject({
        state: z.enum(orderEndings, { error: 'must be delivered, cancelled or waiting' }),
      }),
      replies: { 204: { description: 'It has ended, or goes on' } },
      problems: ['ORDER_NOT_FOUND', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, params: { id }, body, deadline }) => {
      const { seller } = await begin({ request, deadline }, options)
      const { replayed } = await options.groups.products.endOrder(
        { ...seller, ...body, id },
        { deadline },
      )
      return { replayed }
    },
  )
}

const read = { tag: 'Stores', session: true, method: 'get' } as const
const pageOf = (entry: ZodType) => ({ 200: { description: 'A page', schema: page(entry) } })

function addLists(api: Api, { groups: { products }, sessions }: SellerOptions): void {
  const list = async (
    { request, deadline }: Call,
    ask: (sellerId: number) => Promise<JsonList__Output>,
  ) => {
    const { json, nextCursor } = await sessions.checkAndRead(request, deadline, ask)
    const entries = json.map((entry) => JSON.parse(entry))
    return { body: pageBody(request, entries, nextCursor) }
  }
  api.operation(
    {
      ...read,
      path: '/v1/stores',
      id: 'listStores',
      summary: 'List all your stores',
      replies: pageOf(bodies.store),
    },
    (input) => list(input, (sellerId) => products.listStores({ sellerId }, input)),
  )
  api.operation(
    {
      ...read,
      path: '/v1/stock',
      id: 'listStock',
      summary: 'List the items that you have handed out to stores, and where their units lie',
      query: z.strictObject({ ...field.page, item: field.itemId.optional() }),
      replies: pageOf(bodies.stock),
    },
    (input) =>
      list(input, (sellerId) => products.listStock({ ...given(input.query), sellerId }, input)),
  )
  const show = z.enum(['all', 'open'], { error: 'must be all or open' }).default('all')
  api.operation(
    {
      ...read,
      path: '/v1/store-orders',
      id: 'listStoreOrders',
      summary: 'List the online orders for items that lie in stores, newest first',
      query: z.strictObject({ ...field.page, show }),
      replies: pageOf(bodies.storeOrder),
    },
    (input) => {
      const request = { ...given(input.query), onlyOpen: input.query.show === 'open' }
      return list(input, (sellerId) => products.listStoreOrders({ ...request, sellerId }, input))
    },
  )
  api.operation(
    {
      ...read,
      path: '/v1/stores/{id}/receipts',
      id: 'listReceipts',
      summary: 'List the sales at the counter that a till has reported, newest first',
      params,
      query: z.strictObject(field.page),
      replies: pageOf(bodies.receipt),
      problems: ['STORE_NOT_FOUND'],
    },
    (input) => {
      const request = { ...given(input.query), storeId: input.params.id }
      return list(input, (sellerId) => products.listReceipts({ ...request, sellerId }, input))
    },
  )
}
