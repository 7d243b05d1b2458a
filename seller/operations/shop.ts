/** The REST operations with which a seller describes the shop to the public. */
import { z } from 'zod'
import { tidyParagraphs } from '../../common/item-details.ts'
import {
  DISPATCH_DAYS_MAX,
  isPhone,
  SHOP_LOGO_MAX_BYTES,
  shopTextLimits,
} from '../../common/shops.ts'
import { textProblem } from '../../common/unicode.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import { orNull } from '../../roles/api/bodies.ts'
import { emailProblem, tidyEmail } from '../../roles/api/email-address.ts'
import * as field from '../../roles/api/fields.ts'
import { formText } from '../../roles/api/order-fields.ts'
import { shop } from '../../roles/api/shops.ts'
import { pictureUpload } from './items.ts'

const paragraphs = (max: number, example: string) =>
  z
    .string(field.notText)
    .max(4 * max, { error: `must be at most ${max} characters`, abort: true })
    .overwrite(tidyParagraphs)
    .refine(...field.without((text) => textProblem(text.replaceAll('\n', ' '), 0, max)))
    .meta({ maxLength: max, examples: [example] })
    .optional()

const email = z
  .string(field.notText)
  .overwrite(tidyEmail)
  .refine(...field.without((text) => (text === '' ? undefined : emailProblem(text))))
  .meta({
    description: 'Answers to the emails about your orders go there, too.',
    examples: ['hello@bakery.example'],
  })

const phone = formText([0, shopTextLimits.phone], '+1 303 555 0142').refine(
  (text) => text === '' || isPhone(text),
  { error: 'must be one phone number, as in +1 303 555 0142' },
)

const change = z
  .strictObject({
    name: field.name.meta({ examples: ['Old Town Bakery'] }).optional(),
    text: paragraphs(shopTextLimits.text, 'Sourdough from a wood-fired oven.'),
    place: paragraphs(shopTextLimits.place, 'Boulder, Colorado'),
    hours: paragraphs(shopTextLimits.hours, 'Monday to Saturday, 7 to 14'),
    email: email.optional(),
    phone: phone.optional(),
    dispatchDays: z
      .union([field.integer(0, DISPATCH_DAYS_MAX), z.literal('')], {
        error: `must be a whole number from 0 to ${DISPATCH_DAYS_MAX}, or an empty text`,
      })
      .meta({ description: 'Business days until you ship an order.', examples: [2] })
      .optional(),
    returnPolicy: paragraphs(shopTextLimits.returnPolicy, 'Unopened goods, within 14 days.'),
  })
  .refine((fields) => Object.keys(fields).length > 0, {
    error: 'must have a field to change, such as name',
    when: ({ issues }) => issues.length === 0,
  })

const ofShop = {
  path: '/v1/shop',
  tag: 'Account',
  session: true,
  replies: { 200: { description: 'Your shop', schema: shop } },
} as const

const write = { ...ofShop, idempotent: true, problems: ['IDEMPOTENCY_MISMATCH'] } as const

export const showOwnShop = defineOperation({
  ...ofShop,
  method: 'get',
  id: 'showOwnShop',
  summary: 'Show what you have published about your shop',
})

export const changeShop = defineOperation({
  ...write,
  method: 'patch',
  id: 'changeShop',
  summary: 'Rename your shop, or change what its page says. All of it is public',
  description:
    'Fields that are left out stay as they are. An empty text removes one. The name is that ' +
    'of your account.',
  body: change,
  problems: [...write.problems, 'QUANTITY_LIMIT'],
})

const nameCheck = z
  .object({
    marketplace: z.string().nullable().meta({
      description: "The marketplace's name, if the name looks like it.",
    }),
    shop: orNull(z.object({ sellerId: shop.shape.sellerId, name: shop.shape.name })).meta({
      description: 'Another shop whose name looks the same.',
    }),
  })
  .meta({ id: 'NameCheck' })

export type NameCheckBody = z.infer<typeof nameCheck>

export const checkShopName = defineOperation({
  ...ofShop,
  method: 'get',
  path: '/v1/shop/name-check',
  id: 'checkShopName',
  summary: "Find out whether a name looks like another shop's, or the marketplace's",
  description:
    'Such a name is not refused, but the operator reviews it. Without `name`, it checks your ' +
    'present one. For that, only shops that have had theirs longer count, and nothing does once ' +
    'the operator has accepted it.',
  query: z.strictObject({ name: field.name.meta({ examples: ['Old Town Bakery'] }).optional() }),
  replies: {
    200: { description: 'What it looks like. Both are null if nothing', schema: nameCheck },
  },
})

export const setShopLogo = defineOperation({
  ...write,
  method: 'put',
  path: '/v1/shop/logo',
  id: 'setShopLogo',
  summary: 'Set the logo of your shop',
  description:
    `Takes JPEG, PNG or WebP of at most ${SHOP_LOGO_MAX_BYTES / 1024} KiB. Instead of JSON you ` +
    'can send the file itself, with a `Content-Type` such as `image/png`. Metadata such as a ' +
    'GPS position is removed.',
  body: pictureUpload,
})

export const removeShopLogo = defineOperation({
  ...write,
  method: 'delete',
  path: '/v1/shop/logo',
  id: 'removeShopLogo',
  summary: 'Remove the logo of your shop',
})
