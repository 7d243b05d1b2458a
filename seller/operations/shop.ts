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
import type { Reply } from '../../platform/http/operation.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import { orNull } from '../../roles/api/bodies.ts'
import { emailProblem, tidyEmail } from '../../roles/api/email-address.ts'
import * as field from '../../roles/api/fields.ts'
import { formText } from '../../roles/api/order-fields.ts'
import { shop, type ShopBody } from '../../roles/api/shops.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { waitsForApproval } from '../../roles/server/add-operations.ts'
import { readWholeShop, shopBody } from '../../roles/server/shops.ts'
import { given } from '../../roles/server/wire.ts'
import { afterWrite, type Call, sessionOf } from '../../roles/server/writes.ts'
import { pictureUpload } from '../api/item-requests.ts'
import { readLogo } from '../pictures/read.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Account')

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
  session: true,
  replies: { 200: { description: 'Your shop', schema: shop } },
} as const

async function ownShop(call: Call, { groups, sessions }: SellerServer): Promise<ShopBody> {
  const { account } = await sessionOf(call, sessions)
  const found = await readWholeShop(groups.customers, account.id, call.deadline)
  return found ? shopBody(found) : { sellerId: account.id, name: account.name }
}

async function replyWithShop(
  call: Call,
  options: SellerServer,
  { replayed }: { readonly replayed: boolean },
): Promise<Reply<ShopBody>> {
  return { body: await afterWrite(() => ownShop(call, options)), replayed }
}

export const showOwnShop = define({
  ...ofShop,
  route: 'GET /v1/shop',
  summary: 'Show what you have published about your shop',
  run: async (call, options) => ({ body: await ownShop(call, options) }),
})

export const changeShop = define({
  ...ofShop,
  route: 'PATCH /v1/shop',
  summary: 'Rename your shop, or change what its page says. All of it is public',
  description:
    'Fields that are left out stay as they are. An empty text removes one. The name is that ' +
    'of your account.',
  step: 'shop',
  body: change,
  problems: ['QUANTITY_LIMIT'],
  restricted: { unless: waitsForApproval },
  async run(call, options) {
    const { accountId: sellerId, context, deadline } = call
    const { name, dispatchDays: days, ...texts } = call.body
    const page = {
      ...given(texts),
      ...(days !== undefined && { dispatchDays: days === '' ? -1 : days }),
    }
    const wanted = { context, sellerId, ...given({ name }), page }
    const reply = await options.groups.customers.changeShop(wanted, { deadline })
    return await replyWithShop(call, options, reply)
  },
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

export const checkShopName = define({
  ...ofShop,
  route: 'GET /v1/shop/name-check',
  summary: "Find out whether a name looks like another shop's, or the marketplace's",
  description:
    'Such a name is not refused, but the operator reviews it. Without `name`, it checks your ' +
    'present one. For that, only shops that have had theirs longer count, and nothing does once ' +
    'the operator has accepted it.',
  query: z.strictObject({ name: field.name.meta({ examples: ['Old Town Bakery'] }).optional() }),
  replies: {
    200: { description: 'What it looks like. Both are null if nothing', schema: nameCheck },
  },
  async run(call, { groups, sessions, settings }) {
    const { id: sellerId } = (await sessionOf(call, sessions)).account
    const { name: marketplaceName } = await settings.current()
    const context = { address: clientAddressOf(call.request), accountId: sellerId }
    const request = { context, sellerId, name: call.query.name ?? '', marketplaceName }
    const found = await groups.customers.checkShopName(request, { deadline: call.deadline })
    const marketplace = found.isLikeMarketplace ? marketplaceName : null
    const shop = found.other ? { sellerId: found.other.sellerId, name: found.other.name } : null
    return { body: { marketplace, shop } }
  },
})

const ofLogo = { ...ofShop, step: 'shop logo' } as const

export const setShopLogo = define({
  ...ofLogo,
  route: 'PUT /v1/shop/logo',
  summary: 'Set the logo of your shop',
  description:
    `Takes JPEG, PNG or WebP of at most ${SHOP_LOGO_MAX_BYTES / 1024} KiB. Instead of JSON you ` +
    'can send the file itself, with a `Content-Type` such as `image/png`. Metadata such as a ' +
    'GPS position is removed.',
  body: pictureUpload,
  restricted: { unless: waitsForApproval },
  async run(call, options) {
    const { body, accountId: sellerId, context, deadline } = call
    const wanted = { context, sellerId, logo: readLogo(body.base64, SHOP_LOGO_MAX_BYTES) }
    const reply = await options.groups.customers.setShopLogo(wanted, { deadline })
    return await replyWithShop(call, options, reply)
  },
})

export const removeShopLogo = define({
  ...ofLogo,
  route: 'DELETE /v1/shop/logo',
  summary: 'Remove the logo of your shop',
  async run(call, options) {
    const { accountId: sellerId, context, deadline } = call
    const reply = await options.groups.customers.setShopLogo({ context, sellerId }, { deadline })
    return await replyWithShop(call, options, reply)
  },
})
