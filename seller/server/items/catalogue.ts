/**
 * Handles the operations that import and export need: all items in full, and the limits of new
 * ones.
 */
import { doubtFields, type Imported } from '../../../common/listings.ts'
import type { Imported__Output, Item__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { given, ownItemBody, pageBody } from '../../../roles/server/wire.ts'
import type { CatalogueItem } from '../../api/bodies.ts'
import * as operations from '../../operations/items.ts'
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
  const { warehouse = item.quantity, countId, lastCount, owed = 0, imported } = item.stock ?? {}
  return {
    ...ownItemBody(item),
    version: item.version,
    warehouse,
    ...(countId && { countId }),
    ...(lastCount && { lastCount }),
    owed,
    ...(imported && { imported: importedBody(imported) }),
  }
}

function importedBody(message: Imported__Output): Imported {
  const { file, quantities, exportVersion, needed, isSubtracted, lowered } = message
  const doubts = doubtFields.filter((field) => message.doubts.includes(field))
  return { quantities, doubts, ...given({ file, exportVersion, needed, isSubtracted, lowered }) }
}
