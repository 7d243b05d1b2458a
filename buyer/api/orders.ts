/** The methods of a buyer's client for addresses and orders. */
import type { BodyOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { orderMethods } from '../../roles/api/order-client.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type { RememberedAddressBody } from './delivery-bodies.ts'
import type * as addresses from '../operations/addresses.ts'
import type * as orders from '../operations/orders.ts'

/** Without `lines`: all that was shipped. */
export type ReturnRequest = BodyOf<typeof orders.requestReturn>

export function buyerOrderMethods(api: ApiClient) {
  const { call } = typedCalls<typeof orders | typeof addresses>(api)
  return {
    ...orderMethods(api),
    /** ORDER_NOT_FOUND, NOT_RETURNABLE */
    requestReturn: (id: number, body: ReturnRequest, options?: WriteOptions): Promise<OrderBody> =>
      call('POST /v1/orders/{id}/returns', id, body, options),
    /** Without `lines`: all that is not exempt. ORDER_NOT_FOUND, NOT_RETURNABLE, QUANTITY_LIMIT */
    withdrawFromOrder: (
      id: number,
      body: BodyOf<typeof orders.withdrawFromOrder> = {},
      options?: WriteOptions,
    ): Promise<OrderBody> => call('POST /v1/orders/{id}/withdrawals', id, body, options),
    /** ORDER_NOT_FOUND, NOT_RETURNABLE */
    changeReturn(
      { orderId, number }: { readonly orderId: number; readonly number: number },
      body: BodyOf<typeof orders.changeReturn>,
      options?: WriteOptions,
    ): Promise<OrderBody> {
      return call('PATCH /v1/orders/{id}/returns/{number}', orderId, number, body, options)
    },
    /** The one that was chosen last comes first. */
    addresses: async (): Promise<readonly RememberedAddressBody[]> =>
      (await call('GET /v1/addresses')).items,
    /** Also from the orders that have it. ADDRESS_NOT_FOUND, ADDRESS_IN_USE. */
    eraseAddress: (id: string, options?: WriteOptions): Promise<void> =>
      call('DELETE /v1/addresses/{id}', id, undefined, options),
  }
}
