/** The request and the answer of POST /checkout, as the bookstore's own pages know them. */
import { z } from 'zod'
import { purchaseId } from '../../../roles/api/bodies.ts'
import * as field from '../../../roles/api/fields.ts'
import { paymentCard } from '../../api/payment-card.ts'

const { name, number, expiration, securityCode } = paymentCard.shape
const ignored = z.unknown().optional().meta({ description: 'Accepted, and not used.' })
const line = field.text(1, 200)

export const order = z.strictObject({
  user: z.object({
    name,
    contact: line.meta({ description: 'Names the guest.', examples: ['ada@example.com'] }),
  }),
  creditCard: z.object({ number, expirationDate: expiration, cvv: securityCode }),
  items: z
    .array(z.object({ name: line.meta({ examples: ['Red shoe'] }), quantity: field.units }), {
      error: 'must be a list',
    })
    .min(1, { error: 'must not be empty' })
    .max(20, { error: 'must have at most 20 entries' }),
  billingAddress: z
    .object({ street: line, city: line, country: line })
    .meta({ description: 'Checked, and not stored. It may have more fields.' }),
  termsAndConditionsAccepted: z.boolean({ error: 'must be true or false' }),
  userComment: ignored,
  discountCode: ignored,
  shippingMethod: ignored,
  giftMessage: ignored,
  giftWrapping: ignored,
  notificationPreferences: ignored,
  device: ignored,
  browser: ignored,
  appVersion: ignored,
  screenResolution: ignored,
  referrer: ignored,
  deviceLanguage: ignored,
})

export const answer = z.object({
  orderId: purchaseId,
  status: z.enum(['Order Approved', 'Order Rejected', 'Order Pending']),
  reason: z.string().optional().meta({ description: 'For people: why it was rejected.' }),
  suggestedBooks: z.array(
    z.object({
      bookId: z.string().meta({ examples: ['1-17'] }),
      title: z.string(),
      author: z.string().meta({ description: 'Empty: items have no author.' }),
    }),
  ),
})

export type BookOrder = z.output<typeof order>
export type BookAnswer = z.output<typeof answer>
