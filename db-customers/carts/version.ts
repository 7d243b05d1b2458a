/** The version of a cart: the same for the same items, units, prices, names and delivery. */
import { hash } from 'node:crypto'
import type { Delivery } from '../../common/orders/shipping.ts'
import type { CartLine } from './tables.ts'

/**
 * 16 characters of base64url. Prices and postage are those that the buyer has seen. The order of
 * the lines does not count.
 *
 * Replicas compare this with versions in their logs, so it must never give another result.
 */
export function cartVersion(lines: readonly CartLine[], delivery?: Delivery | null): string {
  const texts = lines.map(({ itemId, quantity, price, renames }) =>
    [itemId, quantity, price.amount, price.currency, ...(renames ? [renames] : [])].join(' '),
  )
  if (delivery) texts.push(['to', delivery.addressId, ...delivery.pickup].join(' '))
  for (const { sender, amount } of delivery?.postage ?? []) {
    if (amount > 0) texts.push(`postage ${sender} ${amount}`)
  }
  // By code unit. Each item has one line, so the order is always the same.
  return hash('sha256', texts.sort().join('\n'), 'base64url').slice(0, 16)
}
