/** Handles the operations of sellers for their stores. Those of tills have their own files. */
import { storeLimits } from '../../../common/stores.ts'
import type { JsonList__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { tokenHash } from '../../../roles/server/sessions.ts'
import { given, pageBody } from '../../../roles/server/wire.ts'
import { beginWrite, type Call } from '../../../roles/server/writes.ts'
import * as operations from '../../operations/stores.ts'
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

/** Checks the session. Returns what each write begins with, and a key in case it needs one. */
async function begin(call: Call, options: SellerOptions) {
  const { accountId: sellerId, context, idempotency } = await beginWrite(call, options, 'store')
  // Derived, so that a repeat gets the same key although the group has only its hash.
  const key = idempotency.requestIdFor('key of the till')
  return { seller: { context, sellerId }, key, keyHash: tokenHash(key).toString('hex') }
}

function addOpening(api: Api, options: SellerOptions): void {
  const { products } = options.groups
  api.operation(operations.openStore, async ({ request, body, deadline }) => {
    const { seller, key, keyHash } = await begin({ request, deadline }, options)
    const {
      name,
      answerWithinSeconds = storeLimits.answerWithinSeconds.usual,
      waitSeconds = storeLimits.waitSeconds.usual,
    } = body
    const store = { ...seller, name, keyHash, answerWithinSeconds, waitSeconds }
    const { json, replayed } = await products.openStore(store, { deadline })
    return { status: 201, body: { id: JSON.parse(json).id, key }, replayed }
  })
  api.operation(operations.replaceStoreKey, async ({ request, params: { id }, deadline }) => {
    const { seller, key, keyHash } = await begin({ request, deadline }, options)
    const change = { ...seller, storeId: id, keyHash }
    const { replayed } = await products.changeStore(change, { deadline })
    return { body: { id, key }, replayed }
  })
}

function addChanges(api: Api, options: SellerOptions): void {
  const { products } = options.groups
  api.operation(
    operations.changeStore,
    async ({ request, params: { id: storeId }, body, deadline }) => {
      const { seller } = await begin({ request, deadline }, options)
      const change = { ...seller, storeId, ...given(body) }
      return { replayed: (await products.changeStore(change, { deadline })).replayed }
    },
  )
  api.operation(
    operations.setStock,
    async ({ request, params: { id: storeId }, body, deadline }) => {
      const { seller } = await begin({ request, deadline }, options)
      const units = { ...seller, storeId, ...given(body) }
      const { json, replayed } = await products.setStock(units, { deadline })
      return { body: JSON.parse(json), replayed }
    },
  )
}

function addEnding(api: Api, options: SellerOptions): void {
  api.operation(operations.endOrder, async ({ request, params: { id }, body, deadline }) => {
    const { seller } = await begin({ request, deadline }, options)
    const { json, replayed } = await options.groups.products.endOrder(
      { ...seller, ...body, id },
      { deadline },
    )
    return { status: JSON.parse(json).isRequested ? 202 : 204, replayed }
  })
}

function addLists(api: Api, { groups: { products }, sessions }: SellerOptions): void {
  const list = async (
    { request, deadline }: Call,
    ask: (sellerId: number) => Promise<JsonList__Output>,
  ) => {
    const { json, nextCursor } = await sessions.checkAndRead(request, deadline, ask)
    const entries = json.map((entry) => JSON.parse(entry))
    return { body: pageBody(request, entries, nextCursor) }
  }
  api.operation(operations.listStores, (input) =>
    list(input, (sellerId) => products.listStores({ sellerId }, input)),
  )
  api.operation(operations.listStock, (input) =>
    list(input, (sellerId) => products.listStock({ ...given(input.query), sellerId }, input)),
  )
  api.operation(operations.listStoreOrders, (input) => {
    const request = { ...given(input.query), onlyOpen: input.query.show === 'open' }
    return list(input, (sellerId) => products.listStoreOrders({ ...request, sellerId }, input))
  })
  api.operation(operations.listReceipts, (input) => {
    const request = { ...given(input.query), storeId: input.params.id }
    return list(input, (sellerId) => products.listReceipts({ ...request, sellerId }, input))
  })
}
