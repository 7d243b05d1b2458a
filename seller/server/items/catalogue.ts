/**
 * Handles the operations that import and export need: all items in full, and the limits of new
 * ones.
 */
import type { Item__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { ownItemBody, pageBody } from '../../../roles/server/wire.ts'
import type { CatalogueItem } from '../../api/bodies.ts'
import * as operations from '../../api/operations/items.ts'
import type { SellerOptions } from '../options.ts'

export function addCatalogue(api: Api, { groups, sessions, config }: SellerOptions): void {
  api.operation(operations.listCatalogue, async ({ request, query: { cursor = '' }, deadline }) => {
    const address = clientAddressOf(request)
    const { items, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) => {
      const context = { address, accountId: sellerId }
      return groups.products.listCatalogue({ context, sellerId, cursor }, { deadline })
    })
    return { body: pageBody(request, items.map(catalogueBody), nextCursor) }
  })
  api.operation(operations.showItemLimits, async () => ({ body: config.itemLimits }))
}

export function catalogueBody(item: Item__Output): CatalogueItem {
  const { warehouse = item.quantity, countId, lastCount, owed = 0 } = item.stock ?? {}
  return {
    ...ownItemBody(item),
    version: item.version,
    warehouse,
    ...(countId && { countId }),
    ...(lastCount && { lastCount }),
    owed,
  }
}
