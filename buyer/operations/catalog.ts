/** The REST operations for finding and showing items and their sellers. */
import { z } from 'zod'
import { defineOperation } from '../../platform/http/operation.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { shippingTerms } from '../../roles/api/orders.ts'
import { foundItem, sellerRating, sorts } from '../api/bodies.ts'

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

export const searchItems = defineOperation({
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
})

const ranking = {
  200: { description: 'The best first', schema: z.object({ items: z.array(bodies.item) }) },
}

export const listBestsellers = defineOperation({
  method: 'get',
  path: '/v1/bestsellers',
  id: 'listBestsellers',
  tag: 'Items',
  summary: 'List the items for sale that had the most units in the latest 1,000 sales',
  session: 'optional',
  query: z.strictObject({ limit: field.page.limit }),
  replies: ranking,
})

export const listNewArrivals = defineOperation({
  method: 'get',
  path: '/v1/new-arrivals',
  id: 'listNewArrivals',
  tag: 'Items',
  summary: 'List new listings. The shops take turns, and none has more than a third of the places',
  description: 'If only one shop sells anything, it has all places.',
  session: 'optional',
  query: z.strictObject({ limit: field.page.limit }),
  replies: {
    200: { description: 'The listings', schema: z.object({ items: z.array(foundItem) }) },
  },
})

const wrongCount = { error: 'must be given 1 to 100 times' }

const itemIds = z
  .preprocess(
    (value) => (typeof value === 'string' ? [value] : value),
    z.array(field.itemId, wrongCount).min(1, wrongCount).max(100, wrongCount),
  )
  .meta({ description: 'Repeat it for all items of a cart.', examples: [['3-1042']] })

export const listBoughtTogether = defineOperation({
  method: 'get',
  path: '/v1/bought-together',
  id: 'listBoughtTogether',
  tag: 'Items',
  summary: 'List up to three other items for sale that most buyers have bought with these',
  session: 'optional',
  query: z.strictObject({ item: itemIds }),
  replies: ranking,
})

export const showItem = defineOperation({
  method: 'get',
  path: '/v1/items/{id}',
  id: 'showItem',
  tag: 'Items',
  summary: 'Show an item, even if it is sold out',
  session: 'optional',
  params: field.itemParams,
  replies: {
    200: { description: 'The item', schema: bodies.item, headers: bodies.etagHeader },
  },
  problems: ['ITEM_NOT_FOUND'],
})

export const showSellerRating = defineOperation({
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
})

export const showSellerShipping = defineOperation({
  method: 'get',
  path: '/v1/sellers/{id}/shipping',
  id: 'showSellerShipping',
  tag: 'Orders',
  summary: 'Show where a seller ships to and for how much, and where buyers can collect',
  session: 'optional',
  params: z.strictObject({ id: field.sellerId }),
  replies: { 200: { description: 'The terms', schema: shippingTerms } },
  problems: ['ACCOUNT_NOT_FOUND'],
})
