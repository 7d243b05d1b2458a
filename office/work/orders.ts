/** Orders as operators see them: with both parties and the address. */
import { z } from 'zod'
import { sellerNames } from '../../buyer/server/seller-names.ts'
import { assert } from '../../common/assert.ts'
import { orderTroubles } from '../../common/orders/orders.ts'
import type { Order__Output } from '../../db-products/api.ts'
import { Link } from '../../integrations/consortium/link.ts'
import { receiptAt } from '../../integrations/consortium/trade/receipts.ts'
import { page } from '../../roles/api/bodies.ts'
import { receiptPage } from '../../roles/api/order-fields.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import { receipt } from '../../roles/api/receipts.ts'
import { describeOrder } from '../../roles/cli/orders/show.ts'
import { orderIn, readOrderBodies } from '../../roles/server/order-bodies.ts'
import { readReceipt, type ReceiptSources } from '../../roles/server/receipts.ts'
import { given } from '../../roles/server/wire.ts'
import { type ManagedOrderBody, order } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import type { Connection } from '../cli/connection.ts'
import { operationsOf } from './define.ts'
import { buyerOf, lookUpNames, sellerOf } from './names.ts'
import { type OfficeCall, pageOf } from './office.ts'

const define = operationsOf('Purchases and orders')

export async function orderBodies(
  call: OfficeCall,
  orders: readonly Order__Output[],
): Promise<ManagedOrderBody[]> {
  const [bodies, nameOf] = await Promise.all([
    readOrderBodies(call.office.customers, orders, call.withDeadline().deadline),
    lookUpNames(call, [...orders.map(sellerOf), ...orders.map(buyerOf)]),
  ])
  return orders.map((order, place) => ({
    ...(bodies[place] as OrderBody),
    seller: nameOf(sellerOf(order)),
    buyer: nameOf(buyerOf(order)),
  }))
}

/** The argument of a command about an order. */
export const orderArgument = { as: '<order>', help: 'its number' }

export const getOrder = define({
  route: 'GET /v1/orders/{id}',
  summary: 'Show an order, with its shipments, returns and address',
  params: requests.numbered,
  answer: order,
  problems: ['ORDER_NOT_FOUND'],
  async run(call, { id }) {
    const request = { context: {}, orderId: id }
    const order = orderIn(await call.office.products.getManagedOrder(request, call.withDeadline()))
    const [body] = await orderBodies(call, [order])
    assert(body !== undefined, 'each order has a body')
    return body
  },
  command: {
    name: 'show',
    description: 'show an order, with its returns and refunds',
    arguments: { id: orderArgument },
    print: orderText,
  },
})

/** As its buyer gets it. */
export const getReceipt = define({
  route: 'GET /v1/orders/{id}/receipt',
  summary: 'Show the receipt of an order, with its credit notes',
  params: requests.numbered,
  query: receiptPage,
  answer: receipt,
  problems: ['ORDER_NOT_FOUND', 'RECEIPT_NOT_FOUND', 'PARTNER_UNAVAILABLE'],
  async run(call, { id, skipNotes }) {
    const { customers, products, config } = call.office
    const request = { context: {}, orderId: id }
    const order = orderIn(await products.getManagedOrder(request, call.withDeadline()))
    const { deadline } = call.withDeadline()
    const sources: ReceiptSources = {
      products,
      customers,
      currency: config.currency,
      sellerName: (seller) => sellerNames(customers)(seller, deadline),
      async receiptAt(copy) {
        const home = await call.office.home(deadline)
        const partner = home.partners.find(({ name }) => name === copy.partner)
        return await receiptAt(partner && new Link(home, partner), copy)
      },
    }
    const owner = order.soldBy ? given({ buyerId: order.buyerId }) : { sellerId: order.sellerId }
    return await readReceipt(sources, { orderId: request.orderId, skipNotes, ...owner }, deadline)
  },
})

export const listOrders = define({
  route: 'GET /v1/orders',
  summary: 'List orders, newest first',
  query: requests.page
    .extend({
      sellerId: requests.id.optional(),
      buyerId: requests.id.optional(),
      waiting: z
        .enum(orderTroubles, { error: `must be one of: ${orderTroubles.join(', ')}` })
        .optional()
        .meta({
          description:
            'Only those that wait for the operator: they are late, or have an unanswered or ' +
            'appealed return, a refund that has failed, or a lost dispute.',
        }),
    })
    .refine(({ sellerId, buyerId }) => sellerId === undefined || buyerId === undefined, {
      path: ['buyerId'],
      error: 'cannot be combined with sellerId',
    })
    .refine(({ sellerId, buyerId, waiting }) => !waiting || (sellerId ?? buyerId) === undefined, {
      path: ['waiting'],
      error: 'cannot be combined with an account',
    }),
  answer: page(order),
  async run(call, query) {
    const { waiting: trouble, ...filter } = query
    const request = { context: {}, ...given(filter) }
    const { products } = call.office
    const { orders, nextCursor } = await (trouble
      ? products.listWaitingOrders({ ...request, trouble }, call.withDeadline())
      : products.listManagedOrders(request, call.withDeadline()))
    return pageOf(await orderBodies(call, orders), '/v1/orders', query, nextCursor)
  },
})

export function orderText(shown: ManagedOrderBody, { currencyDecimals }: Connection): string {
  return describeOrder(shown, currencyDecimals)
}
