/** The REST operations for imports and exports: all items in full, and the limits of new ones. */
import { z } from 'zod'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { pageBody } from '../../roles/server/wire.ts'
import { catalogueItem } from '../api/bodies.ts'
import { catalogueBody } from '../server/items/catalogue.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Items')

export const listCatalogue = define({
  route: 'GET /v1/catalogue',
  summary: 'List your items with their descriptions and their stock, oldest first',
  session: true,
  query: z.strictObject({ cursor: field.page.cursor }),
  replies: { 200: { description: 'Up to 250 items', schema: bodies.page(catalogueItem) } },
  async run({ request, query: { cursor = '' }, deadline }, { groups, sessions }) {
    const address = clientAddressOf(request)
    const { items, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) => {
      const context = { address, accountId: sellerId }
      return groups.products.listCatalogue({ context, sellerId, cursor }, { deadline })
    })
    return { body: pageBody(request, items.map(catalogueBody), nextCursor) }
  },
})

const limit = (example: number) => bodies.fromOne.meta({ examples: [example] })

const limits = z.object({
  itemNameMax: limit(200),
  keywordsMax: limit(20),
  keywordLengthMax: limit(40),
})

export const showItemLimits = define({
  route: 'GET /v1/item-limits',
  summary: 'Show how long the name and the keywords of an item may be in this marketplace',
  replies: { 200: { description: 'Lengths are in characters', schema: limits } },
  run: async (_, { config }) => ({ body: config.itemLimits }),
})
