/** Commands about carts. A cart belongs to the session of a buyer. */
import { z } from 'zod'
import { command, integer } from '../../replication/replica/requests.ts'
import * as field from './fields.ts'

export const addToCart = command(
  'addToCart',
  z.object({
    tokenHash: field.tokenHash,
    itemId: field.itemId,
    quantity: field.quantity,
    /** The current price, and the units that are for sale. */
    price: field.money,
    renames: field.renames,
    available: integer(0, Number.MAX_SAFE_INTEGER),
  }),
)

/** quantity 0 removes the whole line. */
export const removeFromCart = command(
  'removeFromCart',
  z.object({
    tokenHash: field.tokenHash,
    itemId: field.itemId,
    quantity: z.union([z.literal(0), field.quantity], { error: 'must be 0 to 10^6' }),
  }),
)

const cart = z.object({ tokenHash: field.tokenHash })

export const clearCart = command('clearCart', cart)
export const saveCart = command('saveCart', cart)

export const acceptCartPrices = command(
  'acceptCartPrices',
  z.object({
    tokenHash: field.tokenHash,
    prices: z
      .array(z.object({ itemId: field.itemId, price: field.money, renames: field.renames }))
      .max(field.CART_LINES_MAX, { error: `must have at most ${field.CART_LINES_MAX} entries` }),
    cartVersion: field.cartVersion,
  }),
)
