/** Orders as operators see them: with both parties and the address. */
import { assert } from '../../common/assert.ts'
import type { Order__Output } from '../../db-products/api.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import { orderBody, orderIn, readRecipients } from '../../roles/server/order-bodies.ts'
import { given } from '../../roles/server/wire.ts'
import type { ManagedOrderBody } from '../api/bodies.ts'
import * as asked from '../api/requests.ts'
import { buyerOf, lookUpNames, sellerOf } from './names.ts'
import { checked, type OfficeCall, pageOf } from './office.ts'

export async function orderBodies(
  call: OfficeCall,
  orders: readonly Order__Output[],
): Promise<ManagedOrderBody[]> {
  const addressIds = orders.map(({ addressId }) => addressId)
  const [recipients, nameOf] = await Promise.all([
    readRecipients(call.office.customers, addressIds, call.soon().deadline),
    lookUpNames(call, [...orders.map(sellerOf), ...orders.map(buyerOf)]),
  ])
  return orders.map((order) => ({
    ...orderBody(order, recipients.get(order.addressId)),
    seller: nameOf(sellerOf(order)),
    buyer: nameOf(buyerOf(order)),
  }))
}

/** ORDER_NOT_FOUND */
export async function getOrder(call: OfficeCall, id: number): Promise<ManagedOrderBody> {
  const request = { context: {}, orderId: checked(asked.numbered, { id }).id }
  const order = orderIn(await call.office.products.getManagedOrder(request, call.soon()))
  const [body] = await orderBodies(call, [order])
  assert(body !== undefined, 'each order has a body')
  return body
}

/** Newest first. */
export async function listOrders(
  call: OfficeCall,
  filters: asked.OrdersQuery = {},
): Promise<PageBody<ManagedOrderBody> & { readonly items: ManagedOrderBody[] }> {
  const query = checked(asked.orders, filters)
  const request = { context: {}, ...given(query) }
  const { orders, nextCursor } = await call.office.products.listManagedOrders(request, call.soon())
  return pageOf(await orderBodies(call, orders), '/v1/orders', query, nextCursor)
}
