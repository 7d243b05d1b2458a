/** The REST operations for finding and showing shops. They need no account. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { SHOP_SEARCH_LENGTH_MAX } from '../../common/shops.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { shop } from '../../roles/api/shops.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { pageBody } from '../../roles/server/wire.ts'
import { browse } from '../server/catalog.ts'
import type { BuyerServer } from '../server/options.ts'
import { findShops, type Found, readShops } from '../server/shops.ts'

const define = operationsOf<BuyerServer>('Items')

export const showShop = define({
  route: 'GET /v1/shops/{id}',
  summary: 'Show the shop of a seller',
  description: 'Sellers who are suspended, not approved yet or being deleted have none.',
  session: 'optional',
  params: z.strictObject({ id: field.sellerId }),
  replies: { 200: { description: 'The shop', schema: shop } },
  problems: ['ACCOUNT_NOT_FOUND'],
  async run({ request, params: { id }, deadline }, { groups, sessions }) {
    const [shop] = await browse(sessions, { request, deadline }, () =>
      readShops(groups.customers, [id], deadline),
    )
    if (shop !== undefined) return { body: shop }
    throw new AppError('ACCOUNT_NOT_FOUND', { message: `There is no shop ${id}.` })
  },
})

const wrongCount = { error: `must be given 1 to ${field.PAGE_LIMIT_MAX} times` }

const sellerIds = z
  .preprocess(
    (value) => (typeof value === 'string' ? [value] : value),
    z.array(field.sellerId, wrongCount).max(field.PAGE_LIMIT_MAX, wrongCount).optional(),
  )
  .meta({
    description:
      'Only the shops of these sellers, in this order and on one page, even if the directory ' +
      'leaves them out. Those that `showShop` would not find are missing. May be repeated.',
  })

const shopsQuery = z
  .strictObject({
    ...field.page,
    keyword: field.searchTexts.meta({
      description:
        'Only shops whose names have all these words, or words that begin with them. Case and ' +
        'accents do not count. Names that begin so come first. If none fits, one typo is forgiven.',
      examples: [['old town']],
    }),
    id: sellerIds,
  })
  .refine(({ id, keyword, cursor }) => id === undefined || (keyword ?? cursor) === undefined, {
    path: ['id'],
    error: 'must not be given with keyword or cursor',
  })

const incomplete = z.literal(true).optional().meta({
  description: 'A part of the marketplace cannot be asked at the moment. Shops may be missing.',
})

export const listShops = define({
  route: 'GET /v1/shops',
  summary: 'List or search the shops, by name',
  description:
    'A shop is listed if it has something for sale, or if its seller has filled in its page. ' +
    'A page may have fewer shops than `limit`, even none, although another one follows.',
  session: 'optional',
  query: shopsQuery,
  replies: {
    200: { description: 'A page of shops', schema: bodies.page(shop).extend({ incomplete }) },
  },
  async run({ request, query, deadline }, { groups, sessions }) {
    const { id: ids, keyword: texts = [], cursor = '', limit } = query
    const keyword = texts.join(' ').trim().slice(0, SHOP_SEARCH_LENGTH_MAX)
    const address = clientAddressOf(request)
    const found = await browse<Found>(sessions, { request, deadline }, async (accountId) =>
      ids === undefined
        ? findShops(groups, { context: { address, accountId }, keyword, cursor, limit }, deadline)
        : { shops: await readShops(groups.customers, ids, deadline), nextCursor: '' },
    )
    const page = pageBody(request, found.shops, found.nextCursor)
    return { body: { ...page, ...(found.lacksGroups && { incomplete: true as const }) } }
  },
})
