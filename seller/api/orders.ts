/** The methods of a seller's client for shipping terms and orders. */
import { OTHER_COUNTRIES } from '../../common/orders/shipping.ts'
import type { BodyOf, QueryOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { orderMethods } from '../../roles/api/order-client.ts'
import type { OrderBody, ShippingTermsBody } from '../../roles/api/orders.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as orderList from '../operations/order-list.ts'
import type * as orders from '../operations/orders.ts'
import type * as pickups from '../operations/pickups.ts'
import type * as refunds from '../operations/refunds.ts'
import type * as shipping from '../operations/shipping.ts'

export type SetupBody = shipping.SetupBody
/** `countries`: two-letter codes, or `*` for all that no other zone names. */
export type ShippingRequest = BodyOf<typeof shipping.setShipping>

export type SellerOrderQuery = QueryOf<typeof orderList.listOrders>

/** Without `lines`: all that the seller can ship. */
export type ShipmentRequest = BodyOf<typeof orders.shipOrder>

/** `restock`: the refunded units go back on sale. `answer` is for the buyer. */
export type ReturnDecision = BodyOf<typeof refunds.decideReturn>

export type OrderRefundRequest = BodyOf<typeof refunds.refundOrder>

/** Whether these are the zones of a seller who has set none. */
export function isAnywhereForFree(zones: ShippingRequest['zones']): boolean {
  const isFree = ({ countries, first, further }: ShippingRequest['zones'][number]): boolean =>
    countries.join() === OTHER_COUNTRIES && first.amount + further.amount === 0
  return zones.length === 1 && zones.every(isFree)
}

export function sellerOrderMethods(api: ApiClient) {
  const { call } = typedCalls<
    typeof orderList | typeof orders | typeof pickups | typeof refunds | typeof shipping
  >(api)
  return {
    ...orderMethods(api),
    listOrders: (query: SellerOrderQuery = {}): Promise<PageBody<OrderBody>> =>
      call('GET /v1/orders', query),
    shipping: (): Promise<ShippingTermsBody> => call('GET /v1/shipping'),
    setup: (): Promise<SetupBody> => call('GET /v1/setup'),
    /** Replaces all terms. STORE_NOT_FOUND */
    setShipping: (body: ShippingRequest, options?: WriteOptions): Promise<ShippingTermsBody> =>
      call('PUT /v1/shipping', body, options),
    /** ORDER_NOT_FOUND, ORDER_NOT_OPEN */
    shipOrder: (
      id: number,
      body: ShipmentRequest = {},
      options?: WriteOptions,
    ): Promise<OrderBody> => call('POST /v1/orders/{id}/shipments', id, body, options),
    /** ORDER_NOT_FOUND, NOT_RETURNABLE */
    decideReturn(
      { orderId, number }: { readonly orderId: number; readonly number: number },
      body: ReturnDecision,
      options?: WriteOptions,
    ): Promise<OrderBody> {
      return call('PATCH /v1/orders/{id}/returns/{number}', orderId, number, body, options)
    },
    /** ORDER_NOT_FOUND, ILLEGAL_TRANSITION */
    correctShipment(
      { orderId, number }: { readonly orderId: number; readonly number: number },
      body: BodyOf<typeof orders.correctShipment>,
      options?: WriteOptions,
    ): Promise<OrderBody> {
      return call('PUT /v1/orders/{id}/shipments/{number}/tracking', orderId, number, body, options)
    },
    /** For a pickup. ORDER_NOT_FOUND, ILLEGAL_TRANSITION */
    markReady: (id: number, options?: WriteOptions): Promise<OrderBody> =>
      call('POST /v1/orders/{id}/ready', id, undefined, options),
    /** A pickup that is `overdue`. ORDER_NOT_FOUND, ILLEGAL_TRANSITION */
    endPickup: (id: number, options?: WriteOptions): Promise<OrderBody> =>
      call('POST /v1/orders/{id}/no-show', id, undefined, options),
    /** To grant the request, cancel its units. ORDER_NOT_FOUND, ILLEGAL_TRANSITION */
    declineCancellation: (
      id: number,
      body: BodyOf<typeof pickups.declineCancellation> = {},
      options?: WriteOptions,
    ): Promise<OrderBody> => call('POST /v1/orders/{id}/cancellation/decline', id, body, options),
    /** ORDER_NOT_FOUND, NOT_REFUNDABLE */
    refundOrder: (
      id: number,
      body: OrderRefundRequest,
      options?: WriteOptions,
    ): Promise<OrderBody> => call('POST /v1/orders/{id}/refunds', id, body, options),
    /** Those that have failed. ORDER_NOT_FOUND, NOT_REFUNDABLE */
    repeatRefunds: (id: number, options?: WriteOptions): Promise<OrderBody> =>
      call('POST /v1/orders/{id}/repayment', id, undefined, options),
  }
}
