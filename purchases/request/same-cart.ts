/**
 * Tells a repeated request from a key that is used again for another cart. A fingerprint cannot do
 * that where the cart is part of what is asked, but not of the body.
 */
import { AppError, type ErrorDetails } from '../../common/errors.ts'
import { type CartReply__Output, cartVersion } from '../../db-customers/api.ts'
import { moneyOf } from '../../roles/server/wire.ts'
import type { Purchase } from '../ports.ts'

/** The version that clients see and send back. */
export function versionOf({
  lines,
  delivery,
}: Pick<CartReply__Output, 'lines' | 'delivery'>): string {
  return cartVersion(
    lines.map((line) => ({ ...line, price: moneyOf(line.price) })),
    delivery,
  )
}

/**
 * For the repeat of a purchase whose cart is neither empty nor locked. After a completed purchase
 * the cart is empty, and after a decline it is as it was. `purchase` is undefined when the cart was
 * empty; `named` is the version in the request, if it names one. IDEMPOTENCY_MISMATCH when another
 * cart is meant, or the same cart that was filled again.
 */
export function requireBoughtCart(
  now: CartReply__Output,
  purchase: Purchase | undefined,
  named: string,
): void {
  if (purchase === undefined) throw usedBefore('when the cart was empty')
  const lines = purchase.lines.map((line) => ({ ...line, price: line.ceiling }))
  const isSame = versionOf(now) === cartVersion(lines, purchase.delivery)
  // A completed purchase has taken its delivery out of the cart.
  const hasSameLines = versionOf({ ...now, delivery: null }) === cartVersion(lines)
  const isBoughtAgain = purchase.state === 'completed' && hasSameLines
  // A request that names the cart means that one, whatever is in the cart by now.
  if (!isBoughtAgain && (named !== '' || isSame)) return
  throw usedBefore(`for purchase ${purchase.id}`, { purchaseId: purchase.id })
}

/** IDEMPOTENCY_MISMATCH: the key was used `how`. */
export function usedBefore(how: string, details: ErrorDetails = {}): AppError {
  const message = `This idempotency key was used ${how}. For the cart as it is now, use a new key.`
  return new AppError('IDEMPOTENCY_MISMATCH', { message, details })
}
