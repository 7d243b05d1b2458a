/** Reads the public catalogue, for its operations and for the shop's pages. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { groupOfItem } from '../../common/product-groups.ts'
import type { Item__Output } from '../../db-products/api.ts'
import type { Products } from '../../roles/server/groups.ts'
import type { Sessions } from '../../roles/server/sessions.ts'
import { etagOf, itemBody, moneyOf } from '../../roles/server/wire.ts'
import type { Call } from '../../roles/server/writes.ts'
import type { FoundItemBody } from '../api/bodies.ts'
import type { Renewable } from './browsing/catalogue-api.ts'

/**
 * Anybody may look around, as account 0. For buyers it counts as activity in their session. A read for
 * the cache is nobody's (browsing/catalogue-api.ts).
 */
export function browse<T>(
  sessions: Sessions,
  { request, deadline }: Call,
  read: (accountId: number) => Promise<T>,
): Promise<T> {
  if (request.headers.authorization === undefined || deadline.older) return read(0)
  return sessions.browse(request, deadline, read)
}

/** The reply of `showItem`. ITEM_NOT_FOUND. */
export async function readItem(products: Products, id: string, deadline: Deadline) {
  const fields = { ids: [id], inFull: true, ...(deadline.older && { withBasis: true }) }
  const { items, basis } = await products.getItems({ context: {}, ...fields }, { deadline })
  const item = items[0]
  if (item === undefined) throw itemNotFound(id)
  const renewable: Renewable = {
    basis: basis?.position
      ? { ...basis, position: basis.position, group: groupOfItem(item.id) }
      : undefined,
  }
  return { body: itemBody(item), headers: { ETag: etagOf(item) }, ...renewable }
}

export function foundItemBody(item: Item__Output): FoundItemBody {
  if (!item.offered) return itemBody(item)
  const { variants, minPrice, maxPrice } = item.offered
  const offered = { variants, minPrice: moneyOf(minPrice), maxPrice: moneyOf(maxPrice) }
  return { ...itemBody(item), offered }
}

export function itemNotFound(id: string): AppError {
  return new AppError('ITEM_NOT_FOUND', { message: `There is no item ${id}.` })
}
