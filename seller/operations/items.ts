/** The REST operations that put up one item, show one, and list them. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { SEARCH_LENGTH_MAX } from '../../common/listings.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { etagOf, given, ownItemBody, pageBody } from '../../roles/server/wire.ts'
import { itemRequest } from '../api/item-requests.ts'
import { itemReply, newItemMessage, refuseField } from '../server/items/messages.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Items')

export const createItem = define.perServer(({ config }) =>
  define({
    route: 'POST /v1/items',
    summary: 'Put an item up for sale',
    step: 'create',
    body: itemRequest(config),
    replies: {
      201: {
        description: 'The new item, with its id',
        schema: bodies.item,
        headers: { ...bodies.etagHeader, Location: 'The path of the item' },
      },
    },
    problems: ['ID_TAKEN', 'QUANTITY_LIMIT'],
    restricted: true,
    async run({ body, deadline, accountId: sellerId, context }, { groups }) {
      const item = newItemMessage(body)
      const limits = { itemsMax: config.itemsMax, nameMax: config.itemLimits.itemNameMax }
      const request = { ...item, ...limits, context, sellerId }
      const reply = itemReply(
        await groups.products.createItem(request, { deadline }).catch(refuseField),
      )
      const headers = { ...reply.headers, Location: `/v1/items/${reply.body.id}` }
      return { ...reply, status: 201, headers }
    },
  }),
)

export const showItem = define({
  route: 'GET /v1/items/{id}',
  summary: 'Get one of your items',
  session: true,
  params: field.itemParams,
  replies: {
    200: { description: 'The item', schema: bodies.item, headers: bodies.etagHeader },
  },
  problems: ['ITEM_NOT_FOUND'],
  async run({ request, params, deadline }, { groups: { products }, sessions }) {
    const { items } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      products.getItems({ context: {}, ids: [params.id], sellerId, inFull: true }, { deadline }),
    )
    const item = items[0]
    if (item === undefined) {
      throw new AppError('ITEM_NOT_FOUND', { message: `You have no item ${params.id}.` })
    }
    return { body: ownItemBody(item), headers: { ETag: etagOf(item) } }
  },
})

const oneOf = <const Values extends readonly [string, ...string[]]>(...values: Values) =>
  z.enum(values, { error: `must be ${values.slice(0, -1).join(', ')} or ${values.at(-1)}` })

const search = z
  .string({ error: 'must be given once' })
  .max(SEARCH_LENGTH_MAX, { error: `must be at most ${SEARCH_LENGTH_MAX} characters` })
  .meta({
    description:
      'Each of its words must begin a word of the name, the SKU or the barcode. Case and accents ' +
      'do not count. An item with exactly this SKU comes first.',
    examples: ['red sho'],
  })

const availability = oneOf('all', 'onSale', 'soldOut', 'draft', 'hidden').meta({
  description:
    '`onSale`: it has units, and is no draft. `soldOut`: it has none. `hidden`: by the operator.',
})

const sort = oneOf(
  'newest',
  'oldest',
  'nameAsc',
  'nameDesc',
  'priceAsc',
  'priceDesc',
  'stockAsc',
  'stockDesc',
)

const plainLists = {
  all: 'ALL',
  onSale: 'ON_SALE',
  soldOut: 'SOLD_OUT',
  draft: undefined,
  hidden: undefined,
} as const

export const listItems = define({
  route: 'GET /v1/items',
  summary: 'List or search your items',
  session: true,
  query: z.strictObject({
    ...field.page,
    search: search.optional(),
    availability: availability.default('all'),
    category: field.categoryText.optional(),
    sort: sort.default('newest'),
  }),
  replies: { 200: { description: 'A page of items', schema: bodies.page(bodies.item) } },
  problems: ['TOO_BROAD'],
  async run({ request, query, deadline }, { groups: { products }, sessions }) {
    const { limit, cursor = '', search = '', availability, category, sort } = query
    // Replicas of every version answer the plain list, and need no index for it.
    const isPlain = search.trim() === '' && category === undefined && sort === 'newest'
    const plain = isPlain ? plainLists[availability] : undefined
    const address = clientAddressOf(request)
    const { items, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) => {
      const page = { context: { address, accountId: sellerId }, sellerId, cursor, limit }
      if (plain) return products.listSellerItems({ ...page, availability: plain }, { deadline })
      const filters = given({ search, availability, category, sort })
      return products.findSellerItems({ ...page, ...filters }, { deadline })
    })
    return { body: pageBody(request, items.map(ownItemBody), nextCursor) }
  },
})
