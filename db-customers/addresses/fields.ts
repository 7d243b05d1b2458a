/** The fields of requests about addresses and postage. */
import { z } from 'zod'
import { AMOUNT_MAX } from '../../common/money.ts'
import { addressIn, type Recipient, recipientLimits } from '../../common/orders/address.ts'
import { notesProblem } from '../../common/orders/buyer-details.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { senderPattern } from '../../common/orders/shipping.ts'
import { integer } from '../../replication/replica/requests.ts'
import * as field from '../fields.ts'

export const addressId = z.string().regex(/^[\w/-]{1,128}$/)

const needed = (name: keyof typeof recipientLimits) => field.text(1, recipientLimits[name])
const optional = (name: keyof typeof recipientLimits) => field.text(0, recipientLimits[name])

/** Without its empty fields, so that equal addresses are equal JSON. */
export const recipient = z
  .object({
    name: needed('name'),
    line1: needed('line1'),
    line2: optional('line2'),
    city: needed('city'),
    region: optional('region'),
    postalCode: optional('postalCode'),
    country: z.string().regex(/^[A-Z]{2}$/),
    contact: optional('contact'),
    shippingMethod: optional('shippingMethod'),
  })
  .transform(
    ({ contact, shippingMethod, ...address }): Recipient => ({
      ...addressIn(address),
      ...(contact && { contact }),
      ...(shippingMethod && { shippingMethod }),
    }),
  )

const sellerNote = z.object({
  sellerId: integer(0, Number.MAX_SAFE_INTEGER),
  text: field.text(1, orderLimits.note),
})

export const buyerDetails = z.object({
  email: field.email.or(z.literal('')),
  collector: optional('name'),
  notes: z
    .array(sellerNote)
    .max(field.CART_LINES_MAX)
    .refine((notes) => notesProblem(notes) === undefined, {
      error: 'must name each seller once, and not be too long together',
    }),
})

export const sender = z.string().regex(senderPattern)
export const postage = z.object({ sender, amount: integer(0, AMOUNT_MAX) })

/** A purchase has at most one sender for each line. */
export function forEachSender<Entry extends { readonly sender: string }>(entry: z.ZodType<Entry>) {
  return z
    .array(entry)
    .max(field.CART_LINES_MAX)
    .refine((all) => new Set(all.map((one) => one.sender)).size === all.length, {
      error: 'must name each sender once',
    })
}
