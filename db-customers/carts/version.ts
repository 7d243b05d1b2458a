/** The version of a cart: the same for carts with the same items, units, prices and names. */
import { createHash } from 'node:crypto'
import type { CartLine } from './tables.ts'

/**
 * 16 characters of base64url, from the lines alone. `price` is the one that the buyer has seen. The
 * order of the lines does not count.
 *
 * Replicas compare this with versions in their logs, so it must never give another result.
 */
export function cartVersion(lines: readonly CartLine[]): string {
  const texts = lines.map(({ itemId, quantity, price, renames }) =>
    [itemId, quantity, price.amount, price.currency, ...(renames ? [renames] : [])].join(' '),
  )
  // By code unit. Each item has one line, so the order is always the same.
  return createHash('sha256').update(texts.sort().join('\n')).digest('base64url').slice(0, 16)
}
