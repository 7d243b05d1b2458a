/** What an order or a place of pickup looks like without the words of a deleted account. */
import type { AccountRole } from '../../common/office/standing.ts'
import { NEVER_CAME, neverCame } from '../../common/orders/never-came.ts'
import type { PickupPlace } from '../sellers/tables.ts'
import type { SellerOrderRow } from './tables.ts'

export const ERASED = '(erased)'

export const erasedText = (text: string): string => (text === '' ? '' : ERASED)

export const erasedPlace = ({ storeId }: PickupPlace): PickupPlace => ({
  storeId,
  name: ERASED,
  where: '',
})

type Worded = Pick<
  SellerOrderRow,
  'cancel_request' | 'cancellation' | 'returns' | 'sharing' | 'pickup' | 'shipments'
> &
  Partial<Pick<SellerOrderRow, 'remarks' | 'repayments'>>

/**
 * The words of both sides go, because each may name the other. With `keepsKinds`, a claim for units
 * that never came does not turn into a return.
 */
export function withoutWords<Order extends Worded>(
  order: Order,
  deleted: AccountRole,
  { keepsKinds = false } = {},
): Order {
  const { cancel_request: request, cancellation, returns, sharing, pickup, shipments } = order
  const isOurs = cancellation?.by === 'marketplace'
  const wordless = {
    ...order,
    cancel_request: request && {
      ...request,
      reason: erasedText(request.reason),
      ...(request.decided?.by === 'seller' && {
        decided: { ...request.decided, reason: erasedText(request.decided.reason) },
      }),
    },
    cancellation:
      cancellation && !isOurs
        ? { ...cancellation, reason: erasedText(cancellation.reason) }
        : cancellation,
    returns: returns.map((one) => ({
      ...one,
      reason: keepsKinds && neverCame(one) ? `${NEVER_CAME} ${ERASED}` : erasedText(one.reason),
      answer: erasedText(one.answer),
      ...(one.instructions && { instructions: ERASED }),
      ...(one.appeal && { appeal: ERASED }),
      ...(one.verdict && { verdict: ERASED }),
    })),
    ...(order.remarks && { remarks: order.remarks.map((one) => ({ ...one, text: ERASED })) }),
    ...(order.repayments && {
      repayments: order.repayments.map((one) =>
        one.outcome === 'recorded' ? { ...one, text: erasedText(one.text) } : one,
      ),
    }),
    sharing:
      sharing?.side === 'buying'
        ? {
            ...sharing,
            isErased: true,
            wish: { ...sharing.wish, reason: erasedText(sharing.wish.reason) },
          }
        : sharing,
  }
  if (deleted === 'buyer') return wordless
  return {
    ...wordless,
    pickup: pickup && erasedPlace(pickup),
    shipments: shipments.map((one) => ({
      ...one,
      store: one.store && { id: one.store.id, name: ERASED },
    })),
  }
}
