/** The methods of a seller's client for sales, their refunds, and the rating that they earn. */
import type { BodyOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { PageBody, PageQuery, RatingBody, RefundBody } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type { SaleBody } from './bodies.ts'
import type * as operations from '../operations/sales.ts'

/** `restock`: the units go back on sale. */
export type RefundRequest = BodyOf<typeof operations.refundSale>

export function saleMethods(api: ApiClient) {
  const { call } = typedCalls<typeof operations>(api)
  return {
    /** Newest first. */
    listSales: (query?: PageQuery): Promise<PageBody<SaleBody>> => call('GET /v1/sales', query),
    rating: (): Promise<RatingBody> => call('GET /v1/me/rating'),
    /** Returns once it has begun: see followRefund(). SALE_NOT_FOUND, NOT_REFUNDABLE. */
    refund: (saleId: string, body: RefundRequest, options?: WriteOptions): Promise<RefundBody> =>
      call('POST /v1/sales/{id}/refunds', saleId, body, options),
    /** REFUND_NOT_FOUND */
    getRefund: (refundId: string): Promise<RefundBody> => call('GET /v1/refunds/{id}', refundId),
  }
}
