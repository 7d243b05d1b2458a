/**
 * The methods of a seller's client for sales, their refunds and the rating that they earn, and for
 * following the changes of items and sales.
 */
import type { BodyOf, QueryOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { PageBody, PageQuery, RatingBody, RefundBody } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as changes from '../operations/changes.ts'
import type { SaleBody } from './bodies.ts'
import type * as sales from '../operations/sales.ts'
import type { ChangePageBody } from './change-bodies.ts'

/** `restock`: the units go back on sale. */
export type RefundRequest = BodyOf<typeof sales.refundSale>

/** `wait`: up to two seconds, if there is nothing new. */
export type ChangesQuery = Omit<QueryOf<typeof changes.listChanges>, 'wait'> & {
  readonly wait?: boolean
}

export function saleMethods(api: ApiClient) {
  const { call } = typedCalls<typeof sales | typeof changes>(api)
  return {
    /** Newest first. */
    listSales: (query?: PageQuery): Promise<PageBody<SaleBody>> => call('GET /v1/sales', query),
    rating: (): Promise<RatingBody> => call('GET /v1/me/rating'),
    /** Returns once it has begun: see followRefund(). SALE_NOT_FOUND, NOT_REFUNDABLE. */
    refund: (saleId: string, body: RefundRequest, options?: WriteOptions): Promise<RefundBody> =>
      call('POST /v1/sales/{id}/refunds', saleId, body, options),
    /** REFUND_NOT_FOUND */
    getRefund: (refundId: string): Promise<RefundBody> => call('GET /v1/refunds/{id}', refundId),
    /** Without a cursor, the present state first. CURSOR_EXPIRED: begin again without one. */
    listChanges: ({ wait = false, ...query }: ChangesQuery = {}): Promise<ChangePageBody> =>
      call('GET /v1/changes', { ...query, wait: `${wait}` }, { isPatient: wait }),
  }
}
