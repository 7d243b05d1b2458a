/** The methods of the office's client that decide about an order. Each resolves with the order. */
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import type { ManagedOrderBody } from './bodies.ts'
import { officeCalls } from './calls.ts'
import type * as operations from './operations/orders.ts'
import type * as requests from './order-requests.ts'

type Order = Promise<ManagedOrderBody>

export function orderDecisionMethods(api: ApiClient) {
  const { call } = officeCalls<typeof operations>(api)
  return {
    /** ORDER_NOT_FOUND, NOT_REFUNDABLE */
    refundOrder: (id: number, body: requests.OrderRefundRequest, options?: WriteOptions): Order =>
      call('POST /v1/orders/{id}/refunds', { params: { id }, body, ...options }),
    /** ORDER_NOT_FOUND, NOT_RETURNABLE */
    decideReturn: (
      { orderId: id, number }: { readonly orderId: number; readonly number: number },
      body: requests.VerdictRequest,
      options?: WriteOptions,
    ): Order =>
      call('PATCH /v1/orders/{id}/returns/{number}', { params: { id, number }, body, ...options }),
    /** Those that have failed. ORDER_NOT_FOUND, NOT_REFUNDABLE */
    repeatRefunds: (
      id: number,
      body: requests.RepaymentRequest = {},
      options?: WriteOptions,
    ): Order => call('POST /v1/orders/{id}/repayment', { params: { id }, body, ...options }),
    /** ORDER_NOT_FOUND, NOT_REFUNDABLE */
    decideDispute: (id: number, body: requests.DisputeRequest, options?: WriteOptions): Order =>
      call('POST /v1/orders/{id}/dispute', { params: { id }, body, ...options }),
  }
}
