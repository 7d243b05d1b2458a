/** The methods of a seller's client for sales, their refunds, and the rating that they earn. */
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { PageBody, PageQuery, RatingBody, RefundBody } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import type { SaleBody } from './bodies.ts'

/** `restock`: the units go back on sale. */
export type RefundRequest = { readonly quantity: number; readonly restock?: boolean }

export function saleMethods(api: ApiClient) {
  return {
    /** Newest first. */
    listSales: (query?: PageQuery): Promise<PageBody<SaleBody>> => api.get('/v1/sales', query),
    rating: (): Promise<RatingBody> => api.get('/v1/me/rating'),
    /** Returns once it has begun: see followRefund(). SALE_NOT_FOUND, NOT_REFUNDABLE. */
    async refund(saleId: string, what: RefundRequest, options?: WriteOptions): Promise<RefundBody> {
      const path = `/v1/sales/${encodeURIComponent(saleId)}/refunds`
      return await api.call({ method: 'post', path, body: what, ...options })
    },
    /** REFUND_NOT_FOUND */
    getRefund: async (refundId: string): Promise<RefundBody> =>
      api.get(`/v1/refunds/${encodeURIComponent(refundId)}`),
  }
}
