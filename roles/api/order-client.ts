/** The methods for orders that the clients of sellers and buyers have in common. */
import type { OrderState } from '../../common/orders/orders.ts'
import type { WriteOptions } from './account-client.ts'
import { ApiProblem } from './api-problem.ts'
import type { PageBody, PageQuery } from './bodies.ts'
import { type ApiClient, pathWithQuery } from './http-client.ts'
import type { OrderBody, OrderUnits } from './orders.ts'
import type { OrderReceiptBody } from './receipts.ts'

export type OrderQuery = PageQuery & {
  /** From the `next` of the page before. */
  readonly cursor?: string | undefined
  readonly state?: OrderState | undefined
  readonly returns?: 'requested' | undefined
  readonly purchaseId?: string | undefined
}

/** Without `lines`: all that has not left. */
export type CancellationRequest = {
  readonly lines?: OrderUnits | undefined
  readonly reason?: string | undefined
}

/** Reads page after page, until the receipt has all its credit notes. */
export async function wholeReceipt(
  read: (query: { readonly skipNotes?: number }) => Promise<OrderReceiptBody>,
): Promise<OrderReceiptBody> {
  const { hasMoreNotes, ...receipt } = await read({})
  for (let hasMore = hasMoreNotes; hasMore; ) {
    const next = await read({ skipNotes: receipt.creditNotes.length })
    if (next.creditNotes[0]?.number === receipt.creditNotes[0]?.number) {
      const detail =
        'This receipt has more credit notes than a server or replica of 0.3.0 can show.'
      throw new ApiProblem(503, { code: 'UNAVAILABLE', detail })
    }
    receipt.creditNotes.push(...next.creditNotes)
    hasMore = next.creditNotes.length > 0 ? next.hasMoreNotes : undefined
  }
  return receipt
}

export function orderMethods(api: ApiClient) {
  return {
    /** Newest first. */
    listOrders: (query: OrderQuery = {}): Promise<PageBody<OrderBody>> =>
      api.call({ method: 'get', path: pathWithQuery('/v1/orders', query), waitsForUpgrade: false }),
    /** ORDER_NOT_FOUND */
    getOrder: (id: number): Promise<OrderBody> => api.get(`/v1/orders/${id}`),
    /** ORDER_NOT_FOUND, RECEIPT_NOT_FOUND; for the order of a partner, PARTNER_UNAVAILABLE. */
    receipt: (id: number): Promise<OrderReceiptBody> =>
      wholeReceipt((query) => api.get(`/v1/orders/${id}/receipt`, query)),
    /** The refund follows within seconds. A buyer's may only be `requested`. ORDER_NOT_OPEN. */
    cancelOrder: (
      id: number,
      body: CancellationRequest = {},
      options?: WriteOptions,
    ): Promise<OrderBody> =>
      api.call({ method: 'post', path: `/v1/orders/${id}/cancellation`, body, ...options }),
  }
}
