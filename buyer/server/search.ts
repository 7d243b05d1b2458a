/** `GET /v1/items`: searches the items for sale. It needs no account. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import type { Item__Output, SearchRequest } from '../../db-products/api.ts'
import type { Api } from '../../platform/http/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { conditions, given, itemBody, moneyOf, pageBody } from '../../roles/server/wire.ts'
import { type FoundItemBody, foundItem, sorts } from '../api/bodies.ts'
import { browse } from './catalog.ts'
import type { BuyerOptions } from './options.ts'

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

export function addSearch(api: Api, { groups, sessions }: BuyerOptions): void {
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
      const search = searchRequest(query)
      const address = clientAddressOf(request)
      const found = await browse(sessions, { request, deadline }, (accountId) =>
        groups.products.search({ ...search, context: { address, accountId } }, { deadline }),
      )
      // Older replicas ignore these two, and would answer another question. They have no listings.
      if (!found.counts && (search.sort !== 'BEST' || 'sellerId' in search)) {
        const message = 'Sorting and searching by seller need an upgrade that is under way'
        throw new AppError('UNAVAILABLE', { message, details: { awaitsUpgrade: true } })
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
    ...given({ category, minPrice, maxPrice, sellerId: seller }),
    ...(condition && { condition: conditions[condition] }),
  }
}

function foundItemBody(item: Item__Output): FoundItemBody {
  if (!item.offered) return itemBody(item)
  const { variants, minPrice, maxPrice } = item.offered
  const offered = { variants, minPrice: moneyOf(minPrice), maxPrice: moneyOf(maxPrice) }
  return { ...itemBody(item), offered }
}
