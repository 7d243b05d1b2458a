/** The REST operation with which a seller lists and searches orders. */
import { z } from 'zod'
import { recipientLimits } from '../../common/orders/address.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import * as field from '../../roles/api/fields.ts'
import { formText, orderFilters } from '../../roles/api/order-fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { orderList } from '../../roles/operations/orders.ts'
import { readOrderBodies } from '../../roles/server/order-bodies.ts'
import { filterFields, replyWithOrders } from '../../roles/server/orders.ts'
import { pageBody } from '../../roles/server/wire.ts'
import { sessionOf } from '../../roles/server/writes.ts'
import { findByName } from '../server/find-by-name.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Orders')

export const listOrders = define({
  ...orderList,
  summary: 'List your orders',
  query: orderFilters
    .extend({
      id: z
        .preprocess(
          (value) => (typeof value === 'string' ? [value] : value),
          z
            .array(field.orderId)
            .max(orderLimits.atOnce, { error: `must be given at most ${orderLimits.atOnce} times` })
            .optional(),
        )
        .optional()
        .meta({ description: 'Only the orders with these numbers: `id=12&id=15`.' }),
      delivery: z
        .literal('pickup', { error: 'must be pickup' })
        .optional()
        .meta({ description: 'Only those that buyers collect. It needs `state=open`.' }),
      name: formText([1, recipientLimits.name], 'ada')
        .optional()
        .meta({
          description:
            'Only those with this pickup code, or with these words in the name of their collector ' +
            'or recipient. A page may be short or empty: only `next: null` marks the last.',
        }),
      sort: z
        .enum(['newest', 'oldest'], { error: 'must be newest or oldest' })
        .optional()
        .meta({ description: 'Which come first. Without it: the newest.' }),
    })
    .refine(({ delivery, state }) => delivery === undefined || state === 'open', {
      path: ['delivery'],
      error: 'needs state=open',
    }),
  async run({ request, query, deadline }, options) {
    const { products, customers } = options.groups
    const [oldestFirst, isPickup] = [query.sort === 'oldest', query.delivery === 'pickup']
    const orderIds = query.id ?? []
    const fields = { ...filterFields(query), oldestFirst, isPickup, orderIds }
    const { name } = query
    if (name === undefined) {
      return await replyWithOrders({ request, deadline }, options, (sellerId) =>
        products.searchSellerOrders({ ...fields, sellerId }, { deadline }),
      )
    }
    const { account } = await sessionOf({ request, deadline }, options.sessions)
    const found = await findByName(name, fields, async (page) => {
      const wanted = { ...fields, ...page, sellerId: account.id }
      const { orders, nextCursor } = await products.searchSellerOrders(wanted, { deadline })
      return { orders: await readOrderBodies(customers, orders, deadline), nextCursor }
    })
    return { body: pageBody(request, found.orders, found.nextCursor) }
  },
})
