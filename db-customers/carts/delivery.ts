/**
 * The delivery of a cart. The buyer servers get the postage from the sellers' owners, and record
 * it here before the buyer sees it. It is then a ceiling, like the price of a line.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { type Delivery, shippingLimits, sumOfPostage } from '../../common/orders/shipping.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { addressId, forEachSender, postage, recipient } from '../addresses/fields.ts'
import { chooseAddress, retireAddress } from '../addresses/rows.ts'
import * as field from '../fields.ts'
import type { Delivery__Output } from '../gen/index.ts'
import { type Lines, lineOf, totalOfLines } from './lines.ts'

export const seenPostage = forEachSender(
  postage.extend({
    lines: z
      .array(z.object({ itemId: field.itemId, quantity: field.quantity }))
      .max(field.CART_LINES_MAX),
  }),
)

/** Without an address and without a store, the cart has no delivery. */
export const chosenDelivery = z.object({
  addressId: unlessEmpty(addressId),
  recipient: unlessEmpty(recipient),
  replaces: unlessEmpty(addressId),
  pickup: z.array(integer(1, Number.MAX_SAFE_INTEGER)).max(shippingLimits.pickup),
})

/** No postage has been seen for it yet. ADDRESS_NOT_FOUND. */
export async function newDelivery(
  buyerId: number,
  { addressId, recipient, replaces, pickup }: z.output<typeof chosenDelivery>,
  tables: TableSession,
): Promise<Outcome<Delivery | null>> {
  const collected = { addressId: '', country: '', pickup, postage: [] }
  if (addressId === undefined) return succeed(pickup.length > 0 ? collected : null)
  const address = await chooseAddress(buyerId, { addressId, recipient }, tables)
  if (!address.ok) return address
  if (replaces !== undefined && replaces !== address.value.id) {
    await retireAddress(buyerId, replaces, tables)
  }
  return succeed({
    ...collected,
    addressId: address.value.id,
    country: address.value.recipient.country,
  })
}

/** Drops the postage of senders whose items have all left the cart. QUANTITY_LIMIT. */
export function fitDelivery(delivery: Delivery | null, lines: Lines): Outcome<Delivery | null> {
  if (delivery === null) return succeed(null)
  const postage = delivery.postage.filter((seen) =>
    seen.lines.some(({ itemId }) => lineOf(itemId, lines)),
  )
  if (postage.length > 0 && totalOfLines(lines).amount + sumOfPostage(postage) > AMOUNT_MAX) {
    return refuse('QUANTITY_LIMIT', { message: 'The total of the cart would be too large' })
  }
  return succeed({ ...delivery, postage })
}

export function deliveryMessage(delivery: Delivery | null | undefined): Delivery__Output | null {
  if (!delivery) return null
  const postage = delivery.postage.map((seen) => ({ ...seen, lines: [...seen.lines] }))
  return { ...delivery, pickup: [...delivery.pickup], postage }
}
