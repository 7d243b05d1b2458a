/** What commands return of a cart. Results are stored with the request id. */
import type { Delivery } from '../../common/orders/shipping.ts'
import type { OtherPurchase } from './copies.ts'
import { sameLines } from './lines.ts'
import type { CartLine, CartRow, SavedCartRow } from './tables.ts'

export type CartOutcome = {
  readonly lines: readonly CartLine[]
  /** True when the cart equals the buyer's saved cart; also when both are empty. */
  readonly saved: boolean
  readonly lockedBy: string | null
  /** Missing if there are none, as older versions store it. */
  readonly otherPurchases?: readonly OtherPurchase[]
  readonly delivery?: Delivery
}

export function cartOutcome(
  cart: Pick<CartRow, 'lines' | 'locked_by' | 'delivery'> | undefined,
  saved: Pick<SavedCartRow, 'lines'> | undefined,
  otherPurchases: readonly OtherPurchase[],
): CartOutcome {
  const lines = cart?.lines ?? []
  return {
    lines,
    saved: sameLines(lines, saved?.lines ?? []),
    lockedBy: cart?.locked_by ?? null,
    ...(otherPurchases.length > 0 && { otherPurchases }),
    ...(cart?.delivery && { delivery: cart.delivery }),
  }
}
