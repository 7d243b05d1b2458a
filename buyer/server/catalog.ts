/**
 * Handles the operations for finding items, and looking at them and their sellers. They need no
 * account.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import type { Account__Output } from '../../db-customers/api.ts'
import { groupOfItem } from '../../common/product-groups.ts'
import type { Api } from '../../platform/http/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import type { Customers, Products } from '../../roles/server/groups.ts'
import { shippingBody } from '../../roles/server/shipping-body.ts'
import type { Sessions } from '../../roles/server/sessions.ts'
import { etagOf, itemBody, ratingBody } from '../../roles/server/wire.ts'
import type { Call } from '../../roles/server/writes.ts'
import * as operations from '../operations/catalog.ts'
import type { CatalogueApi, Renewable } from './browsing/catalogue-api.ts'
import type { BuyerOptions } from './options.ts'

export function addCatalogOperations(api: CatalogueApi, options: BuyerOptions): void {
  addBestsellers(api, options)
  addBoughtTogether(api, options)
  addShowItem(api, options)
  addSellerRating(api, options)
  addSellerShipping(api, options)
}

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

function addBestsellers(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(operations.listBestsellers, async ({ request, query: { limit }, deadline }) => {
    const address = clientAddressOf(request)
    const { items } = await browse(sessions, { request, deadline }, (accountId) =>
      groups.products.listBestsellers({ context: { address, accountId }, limit }, { deadline }),
    )
    return { body: { items: items.map(itemBody) } }
  })
}

function addBoughtTogether(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(
    operations.listBoughtTogether,
    async ({ request, query: { item: ids }, deadline }) => {
      const address = clientAddressOf(request)
      const { items } = await browse(sessions, { request, deadline }, (accountId) =>
        groups.products.listBoughtTogether({ context: { address, accountId }, ids }, { deadline }),
      )
      return { body: { items: items.map(itemBody) } }
    },
  )
}

function addShowItem(api: CatalogueApi, { groups, sessions }: BuyerOptions): void {
  api.operation(operations.showItem, ({ request, params, deadline }) =>
    browse(sessions, { request, deadline }, () => readItem(groups.products, params.id, deadline)),
  )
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

function addSellerRating(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(operations.showSellerRating, async ({ request, params, deadline }) => {
    const [holder, rating] = await browse(sessions, { request, deadline }, () =>
      Promise.all([
        findSeller(groups.customers, params.id, deadline),
        groups.products.getSellerRating({ context: {}, sellerId: params.id }, { deadline }),
      ]),
    )
    const { name, standing } = holder?.account ?? {}
    // The operator can stop a seller's words, too.
    const holiday = standing === 'suspended' ? undefined : (rating.holiday ?? undefined)
    const trader = hasShop(holder?.account) ? (rating.trader ?? undefined) : undefined
    return { body: { ...ratingBody(rating), name, holiday, isTrader: rating.isTrader, trader } }
  })
}

/** The marketplace itself has no account. */
const hasShop = (seller: Account__Output | null | undefined): boolean =>
  !seller || (seller.standing === 'active' && !seller.deletion)

function addSellerShipping(api: Api, { groups, sessions, config }: BuyerOptions): void {
  api.operation(
    operations.showSellerShipping,
    async ({ request, params: { id: sellerId }, deadline }) => {
      const [, terms] = await browse(sessions, { request, deadline }, () =>
        Promise.all([
          findSeller(groups.customers, sellerId, deadline),
          groups.products.getShipping({ context: {}, sellerId }, { deadline }),
        ]),
      )
      if (!config.pickupRules.isOnlyWay) return { body: shippingBody(terms, config.currency) }
      // Without cards, nothing can be shipped, and every place takes the payment.
      const pickup = terms.pickup.map((place) => ({ ...place, takesPayment: true }))
      return {
        body: shippingBody({ ...terms, zones: [], localZones: [], pickup }, config.currency),
      }
    },
  )
}

/** ACCOUNT_NOT_FOUND. The products groups would answer for any seller. The marketplace has none. */
async function findSeller(customers: Customers, id: number, deadline: Deadline) {
  if (id === HOUSE_SELLER) return undefined
  return await customers.getAccount({ context: {}, role: 'SELLER', id }, { deadline })
}

export function itemNotFound(id: string): AppError {
  return new AppError('ITEM_NOT_FOUND', { message: `There is no item ${id}.` })
}
