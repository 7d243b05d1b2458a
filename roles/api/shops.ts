/** A shop, as its seller has described it for the public. */
import { z } from 'zod'
import { fromOne, fromZero, time } from './bodies.ts'

const inLines = (description: string, example: string) =>
  z
    .string()
    .optional()
    .meta({ description: `${description} Plain text with line breaks.`, examples: [example] })

export const shop = z
  .object({
    sellerId: fromOne.meta({ examples: [7] }),
    name: z.string().meta({ examples: ['Old Town Bakery'] }),
    logo: z
      .string()
      .optional()
      .meta({
        description:
          'A path at any server. It never changes. Only a suspended shop needs a session.',
        examples: [`/logos/${'5f2b9c0de1a47386'.repeat(4)}`],
      }),
    text: inLines('About the shop.', 'Sourdough from a wood-fired oven.'),
    place: inLines('A town, or an address.', 'Boulder, Colorado'),
    hours: inLines('When it is open.', 'Monday to Saturday, 7 to 14'),
    email: z
      .string()
      .optional()
      .meta({ examples: ['hello@bakery.example'] }),
    phone: z
      .string()
      .optional()
      .meta({ examples: ['+1 303 555 0142'] }),
    dispatchDays: fromZero.optional().meta({
      description: 'Business days until an order is shipped. 0: on the same day.',
      examples: [2],
    }),
    returnPolicy: inLines('What it takes back.', 'Unopened goods, within 14 days.'),
  })
  .meta({ id: 'Shop', description: 'Fields that the seller has not filled in are absent.' })

/** For its seller's download, and for the operator. */
export const wholeShop = z.object({
  ...shop.shape,
  formerNames: z
    .array(z.object({ name: z.string().meta({ examples: ['Old Town Bakrey'] }), until: time }))
    .meta({ description: 'The oldest first. They are not public.' }),
})

export type ShopBody = z.infer<typeof shop>
export type WholeShopBody = z.infer<typeof wholeShop>
