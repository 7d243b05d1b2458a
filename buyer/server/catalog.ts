/** REST operations for finding items, and looking at them and their sellers. They need no account. */
import type { Request } from 'express'
import { z } from 'zod'
import type { RequestDeadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import type { Item__Output, SearchRequest } from '../../db-products/api.ts'
import type { Api } from '../../platform/http/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import type { Sessions } from '../../roles/server/sessions.ts'
import {
  etagHeader,
  etagOf,
  itemBody,
  moneyOf,
  pageBody,
  ratingBody,
} from '../../roles/server/wire.ts'
import { type FoundItemBody, foundItem, sellerRating, sorts } from '../api/bodies.ts'
import type { BuyerOptions } from './operations.ts'

const itemParams = z.strictObject({ id: field.itemId })
const conditions = { new: 'NEW', used: 'USED' } as const
const wireSorts = {
  best: 'BEST',
  newest: 'NEWEST',
  oldest: 'OLDEST',
  priceAsc: 'PRICE_ASC',
  priceDesc: 'PRICE_DESC',
} as const

const searchQuery = z
  .strictObject({
    ...field.page,
    category: field.categoryText.optional(),
    keyword: field.searchTexts.meta({
      description: 'Any words, or a whole title. May be repeated.',
      examples: [['red shoe']],
    }),
    condition: field.condition.optional(),
    minPrice: field.amountText.optional(),
    maxPrice: field.amountText.optional(),
    seller: field.sellerId.optional().meta({
      description: 'Only the items of this seller. 0: the marketplace itself and its partners.',
    }),
    sort: z
      .enum(sorts, { error: `must be one of ${sorts.join(', ')}` })
      .default('best')
      .meta({
        description:
          'Without words, `best` is `newest`. With words, the other orders have only the items ' +
          'that match them best.',
      }),
    variants: z
      .enum(['grouped', 'separate'], { error: 'must be "grouped" or "separate"' })
      .default('separate')
      .meta({ description: '`grouped`: each listing once, as its best variant.' }),
  })
  .refine(
    ({ minPrice, maxPrice }) =>
      minPrice === undefined || maxPrice === undefined || minPrice <= maxPrice,
    { path: ['maxPrice'], error: 'must not be below minPrice' },
  )

const partial = z.literal(true).optional().meta({
  description: 'Too many items have these words to look at all of them. Better matches may exist.',
})

const incomplete = z.literal(true).optional().meta({
  description: 'A part of the marketplace cannot be reached at the moment. Its items are missing.',
})

export function addCatalogOperations(api: Api, options: BuyerOptions): void {
  addSearch(api, options)
  addBestsellers(api, options)
  addBoughtTogether(api, options)
  addShowItem(api, options)
  addSellerRating(api, options)
}

/** Anybody may look around, as account 0. For buyers it counts as activity in their session. */
function browse<T>(
  sessions: Sessions,
  { request, deadline }: { readonly request: Request; readonly deadline: RequestDeadline },
  read: (accountId: number) => Promise<T>,
): Promise<T> {
  if (request.headers.authorization === undefined) return read(0)
  return sessions.checkAndRead(request, deadline, read)
}

function addSearch(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/items',
      id: 'searchItems',
      tag: 'Items',
      summary: 'Search the items for sale. Without words, the newest come first',
      session: 'optional',
      query: searchQuery,
      replies: {
        200: {
          description: 'A page of items, in the order of `sort`',
          schema: bodies.page(foundItem).extend({ partial, incomplete }),
        },
      },
    },
    async ({ request, query, deadline }) => {
      const asked = searchRequest(query)
      const address = clientAddressOf(request)
      const found = await browse(sessions, { request, deadline }, (accountId) =>
        groups.products.search({ ...asked, context: { address, accountId } }, { deadline }),
      )
      // Older replicas ignore these two, and would answer another question. They have no listings.
      if (!found.counts && (asked.sort !== 'BEST' || 'sellerId' in asked)) {
        const message = 'Sorting and searching by seller need an upgrade that is under way'
        throw new AppError('UNAVAILABLE', { message })
      }
      const page = pageBody(request, found.items.map(foundItemBody), found.nextCursor)
      const notes = {
        ...(found.partial && { partial: true }),
        ...(found.lacksGroups && { incomplete: true }),
      }
      return { body: { ...page, ...notes } }
    },
  )
}

function searchRequest(query: z.output<typeof searchQuery>): SearchRequest {
  const { category, keyword = [], condition, minPrice, maxPrice, seller, cursor = '' } = query
  return {
    keywords: keyword,
    cursor,
    limit: query.limit,
    sort: wireSorts[query.sort],
    grouped: query.variants === 'grouped',
    ...(category === undefined ? {} : { category }),
    ...(condition === undefined ? {} : { condition: conditions[condition] }),
    ...(minPrice === undefined ? {} : { minPrice }),
    ...(maxPrice === undefined ? {} : { maxPrice }),
    ...(seller === undefined ? {} : { sellerId: seller }),
  }
}

function foundItemBody(item: Item__Output): FoundItemBody {
  if (!item.offered) return itemBody(item)
  const { variants, minPrice, maxPrice } = item.offered
  const offered = { variants, minPrice: moneyOf(minPrice), maxPrice: moneyOf(maxPrice) }
  return { ...itemBody(item), offered }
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
      replies: {
        200: { description: 'The best first', schema: z.object({ items: z.array(bodies.item) }) },
      },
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
      replies: {
        200: { description: 'The best first', schema: z.object({ items: z.array(bodies.item) }) },
      },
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

function addShowItem(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/items/{id}',
      id: 'showItem',
      tag: 'Items',
      summary: 'Show an item, even if it is sold out',
      session: 'optional',
      params: itemParams,
      replies: {
        200: { description: 'The item', schema: bodies.item, headers: etagHeader },
      },
      problems: ['ITEM_NOT_FOUND'],
    },
    async ({ request, params, deadline }) => {
      const { items } = await browse(sessions, { request, deadline }, () =>
        groups.products.getItems({ context: {}, ids: [params.id], inFull: true }, { deadline }),
      )
      const item = items[0]
      if (item === undefined) throw itemNotFound(params.id)
      return { body: itemBody(item), headers: { ETag: etagOf(item) } }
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
      const seller = { context: {}, role: 'SELLER', id: params.id } as const
      const [holder, rating] = await browse(sessions, { request, deadline }, () =>
        Promise.all([
          // A seller who does not exist gets 404, not zeros.
          params.id === HOUSE_SELLER
            ? undefined
            : groups.customers.getAccount(seller, { deadline }),
          groups.products.getSellerRating({ context: {}, sellerId: params.id }, { deadline }),
        ]),
      )
      return { body: { ...ratingBody(rating), name: holder?.account?.name } }
    },
  )
}

export function itemNotFound(id: string): AppError {
  return new AppError('ITEM_NOT_FOUND', { message: `There is no item ${id}.` })
}
