/** The REST operations for a seller's stores. Those of tills are in tills.ts. */
import { z, type ZodType } from 'zod'
import { orderEndings, storeLimits } from '../../common/stores.ts'
import type { JsonList__Output } from '../../db-products/api.ts'
import type { Idempotency } from '../../platform/http/idempotency.ts'
import { page } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { flag, force } from '../../roles/api/order-fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { type Sessions, tokenHash } from '../../roles/server/sessions.ts'
import { given, pageBody } from '../../roles/server/wire.ts'
import type { Call } from '../../roles/server/writes.ts'
import * as bodies from '../api/store-bodies.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Stores')

/** Derived, so that a repeat gets the same key although the group has only its hash. */
function keyOfTill(idempotency: Idempotency): { readonly key: string; readonly keyHash: string } {
  const key = idempotency.requestIdFor('key of the till')
  return { key, keyHash: tokenHash(key).toString('hex') }
}

export const openStore = define({
  route: 'POST /v1/stores',
  summary: 'Open a store: a shop on the street, with a till',
  step: 'store',
  body: bodies.storeSettings,
  replies: { 201: { description: 'Its number, and its key', schema: bodies.storeKey } },
  problems: ['QUANTITY_LIMIT'],
  async run({ body, accountId: sellerId, context, idempotency, deadline }, { groups }) {
    const { key, keyHash } = keyOfTill(idempotency)
    const {
      name,
      answerWithinSeconds = storeLimits.answerWithinSeconds.usual,
      waitSeconds = storeLimits.waitSeconds.usual,
    } = body
    const store = { context, sellerId, name, keyHash, answerWithinSeconds, waitSeconds }
    const { json, replayed } = await groups.products.openStore(store, { deadline })
    return { status: 201, body: { id: JSON.parse(json).id, key }, replayed }
  },
})

const params = z.strictObject({ id: field.storeId })

export const replaceStoreKey = define({
  route: 'POST /v1/stores/{id}/key',
  summary: 'Make a new key for the till. The old one stops working',
  description: 'A key belongs to the first till that uses it, so another till needs a new one.',
  step: 'store',
  params,
  replies: { 200: { description: 'The new key', schema: bodies.storeKey } },
  problems: ['STORE_NOT_FOUND'],
  async run({ params: { id }, accountId: sellerId, context, idempotency, deadline }, { groups }) {
    const { key, keyHash } = keyOfTill(idempotency)
    const change = { context, sellerId, storeId: id, keyHash }
    const { replayed } = await groups.products.changeStore(change, { deadline })
    return { body: { id, key }, replayed }
  },
})

export const changeStore = define({
  route: 'PATCH /v1/stores/{id}',
  summary: 'Change the name or the time limits of a store',
  step: 'store',
  params,
  body: bodies.storeSettings.partial(),
  replies: { 204: { description: 'It is changed' } },
  problems: ['STORE_NOT_FOUND'],
  async run({ params, body, accountId: sellerId, context, deadline }, { groups }) {
    const change = { context, sellerId, storeId: params.id, ...given(body) }
    return { replayed: (await groups.products.changeStore(change, { deadline })).replayed }
  },
})

export const setStock = define({
  route: 'POST /v1/stores/{id}/stock',
  summary: 'Set how many units of an item a store has',
  description:
    'Units come from the warehouse, and go back to it. A number that is left out stays as it ' +
    'is. If `own` is lowered, the units are recalled: they move when the till gives them.',
  step: 'store',
  params,
  body: z.strictObject({
    itemId: field.itemId,
    own: field.unitsForSale.optional(),
    online: field.unitsForSale.optional(),
  }),
  replies: { 200: { description: 'Where the units lie now', schema: bodies.stock } },
  problems: ['STORE_NOT_FOUND', 'ITEM_NOT_FOUND', 'TOO_FEW_UNITS', 'QUANTITY_LIMIT'],
  // An item can only be removed once its stores have none of it.
  restricted: { unless: (_, { online }) => !online },
  async run({ params, body, accountId: sellerId, context, deadline }, { groups }) {
    const units = { context, sellerId, storeId: params.id, ...given(body) }
    const { json, replayed } = await groups.products.setStock(units, { deadline })
    return { body: JSON.parse(json), replayed }
  },
})

export const endOrder = define({
  route: 'PATCH /v1/store-orders/{id}',
  summary: 'Cancel an open order, or say that you have delivered it from your warehouse',
  description:
    'It concerns only this part of its order. ' +
    'The buyer of a cancelled order is refunded. An order ' +
    'that `isRestored` can be `delivered` wherever it is, and `waiting` lets it go on as usual.',
  step: 'store',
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
  problems: ['ORDER_NOT_FOUND'],
  async run({ params: { id }, body, accountId: sellerId, context, deadline }, { groups }) {
    const ending = { context, sellerId, ...body, id }
    const { json, replayed } = await groups.products.endOrder(ending, { deadline })
    return { status: JSON.parse(json).isRequested ? 202 : 204, replayed }
  },
})

const pageOf = <Entry extends ZodType>(entry: Entry) => ({
  200: { description: 'A page', schema: page(entry) },
})

/** The group answers with the JSON of each entry. */
async function list(
  { request, deadline }: Call,
  sessions: Sessions,
  ask: (sellerId: number) => Promise<JsonList__Output>,
) {
  const { json, nextCursor } = await sessions.checkAndRead(request, deadline, ask)
  const entries = json.map((entry) => JSON.parse(entry))
  return { body: pageBody(request, entries, nextCursor) }
}

export const listStores = define({
  route: 'GET /v1/stores',
  summary: 'List all your stores',
  session: true,
  replies: pageOf(bodies.store),
  run: (call, { groups: { products }, sessions }) =>
    list(call, sessions, (sellerId) => products.listStores({ sellerId }, call)),
})

export const listStock = define({
  route: 'GET /v1/stock',
  summary: 'List the items that you have handed out to stores, and where their units lie',
  session: true,
  query: z.strictObject({ ...field.page, item: field.itemId.optional() }),
  replies: pageOf(bodies.stock),
  run: (call, { groups: { products }, sessions }) =>
    list(call, sessions, (sellerId) =>
      products.listStock({ ...given(call.query), sellerId }, call),
    ),
})

export const listStoreOrders = define({
  route: 'GET /v1/store-orders',
  summary: 'List the online orders for items that lie in stores, newest first',
  session: true,
  query: z.strictObject({
    ...field.page,
    show: z.enum(['all', 'open'], { error: 'must be all or open' }).default('all'),
  }),
  replies: pageOf(bodies.storeOrder),
  run(call, { groups: { products }, sessions }) {
    const request = { ...given(call.query), onlyOpen: call.query.show === 'open' }
    return list(call, sessions, (sellerId) =>
      products.listStoreOrders({ ...request, sellerId }, call),
    )
  },
})

export const listReceipts = define({
  route: 'GET /v1/stores/{id}/receipts',
  summary: 'List the sales at the counter that a till has reported, newest first',
  session: true,
  params,
  query: z.strictObject(field.page),
  replies: pageOf(bodies.receipt),
  problems: ['STORE_NOT_FOUND'],
  run(call, { groups: { products }, sessions }) {
    const request = { ...given(call.query), storeId: call.params.id }
    return list(call, sessions, (sellerId) => products.listReceipts({ ...request, sellerId }, call))
  },
})
