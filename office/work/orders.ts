/** Orders as operators see them: with both parties and the address. */
import { sellerNames } from '../../buyer/server/seller-names.ts'
import { assert } from '../../common/assert.ts'
import { Link } from '../../integrations/consortium/link.ts'
import { receiptAt } from '../../integrations/consortium/trade/receipts.ts'
import type { Order__Output } from '../../db-products/api.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import type { OrderReceiptBody } from '../../roles/api/receipts.ts'
import { orderIn, readOrderBodies } from '../../roles/server/order-bodies.ts'
import { type ReceiptSources, readReceipt } from '../../roles/server/receipts.ts'
import { given } from '../../roles/server/wire.ts'
import type { ManagedOrderBody } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { buyerOf, lookUpNames, sellerOf } from './names.ts'
import { checked, type OfficeCall, pageOf } from './office.ts'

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

/** ORDER_NOT_FOUND */
export async function getOrder(call: OfficeCall, id: number): Promise<ManagedOrderBody> {
  const request = { context: {}, orderId: checked(requests.numbered, { id }).id }
  const order = orderIn(await call.office.products.getManagedOrder(request, call.withDeadline()))
  const [body] = await orderBodies(call, [order])
  assert(body !== undefined, 'each order has a body')
  return body
}

/** As its buyer gets it. ORDER_NOT_FOUND, RECEIPT_NOT_FOUND, PARTNER_UNAVAILABLE. */
export async function getReceipt(
  call: OfficeCall,
  id: number,
  { skipNotes = 0 }: { readonly skipNotes?: number },
): Promise<OrderReceiptBody> {
  const { customers, products, config } = call.office
  const request = { context: {}, orderId: checked(requests.numbered, { id }).id }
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
}

/** Newest first. */
export async function listOrders(
  call: OfficeCall,
  filters: requests.OrdersQuery = {},
): Promise<PageBody<ManagedOrderBody> & { readonly items: ManagedOrderBody[] }> {
  const query = checked(requests.orders, filters)
  const { waiting: trouble, ...filter } = query
  const request = { context: {}, ...given(filter) }
  const { products } = call.office
  const { orders, nextCursor } = await (trouble
    ? products.listWaitingOrders({ ...request, trouble }, call.withDeadline())
    : products.listManagedOrders(request, call.withDeadline()))
  return pageOf(await orderBodies(call, orders), '/v1/orders', query, nextCursor)
}
