/** The routes about purchases, their reviews, refunds and orders. */
import * as ofOrders from '../api/operations/orders.ts'
import * as operations from '../api/operations/purchases.ts'
import * as decisions from '../work/order-decisions.ts'
import { getOrder, getReceipt, listOrders } from '../work/orders.ts'
import { decideReview, getPurchase, listPurchases } from '../work/purchases.ts'
import { getRefund, refund } from '../work/refunds.ts'
import type { Routes } from './routes.ts'

export function addPurchaseRoutes(route: Routes): void {
  route(operations.listPurchases, (call, { query }) => listPurchases(call, query))
  route(operations.getPurchase, (call, { params }) => getPurchase(call, params.id))
  route(operations.decideReview, (call, { params, body }) => decideReview(call, params.id, body))
  route(operations.refund, (call, { params, body }) => refund(call, params.id, body))
  route(operations.getRefund, (call, { params }) => getRefund(call, params.id))
  route(operations.listOrders, (call, { query }) => listOrders(call, query))
  route(operations.getOrder, (call, { params }) => getOrder(call, params.id))
  route(operations.getReceipt, (call, { params, query }) => getReceipt(call, params.id, query))
  route(ofOrders.refundOrder, (call, { params, body }) =>
    decisions.refundOrder(call, params.id, body),
  )
  route(ofOrders.decideReturn, (call, { params, body }) =>
    decisions.decideReturn(call, params, body),
  )
  route(ofOrders.repeatRefunds, (call, { params, body }) =>
    decisions.repeatRefunds(call, params.id, body),
  )
  route(ofOrders.decideDispute, (call, { params, body }) =>
    decisions.decideDispute(call, params.id, body),
  )
}
