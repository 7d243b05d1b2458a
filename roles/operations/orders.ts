/** The REST operations for orders that sellers and buyers have in common. */
import { page } from '../api/bodies.ts'
import {
  cancellation,
  orderFilters,
  orderParams,
  receiptPage,
  sellersCancellation,
} from '../api/order-fields.ts'
import { order } from '../api/orders.ts'
import { receipt } from '../api/receipts.ts'
import type { RoleServer } from '../server/add-operations.ts'
import { orderIn } from '../server/order-bodies.ts'
import {
  filterFields,
  hiddenFrom,
  ownerOf,
  replyWithOrder,
  replyWithOrders,
  visibleOrder,
} from '../server/orders.ts'
import { readReceipt, type ReceiptSources } from '../server/receipts.ts'
import { sessionOf } from '../server/writes.ts'
import { operationsOf } from './define.ts'

const define = operationsOf<RoleServer>('Orders')

/** A seller's list has more filters, and declares the rest with this. */
export const orderList = {
  route: 'GET /v1/orders',
  session: true,
  replies: { 200: { description: 'A page of orders', schema: page(order) } },
} as const

/** Only for buyers. */
export const listOrders = define({
  ...orderList,
  summary: 'List your orders, newest first. A purchase has one for each seller',
  query: orderFilters,
  run: ({ request, query, deadline }, options) =>
    replyWithOrders({ request, deadline }, options, (buyerId) =>
      options.groups.products.listBuyerOrders({ ...filterFields(query), buyerId }, { deadline }),
    ),
})

export const showOrder = define({
  route: 'GET /v1/orders/{id}',
  summary: 'Show one of your orders',
  session: true,
  params: orderParams,
  replies: { 200: { description: 'The order', schema: order } },
  problems: ['ORDER_NOT_FOUND'],
  async run({ request, params: { id: orderId }, deadline }, options) {
    const { groups, sessions } = options
    const reply = await sessions.checkAndRead(request, deadline, (id) =>
      groups.products.getOrder({ context: {}, orderId, ...ownerOf(options, id) }, { deadline }),
    )
    return { body: await visibleOrder(reply, options, { request, deadline }) }
  },
})

export const showReceipt = define.perServer(({ groups, sessions, config, receiptAt }) => {
  const ofPartners = sessions.role === 'BUYER' ? (['PARTNER_UNAVAILABLE'] as const) : []
  return define({
    route: 'GET /v1/orders/{id}/receipt',
    summary: 'Show the receipt of an order, and a credit note for each refund',
    session: true,
    params: orderParams,
    query: receiptPage,
    replies: { 200: { description: 'The receipt', schema: receipt } },
    problems: ['ORDER_NOT_FOUND', 'RECEIPT_NOT_FOUND', ...ofPartners],
    async run({ request, params: { id: orderId }, query, deadline }, options) {
      const { account } = await sessionOf({ request, deadline }, sessions)
      const sources: ReceiptSources = {
        products: groups.products,
        customers: groups.customers,
        currency: config.currency,
        receiptAt,
        sellerName: async (seller) =>
          (await options.sellerName?.(seller, deadline)) ?? account.name,
      }
      const named = { orderId, ...query, ...ownerOf(options, account.id) }
      const receipt = await readReceipt(sources, named, deadline)
      const hidden = await hiddenFrom({ request, deadline }, options, [receipt.purchaseId])
      const { buyer: _, ...withoutBuyer } = receipt
      return { body: hidden.purchaseIds.size > 0 ? withoutBuyer : receipt }
    },
  })
})

const cancellationRequested = {
  description:
    'Some units may have left already, so a till, a partner or the seller must agree first. ' +
    "The order's `cancellation` will show the outcome",
  schema: order,
}

export const cancelOrder = define.perServer(({ sessions }) => {
  const isBuyer = sessions.role === 'BUYER'
  return define({
    route: 'POST /v1/orders/{id}/cancellation',
    summary: 'Cancel units that have not left',
    description:
      `${isBuyer ? 'They are for sale again at once' : '`restock` says whether they are for sale again'}. ` +
      'Their refund follows within seconds. It includes what the shipping cost falls without them.',
    step: 'order',
    params: orderParams,
    body: isBuyer ? cancellation : sellersCancellation,
    replies: {
      200: { description: 'The units are cancelled', schema: order },
      202: cancellationRequested,
    },
    problems: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT'],
    async run({ request, params: { id: orderId }, body, deadline, accountId, context }, options) {
      const { lines = [], reason } = body
      const writesOff = 'restock' in body && body.restock === false
      const force = 'force' in body && body.force === true
      const wanted = { context, orderId, lines, reason, writesOff, ...ownerOf(options, accountId) }
      const reply = await options.groups.products.cancelOrder({ ...wanted, force }, { deadline })
      const { state, by } = orderIn(reply).cancellation ?? {}
      const isRequest = state === 'requested' && (isBuyer || by === 'seller')
      const answer = await replyWithOrder(reply, options, { request, deadline })
      return { ...answer, status: isRequest ? 202 : 200 }
    },
  })
})
