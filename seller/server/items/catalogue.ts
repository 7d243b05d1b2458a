/** An item as imports and exports see it: in full, with its stock and its last import. */
import { doubtFields, type Imported } from '../../../common/listings.ts'
import type { Imported__Output, Item__Output } from '../../../db-products/api.ts'
import { given, ownItemBody } from '../../../roles/server/wire.ts'
import type { CatalogueItem } from '../../api/bodies.ts'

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
