/** Reads and writes carts, also for the commands of sessions and purchases. */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Lines } from './lines.ts'
import { type CartRow, carts, savedCarts } from './tables.ts'

/** PURCHASE_IN_PROGRESS. */
export async function unlockedCart(
  tokenHash: string,
  tables: TableSession,
): Promise<Outcome<CartRow>> {
  const stored = await tables.get(carts, { token_hash: tokenHash })
  const cart: CartRow = stored ?? {
    token_hash: tokenHash,
    lines: [],
    locked_by: null,
    base: null,
    delivery: null,
  }
  if (cart.locked_by === null) return succeed(cart)
  return refuse('PURCHASE_IN_PROGRESS', {
    message: `The cart is being bought (purchase ${cart.locked_by}); wait until that has ended`,
    details: { purchaseId: cart.locked_by },
  })
}

/** An empty cart without a base and a delivery has no row. */
export function putCart(cart: CartRow, tables: TableSession): void {
  assert(cart.lines.length > 0 || cart.locked_by === null, 'an empty cart is not locked')
  if (cart.lines.length > 0 || cart.base !== null || cart.delivery !== null) tables.put(carts, cart)
  else tables.remove(carts, { token_hash: cart.token_hash })
}

export async function getSavedLines(buyerId: number, tables: TableSession): Promise<Lines> {
  return (await tables.get(savedCarts, { buyer_id: buyerId }))?.lines ?? []
}

export function putSavedLines(buyerId: number, lines: Lines, tables: TableSession): void {
  if (lines.length === 0) tables.remove(savedCarts, { buyer_id: buyerId })
  else tables.put(savedCarts, { buyer_id: buyerId, lines })
}
