/** The REST operations that import and export need: all items in full, and the limits of new ones. */
import { z } from 'zod'
import type { Item__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { fromOne, page } from '../../../roles/api/bodies.ts'
import * as field from '../../../roles/api/fields.ts'
import { ownItemBody, pageBody } from '../../../roles/server/wire.ts'
import { type CatalogueItem, catalogueItem } from '../../api/bodies.ts'
import type { SellerOptions } from '../options.ts'

export function addCatalogue(api: Api, { groups, sessions, config }: SellerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/catalogue',
      id: 'listCatalogue',
      tag: 'Items',
      summary: 'List your items with their descriptions and their stock, oldest first',
      session: true,
      query: z.strictObject({ cursor: field.page.cursor }),
      replies: { 200: { description: 'Up to 250 items', schema: page(catalogueItem) } },
    },
    async ({ request, query: { cursor = '' }, deadline }) => {
      const address = clientAddressOf(request)
      const { items, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) => {
        const context = { address, accountId: sellerId }
        return groups.products.listCatalogue({ context, sellerId, cursor }, { deadline })
      })
      return { body: pageBody(request, items.map(catalogueBody), nextCursor) }
    },
  )
  const limit = (example: number) => fromOne.meta({ examples: [example] })
  const limits = z.object({
    itemNameMax: limit(200),
    keywordsMax: limit(20),
    keywordLengthMax: limit(40),
  })
  api.operation(
    {
      method: 'get',
      path: '/v1/item-limits',
      id: 'showItemLimits',
      tag: 'Items',
      summary: 'Show how long the name and the keywords of an item may be in this marketplace',
      replies: { 200: { description: 'Lengths are in characters', schema: limits } },
    },
    async () => ({ body: config.itemLimits }),
  )
}

export function catalogueBody(item: Item__Output): CatalogueItem {
  const { warehouse = item.quantity, countId } = item.stock ?? {}
  return { ...ownItemBody(item), version: item.version, warehouse, ...(countId && { countId }) }
}
