/** The REST operations for finding items. They need no account. */
import { z } from 'zod'
import type { SearchRequest } from '../../db-products/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { conditions, given, itemBody, pageBody } from '../../roles/server/wire.ts'
import { foundItem, sorts } from '../api/bodies.ts'
import { browse, foundItemBody } from '../server/catalog.ts'
import { newArrivals } from '../server/new-arrivals.ts'
import type { BuyerServer } from '../server/options.ts'

const define = operationsOf<BuyerServer>('Items')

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

export const searchItems = define({
  route: 'GET /v1/items',
  summary: 'Search the items for sale. Without words, the newest come first',
  session: 'optional',
  query: searchQuery,
  replies: {
    200: {
      description: 'A page of items, in the order of `sort`',
      schema: bodies.page(foundItem).extend({ partial, incomplete }),
    },
  },
  async run({ request, query, deadline }, { groups, sessions }) {
    const search = searchRequest(query)
    const address = clientAddressOf(request)
    const found = await browse(sessions, { request, deadline }, (accountId) =>
      groups.products.search({ ...search, context: { address, accountId } }, { deadline }),
    )
    const page = pageBody(request, found.items.map(foundItemBody), found.nextCursor)
    const notes = {
      ...(found.partial && { partial: true as const }),
      ...(found.lacksGroups && { incomplete: true as const }),
    }
    return { body: { ...page, ...notes } }
  },
})

const wireSorts = {
  best: 'BEST',
  newest: 'NEWEST',
  oldest: 'OLDEST',
  priceAsc: 'PRICE_ASC',
  priceDesc: 'PRICE_DESC',
} as const

function searchRequest(query: z.output<typeof searchQuery>): SearchRequest {
  const { category, keyword = [], condition, minPrice, maxPrice, seller, cursor = '' } = query
  return {
    keywords: keyword,
    cursor,
    limit: query.limit,
    sort: wireSorts[query.sort],
    grouped: query.variants === 'grouped',
    ...given({ category, minPrice, maxPrice, sellerId: seller }),
    ...(condition && { condition: conditions[condition] }),
  }
}

export const listNewArrivals = define({
  route: 'GET /v1/new-arrivals',
  summary: 'List new listings. The shops take turns, and none has more than a third of the places',
  description: 'If only one shop sells anything, it has all places.',
  session: 'optional',
  query: z.strictObject({ limit: field.page.limit }),
  replies: {
    200: { description: 'The listings', schema: z.object({ items: z.array(foundItem) }) },
  },
  async run({ request, query: { limit }, deadline }, { groups, sessions }) {
    const address = clientAddressOf(request)
    const items = await browse(sessions, { request, deadline }, (accountId) =>
      newArrivals(limit, async (withoutSellers) => {
        const search = { context: { address, accountId }, grouped: true, limit, withoutSellers }
        return (await groups.products.search(search, { deadline })).items
      }),
    )
    return { body: { items: items.map(foundItemBody) } }
  },
})

const ranking = {
  200: { description: 'The best first', schema: z.object({ items: z.array(bodies.item) }) },
}

export const listBestsellers = define({
  route: 'GET /v1/bestsellers',
  summary: 'List the items for sale that had the most units in the latest 1,000 sales',
  session: 'optional',
  query: z.strictObject({ limit: field.page.limit }),
  replies: ranking,
  async run({ request, query: { limit }, deadline }, { groups, sessions }) {
    const address = clientAddressOf(request)
    const { items } = await browse(sessions, { request, deadline }, (accountId) =>
      groups.products.listBestsellers({ context: { address, accountId }, limit }, { deadline }),
    )
    return { body: { items: items.map(itemBody) } }
  },
})

const wrongCount = { error: 'must be given 1 to 100 times' }

const itemIds = z
  .preprocess(
    (value) => (typeof value === 'string' ? [value] : value),
    z.array(field.itemId, wrongCount).min(1, wrongCount).max(100, wrongCount),
  )
  .meta({ description: 'Repeat it for all items of a cart.', examples: [['3-1042']] })

export const listBoughtTogether = define({
  route: 'GET /v1/bought-together',
  summary: 'List up to three other items for sale that most buyers have bought with these',
  session: 'optional',
  query: z.strictObject({ item: itemIds }),
  replies: ranking,
  async run({ request, query: { item: ids }, deadline }, { groups, sessions }) {
    const address = clientAddressOf(request)
    const { items } = await browse(sessions, { request, deadline }, (accountId) =>
      groups.products.listBoughtTogether({ context: { address, accountId }, ids }, { deadline }),
    )
    return { body: { items: items.map(itemBody) } }
  },
})
