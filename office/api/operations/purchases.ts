/** The office's operations for purchases, their reviews, refunds and orders. */
import { page, refund as refundBody } from '../../../roles/api/bodies.ts'
import { receiptPage } from '../../../roles/api/order-fields.ts'
import { receipt } from '../../../roles/api/receipts.ts'
import { order, purchase, purchaseDetail } from '../bodies.ts'
import * as requests from '../requests.ts'
import { operationsOf } from './define.ts'

const define = operationsOf('Purchases and orders')

export const listPurchases = define({
  method: 'get',
  path: '/v1/purchases',
  id: 'listPurchases',
  summary: 'List purchases: all, those for which a rule has fired, under review, or unpaid',
  query: requests.purchases,
  answer: page(purchase),
})

export const getPurchase = define({
  method: 'get',
  path: '/v1/purchases/{id}',
  id: 'getPurchase',
  summary: 'Show a purchase, with its refunds, orders and facts',
  params: requests.purchaseKey,
  answer: purchaseDetail,
  problems: ['PURCHASE_NOT_FOUND'],
})

export const decideReview = define({
  method: 'post',
  path: '/v1/purchases/{id}/review',
  id: 'decideReview',
  summary: 'Approve or refuse a purchase that is under review',
  description:
    'A buyer server ends the purchase within seconds. An approval is refused while `hold.offSale` ' +
    'has an item that `despite` does not name.',
  params: requests.purchaseKey,
  body: requests.review,
  answer: purchase,
  problems: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
})

export const refund = define({
  method: 'post',
  path: '/v1/purchases/{id}/refunds',
  id: 'refund',
  summary: 'Refund all or part of a purchase',
  description:
    'A buyer server finishes the refund within seconds. Refunded units that have not left ' +
    'are cancelled. If that leaves nothing of an order to ship, its shipping is refunded, too.',
  params: requests.purchaseKey,
  body: requests.refund,
  answer: refundBody,
  problems: ['PURCHASE_NOT_FOUND', 'NOT_REFUNDABLE', 'ALREADY_REFUNDED'],
})

export const getRefund = define({
  method: 'get',
  path: '/v1/refunds/{id}',
  id: 'getRefund',
  summary: 'Show a refund',
  params: requests.refundKey,
  answer: refundBody,
  problems: ['REFUND_NOT_FOUND'],
})

export const listOrders = define({
  method: 'get',
  path: '/v1/orders',
  id: 'listOrders',
  summary: 'List orders, newest first',
  query: requests.orders,
  answer: page(order),
})

export const getOrder = define({
  method: 'get',
  path: '/v1/orders/{id}',
  id: 'getOrder',
  summary: 'Show an order, with its shipments, returns and address',
  params: requests.numbered,
  answer: order,
  problems: ['ORDER_NOT_FOUND'],
})

export const getReceipt = define({
  method: 'get',
  path: '/v1/orders/{id}/receipt',
  id: 'getReceipt',
  summary: 'Show the receipt of an order, with its credit notes',
  params: requests.numbered,
  query: receiptPage,
  answer: receipt,
  problems: ['ORDER_NOT_FOUND', 'RECEIPT_NOT_FOUND', 'PARTNER_UNAVAILABLE'],
})
