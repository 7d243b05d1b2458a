/** The routes about purchases, their reviews, refunds and orders. */
import { page, refund as refundBody } from '../../roles/api/bodies.ts'
import { receiptPage } from '../../roles/api/order-fields.ts'
import { receipt } from '../../roles/api/receipts.ts'
import { order, purchase, purchaseDetail } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { getOrder, getReceipt, listOrders } from '../work/orders.ts'
import { decideReview, getPurchase, listPurchases } from '../work/purchases.ts'
import { getRefund, refund } from '../work/refunds.ts'
import type { Routes } from './routes.ts'

export function addPurchaseRoutes(route: Routes): void {
  route(
    {
      method: 'get',
      path: '/v1/purchases',
      id: 'listPurchases',
      summary: 'List purchases: all, those for which a rule has fired, under review, or unpaid',
      query: requests.purchases,
      answer: page(purchase),
    },
    (call, { query }) => listPurchases(call, query),
  )
  route(
    {
      method: 'get',
      path: '/v1/purchases/{id}',
      id: 'getPurchase',
      summary: 'Show a purchase, with its refunds, orders and facts',
      params: requests.purchaseKey,
      answer: purchaseDetail,
      problems: ['PURCHASE_NOT_FOUND'],
    },
    (call, { params }) => getPurchase(call, params.id),
  )
  route(
    {
      method: 'post',
      path: '/v1/purchases/{id}/review',
      id: 'decideReview',
      summary: 'Approve or refuse a purchase that is under review',
      description: 'A buyer server ends the purchase within seconds.',
      params: requests.purchaseKey,
      body: requests.review,
      answer: purchase,
      problems: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    },
    (call, { params, body }) => decideReview(call, params.id, body),
  )
  route(
    {
      method: 'post',
      path: '/v1/purchases/{id}/refunds',
      id: 'refund',
      summary: 'Refund all or part of a purchase',
      description:
        'A buyer server finishes the refund within seconds. Refunded units that have not left ' +
        'are cancelled. If that leaves nothing of an order to ship, its postage is refunded, too.',
      params: requests.purchaseKey,
      body: requests.refund,
      answer: refundBody,
      problems: ['PURCHASE_NOT_FOUND', 'NOT_REFUNDABLE'],
    },
    (call, { params, body }) => refund(call, params.id, body),
  )
  route(
    {
      method: 'get',
      path: '/v1/refunds/{id}',
      id: 'getRefund',
      summary: 'Show a refund',
      params: requests.refundKey,
      answer: refundBody,
      problems: ['REFUND_NOT_FOUND'],
    },
    (call, { params }) => getRefund(call, params.id),
  )
  route(
    {
      method: 'get',
      path: '/v1/orders',
      id: 'listOrders',
      summary: 'List orders, newest first',
      query: requests.orders,
      answer: page(order),
    },
    (call, { query }) => listOrders(call, query),
  )
  route(
    {
      method: 'get',
      path: '/v1/orders/{id}',
      id: 'getOrder',
      summary: 'Show an order, with its shipments, returns and address',
      params: requests.numbered,
      answer: order,
      problems: ['ORDER_NOT_FOUND'],
    },
    (call, { params }) => getOrder(call, params.id),
  )
  route(
    {
      method: 'get',
      path: '/v1/orders/{id}/receipt',
      id: 'getReceipt',
      summary: 'Show the receipt of an order, with its credit notes',
      params: requests.numbered,
      query: receiptPage,
      answer: receipt,
      problems: ['ORDER_NOT_FOUND', 'RECEIPT_NOT_FOUND', 'PARTNER_UNAVAILABLE'],
    },
    (call, { params, query }) => getReceipt(call, params.id, query),
  )
}
