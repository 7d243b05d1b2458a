/** The methods for orders that the clients of sellers and buyers have in common. */
import type { BodyOf, QueryOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from './account-client.ts'
import { ApiProblem } from './api-problem.ts'
import type { PageBody } from './bodies.ts'
import type { ApiClient } from './http-client.ts'
import type * as operations from '../operations/orders.ts'
import type { OrderBody } from './orders.ts'
import type { OrderReceiptBody } from './receipts.ts'
import { typedCalls } from './typed-calls.ts'

export type OrderQuery = QueryOf<typeof operations.listOrders>

/** Without `lines`: all that has not left. Only a seller can give `force` and `restock`. */
export type CancellationRequest = BodyOf<typeof operations.cancelOrder> & {
  readonly force?: boolean
  readonly restock?: boolean
}

/** Reads page after page, until the receipt has all its credit notes. */
export async function wholeReceipt(
  read: (query: { readonly skipNotes?: number }) => Promise<OrderReceiptBody>,
): Promise<OrderReceiptBody> {
  const { hasMoreNotes, ...receipt } = await read({})
  for (let hasMore = hasMoreNotes; hasMore;) {
    const next = await read({ skipNotes: receipt.creditNotes.length })
    // Otherwise this would never end, as behind a proxy that drops the query.
    if (next.creditNotes[0]?.number === receipt.creditNotes[0]?.number) {
      const detail = 'The server has sent the first credit notes again, and not the next ones.'
      throw new ApiProblem(503, { code: 'UNAVAILABLE', detail })
    }
    receipt.creditNotes.push(...next.creditNotes)
    hasMore = next.creditNotes.length > 0 ? next.hasMoreNotes : undefined
  }
  return receipt
}

export function orderMethods(api: ApiClient) {
  const { call } = typedCalls<typeof operations>(api)
  return {
    /** Newest first. */
    listOrders: (query: OrderQuery = {}): Promise<PageBody<OrderBody>> =>
      call('GET /v1/orders', query),
    /** ORDER_NOT_FOUND */
    getOrder: (id: number): Promise<OrderBody> => call('GET /v1/orders/{id}', id),
    /** ORDER_NOT_FOUND, RECEIPT_NOT_FOUND; for the order of a partner, PARTNER_UNAVAILABLE. */
    receipt: (id: number): Promise<OrderReceiptBody> =>
      wholeReceipt((query) => call('GET /v1/orders/{id}/receipt', id, query)),
    /** The refund follows within seconds. It may only be `requested`. ORDER_NOT_OPEN. */
    cancelOrder: (
      id: number,
      body: CancellationRequest = {},
      options?: WriteOptions,
    ): Promise<OrderBody> => call('POST /v1/orders/{id}/cancellation', id, body, options),
  }
}
