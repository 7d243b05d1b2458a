/** REST operations for finding items, and looking at them and their sellers. They need no account. */
import { z } from 'zod'
import { type Deadline, unlessTooOld } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { groupOfItem } from '../../common/product-groups.ts'
import type { Api } from '../../platform/http/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { shippingTerms } from '../../roles/api/orders.ts'
import type { Customers } from '../../roles/server/groups.ts'
import { shippingBody } from '../../roles/server/order-bodies.ts'
import type { Sessions } from '../../roles/server/sessions.ts'
import { etagHeader, etagOf, itemBody, ratingBody } from '../../roles/server/wire.ts'
import type { Call } from '../../roles/server/writes.ts'
import { sellerRating } from '../api/bodies.ts'
import type { CatalogueApi } from './browsing/catalogue-api.ts'
import type { BuyerOptions } from './options.ts'

export function addCatalogOperations(api: CatalogueApi, options: BuyerOptions): void {
  addBestsellers(api, options)
  addBoughtTogether(api, options)
  addShowItem(api, options)
  addSellerRating(api, options)
  addSellerShipping(api, options)
}

/**
 * Anybody may look around, as account 0. For buyers it counts as activity in their session. A read for
 * the cache is nobody's (browsing/catalogue-api.ts).
 */
export function browse<T>(
  sessions: Sessions,
  { request, deadline }: Call,
  read: (accountId: number) => Promise<T>,
): Promise<T> {
  if (request.headers.authorization === undefined || deadline.older) return read(0)
  return sessions.browse(request, deadline, read)
}

const ranking = {
  200: { description: 'The best first', schema: z.object({ items: z.array(bodies.item) }) },
}

function addBestsellers(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/bestsellers',
      id: 'listBestsellers',
      tag: 'Items',
      summary: 'List the items for sale that had the most units in the latest 1,000 sales',
      session: 'optional',
      query: z.strictObject({ limit: field.page.limit }),
      replies: ranking,
    },
    async ({ request, query: { limit }, deadline }) => {
      const address = clientAddressOf(request)
      const { items } = await browse(sessions, { request, deadline }, (accountId) =>
        groups.products.listBestsellers({ context: { address, accountId }, limit }, { deadline }),
      )
      return { body: { items: items.map(itemBody) } }
    },
  )
}

function addBoughtTogether(api: Api, { groups, sessions }: BuyerOptions): void {
  const error = 'must be given 1 to 100 times'
  const item = z
    .preprocess(
      (value) => (typeof value === 'string' ? [value] : value),
      z.array(field.itemId, { error }).min(1, { error }).max(100, { error }),
    )
    .meta({ description: 'Repeat it for all items of a cart.', examples: [['3-1042']] })
  api.operation(
    {
      method: 'get',
      path: '/v1/bought-together',
      id: 'listBoughtTogether',
      tag: 'Items',
      summary: 'List up to three other items for sale that most buyers have bought with these',
      session: 'optional',
      query: z.strictObject({ item }),
      replies: ranking,
    },
    async ({ request, query: { item: ids }, deadline }) => {
      const address = clientAddressOf(request)
      const { items } = await browse(sessions, { request, deadline }, (accountId) =>
        groups.products.listBoughtTogether({ context: { address, accountId }, ids }, { deadline }),
      )
      return { body: { items: items.map(itemBody) } }
    },
  )
}

function addShowItem(api: CatalogueApi, { groups, sessions }: BuyerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/items/{id}',
      id: 'showItem',
      tag: 'Items',
      summary: 'Show an item, even if it is sold out',
      session: 'optional',
      params: field.itemParams,
      replies: {
        200: { description: 'The item', schema: bodies.item, headers: etagHeader },
      },
      problems: ['ITEM_NOT_FOUND'],
    },
    async ({ request, params, deadline }) => {
      const fields = { ids: [params.id], inFull: true, ...(deadline.older && { withBasis: true }) }
      const { items, basis } = await browse(sessions, { request, deadline }, () =>
        groups.products.getItems({ context: {}, ...fields }, { deadline }),
      )
      const item = items[0]
      if (item === undefined) throw itemNotFound(params.id)
      return {
        body: itemBody(item),
        headers: { ETag: etagOf(item) },
        basis: basis?.position
          ? { ...basis, position: basis.position, group: groupOfItem(item.id) }
          : undefined,
      }
    },
  )
}

function addSellerRating(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/sellers/{id}/rating',
      id: 'showSellerRating',
      tag: 'Feedback',
      summary: 'Show a seller’s rating and number of items sold',
      session: 'optional',
      params: z.strictObject({ id: field.sellerId }),
      replies: {
        200: {
          description: 'The rating. Zeros for a seller without votes and sales',
          schema: sellerRating,
        },
      },
      problems: ['ACCOUNT_NOT_FOUND'],
    },
    async ({ request, params, deadline }) => {
      const [holder, rating] = await browse(sessions, { request, deadline }, () =>
        Promise.all([
          findSeller(groups.customers, params.id, deadline),
          groups.products.getSellerRating({ context: {}, sellerId: params.id }, { deadline }),
        ]),
      )
      return { body: { ...ratingBody(rating), name: holder?.account?.name } }
    },
  )
}

function addSellerShipping(api: Api, { groups, sessions, config }: BuyerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/sellers/{id}/shipping',
      id: 'showSellerShipping',
      tag: 'Orders',
      summary: 'Show where a seller ships to and for how much, and where buyers can collect',
      session: 'optional',
      params: z.strictObject({ id: field.sellerId }),
      replies: { 200: { description: 'The terms', schema: shippingTerms } },
      problems: ['ACCOUNT_NOT_FOUND'],
    },
    async ({ request, params: { id: sellerId }, deadline }) => {
      const [, terms] = await browse(sessions, { request, deadline }, () =>
        Promise.all([
          findSeller(groups.customers, sellerId, deadline),
          groups.products.getShipping(
            { context: {}, sellerId },
            { deadline: unlessTooOld(deadline) },
          ),
        ]),
      )
      return { body: shippingBody(terms, config.currency) }
    },
  )
}

/** ACCOUNT_NOT_FOUND. The products groups would answer for any seller. The marketplace has none. */
async function findSeller(customers: Customers, id: number, deadline: Deadline) {
  if (id === HOUSE_SELLER) return undefined
  return await customers.getAccount({ context: {}, role: 'SELLER', id }, { deadline })
}

export function itemNotFound(id: string): AppError {
  return new AppError('ITEM_NOT_FOUND', { message: `There is no item ${id}.` })
}
