/** The REST operations for looking at an item and its seller. They need no account. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import type { Account__Output } from '../../db-customers/api.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { shippingTerms } from '../../roles/api/orders.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import type { Customers } from '../../roles/server/groups.ts'
import { shippingBody } from '../../roles/server/shipping-body.ts'
import { ratingBody } from '../../roles/server/wire.ts'
import { sellerRating } from '../api/bodies.ts'
import { browse, readItem } from '../server/catalog.ts'
import type { BuyerServer } from '../server/options.ts'

const define = operationsOf<BuyerServer>('Items')

export const showItem = define({
  route: 'GET /v1/items/{id}',
  summary: 'Show an item, even if it is sold out',
  session: 'optional',
  params: field.itemParams,
  replies: {
    200: { description: 'The item', schema: bodies.item, headers: bodies.etagHeader },
  },
  problems: ['ITEM_NOT_FOUND'],
  run: ({ request, params, deadline }, { groups, sessions }) =>
    browse(sessions, { request, deadline }, () => readItem(groups.products, params.id, deadline)),
})

export const showSellerRating = define({
  route: 'GET /v1/sellers/{id}/rating',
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
  async run({ request, params, deadline }, { groups, sessions }) {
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
  },
})

/** The marketplace itself has no account. */
const hasShop = (seller: Account__Output | null | undefined): boolean =>
  !seller || (seller.standing === 'active' && !seller.deletion)

export const showSellerShipping = define({
  route: 'GET /v1/sellers/{id}/shipping',
  tag: 'Orders',
  summary: 'Show where a seller ships to and for how much, and where buyers can collect',
  session: 'optional',
  params: z.strictObject({ id: field.sellerId }),
  replies: { 200: { description: 'The terms', schema: shippingTerms } },
  problems: ['ACCOUNT_NOT_FOUND'],
  async run({ request, params: { id: sellerId }, deadline }, { groups, sessions, config }) {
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
})

/** ACCOUNT_NOT_FOUND. The products groups would answer for any seller. The marketplace has none. */
async function findSeller(customers: Customers, id: number, deadline: Deadline) {
  if (id === HOUSE_SELLER) return undefined
  return await customers.getAccount({ context: {}, role: 'SELLER', id }, { deadline })
}
