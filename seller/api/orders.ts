/** The methods of a seller's client for shipping terms and orders. */
import type { Money } from '../../common/money.ts'
import { OTHER_COUNTRIES } from '../../common/orders/shipping.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { orderMethods } from '../../roles/api/order-client.ts'
import type { OrderBody, OrderUnits, ShippingTermsBody } from '../../roles/api/orders.ts'

export type ShippingRequest = {
  readonly zones: readonly {
    /** Two-letter codes, or `*` for all that no other zone names. */
    readonly countries: readonly string[]
    readonly first: Money
    readonly further: Money
    readonly freeFrom?: Money | undefined
  }[]
  readonly pickup?: readonly { readonly storeId: number; readonly where?: string | undefined }[]
}

/** Without `lines`: all that the seller can ship. */
export type ShipmentRequest = {
  readonly lines?: OrderUnits | undefined
  readonly carrier?: string | undefined
  readonly trackingNumber?: string | undefined
}

export type ReturnDecision = {
  readonly state: 'refunded' | 'declined'
  /** The refunded units go back on sale. */
  readonly restock?: boolean | undefined
  /** For the buyer. */
  readonly answer?: string | undefined
}

/** Whether these are the zones of a seller who has set none. */
export function isAnywhereForFree(zones: ShippingRequest['zones']): boolean {
  const isFree = ({ countries, first, further }: ShippingRequest['zones'][number]): boolean =>
    countries.join() === OTHER_COUNTRIES && first.amount + further.amount === 0
  return zones.length === 1 && zones.every(isFree)
}

export function sellerOrderMethods(api: ApiClient) {
  return {
    ...orderMethods(api),
    shipping: (): Promise<ShippingTermsBody> => api.get('/v1/shipping'),
    /** Replaces all terms. STORE_NOT_FOUND */
    setShipping: (body: ShippingRequest, options?: WriteOptions): Promise<ShippingTermsBody> =>
      api.call({ method: 'put', path: '/v1/shipping', body, ...options }),
    /** ORDER_NOT_FOUND, ORDER_NOT_OPEN */
    shipOrder: (
      id: number,
      body: ShipmentRequest = {},
      options?: WriteOptions,
    ): Promise<OrderBody> =>
      api.call({ method: 'post', path: `/v1/orders/${id}/shipments`, body, ...options }),
    /** ORDER_NOT_FOUND, NOT_RETURNABLE */
    decideReturn(
      { orderId, number }: { readonly orderId: number; readonly number: number },
      body: ReturnDecision,
      options?: WriteOptions,
    ): Promise<OrderBody> {
      const path = `/v1/orders/${orderId}/returns/${number}`
      return api.call({ method: 'patch', path, body, ...options })
    },
  }
}
