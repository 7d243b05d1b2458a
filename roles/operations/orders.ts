/** The REST operations for orders that sellers and buyers have in common. */
import { defineOperation } from '../../platform/http/operation.ts'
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

type Role = { readonly isBuyer: boolean }

export const listOrders = defineOperation({
  method: 'get',
  path: '/v1/orders',
  id: 'listOrders',
  tag: 'Orders',
  summary: 'List your orders, newest first. A purchase has one for each seller',
  session: true,
  query: orderFilters,
  replies: { 200: { description: 'A page of orders', schema: page(order) } },
})

export const showOrder = defineOperation({
  method: 'get',
  path: '/v1/orders/{id}',
  id: 'showOrder',
  tag: 'Orders',
  summary: 'Show one of your orders',
  session: true,
  params: orderParams,
  replies: { 200: { description: 'The order', schema: order } },
  problems: ['ORDER_NOT_FOUND'],
})

export function showReceipt({ isBuyer }: Role) {
  const ofPartners = isBuyer ? (['PARTNER_UNAVAILABLE'] as const) : []
  return defineOperation({
    method: 'get',
    path: '/v1/orders/{id}/receipt',
    id: 'showReceipt',
    tag: 'Orders',
    summary: 'Show the receipt of an order, and a credit note for each refund',
    session: true,
    params: orderParams,
    query: receiptPage,
    replies: { 200: { description: 'The receipt', schema: receipt } },
    problems: ['ORDER_NOT_FOUND', 'RECEIPT_NOT_FOUND', ...ofPartners],
  })
}

const cancellationRequested = {
  description:
    'Some units may have left already, so a till, a partner or the seller must agree first. ' +
    "The order's `cancellation` will show the outcome",
  schema: order,
}

export function cancelOrder({ isBuyer }: Role) {
  return defineOperation({
    method: 'post',
    path: '/v1/orders/{id}/cancellation',
    id: 'cancelOrder',
    tag: 'Orders',
    summary: 'Cancel units that have not left',
    description:
      `${isBuyer ? 'They are for sale again at once' : '`restock` says whether they are for sale again'}. ` +
      'Their refund follows within seconds. It includes what the shipping cost falls without them.',
    session: true,
    idempotent: true,
    params: orderParams,
    body: isBuyer ? cancellation : sellersCancellation,
    replies: {
      200: { description: 'The units are cancelled', schema: order },
      202: cancellationRequested,
    },
    problems: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
  })
}
