/** The routes about purchases, their reviews, refunds and orders. */
import * as operations from '../api/operations/purchases.ts'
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
}
