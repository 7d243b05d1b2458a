/**
 * The input of the office's views and actions, from REST and from the command line. Each shape
 * accepts its own output, because a route checks the input before the action does.
 */
import { z } from 'zod'
import { tiers } from '../../common/fair-queue.ts'
import { colourPattern, settingLimits, slugPattern } from '../../common/office/settings.ts'
import { REASON_LENGTH_MAX } from '../../common/office/standing.ts'
import { orderTroubles } from '../../common/orders/orders.ts'
import { senderPattern } from '../../common/orders/shipping.ts'
import { foldCase, isPlainText, nfc } from '../../common/unicode.ts'
import type { QueryFields } from '../../platform/http/operation.ts'
import { emailAddress } from '../../roles/api/email-address.ts'
import * as field from '../../roles/api/fields.ts'
import { orderUnits, formText, unitSource } from '../../roles/api/order-fields.ts'

/** Paths, queries and command lines have numbers as text. Only one spelling counts. */
export const asNumber = (value: unknown): unknown =>
  typeof value === 'string' && /^(0|[1-9]\d{0,14})$/.test(value) ? Number(value) : value

export const id = z.preprocess(asNumber, field.integer(1, Number.MAX_SAFE_INTEGER))
const role = z.enum(['seller', 'buyer'], { error: 'must be seller or buyer' })
export const flag = z.boolean({ error: 'must be true or false' })

const oneOf = <const Word extends string>(...words: [Word, ...Word[]]) =>
  z.enum(words, { error: `must be one of: ${words.join(', ')}` }).default(words[0] as never)

const reason = formText([1, REASON_LENGTH_MAX], 'It is a counterfeit.')
const note = formText([0, REASON_LENGTH_MAX], 'Asked for by phone.').default('')

export const page = z.strictObject({
  cursor: field.page.cursor,
  limit: z
    .preprocess(asNumber, field.integer(1, field.PAGE_LIMIT_MAX))
    .default(20)
    .meta({ default: 20 }),
})

export const accountKey = z.strictObject({ role, id })
export const numbered = z.strictObject({ id })
export const itemKey = field.itemParams
export const purchaseKey = z.strictObject({ id: field.purchaseId })
export const refundKey = z.strictObject({ id: field.refundId })
export const operatorKey = z.strictObject({ username: field.username })
export const accountByName = operatorKey.extend({ role })

function isTimeZone(timeZone: string): boolean {
  try {
    return Boolean(new Intl.DateTimeFormat('en', { timeZone }))
  } catch {
    return false
  }
}

const periods = [7, 30, 90, 365] as const

export const overview = z.strictObject({
  days: z
    .preprocess(asNumber, z.literal(periods, { error: 'must be 7, 30, 90 or 365' }))
    .default(30)
    // The document would name only the first.
    .meta({ enum: [...periods] }),
  timeZone: z
    .string(field.notText)
    .refine(isTimeZone, { error: 'must be a time zone such as Europe/Berlin' })
    .default('UTC'),
})

export const search = z.strictObject({ text: formText([1, 254], 'ada') })
export const accounts = page.extend({ role, which: oneOf('all', 'unapproved', 'suspended') })
export const items = page.extend({ which: oneOf('all', 'hidden'), sellerId: id.optional() })
export const reports = page.extend({ itemId: field.itemId.optional() })

export const purchases = page
  .extend({ which: oneOf('all', 'screened', 'review', 'unpaid'), buyerId: id.optional() })
  .refine(({ which, buyerId }) => which === 'all' || buyerId === undefined, {
    path: ['which'],
    error: 'must be all for the purchases of one buyer',
  })

export const orders = page
  .extend({
    sellerId: id.optional(),
    buyerId: id.optional(),
    waiting: z
      .enum(orderTroubles, { error: `must be one of: ${orderTroubles.join(', ')}` })
      .optional()
      .meta({
        description:
          'Only those that wait for the operator: they are late, or have an unanswered or ' +
          'appealed return, a refund that has failed, or a lost dispute.',
      }),
  })
  .refine(({ sellerId, buyerId }) => sellerId === undefined || buyerId === undefined, {
    path: ['buyerId'],
    error: 'cannot be combined with sellerId',
  })
  .refine(({ sellerId, buyerId, waiting }) => !waiting || (sellerId ?? buyerId) === undefined, {
    path: ['waiting'],
    error: 'cannot be combined with an account',
  })

export const actions = page
  .extend({ role: role.optional(), accountId: id.optional() })
  .refine(({ role, accountId }) => (role === undefined) === (accountId === undefined), {
    path: ['accountId'],
    error: 'must be given together with role',
  })

const wholeListing = flag.default(false).meta({ description: 'Also its other variants.' })

/** Its owner sees a `reason`. Only operators see a `note`. */
export const withReason = z.strictObject({ reason })
export const withNote = z.strictObject({ note })
export const nameAcceptance = z.strictObject({
  name: z.string(field.notText).meta({
    description: 'The name that you have seen, because the seller may change it at any time.',
    examples: ['Corner Bakery'],
  }),
  note,
})
export const hiding = z.strictObject({ reason, wholeListing })
export const unhiding = z.strictObject({ note, wholeListing })
export const review = z.strictObject({
  approve: flag,
  note,
  despite: z
    .array(field.itemId, { error: 'must be a list' })
    .max(100, { error: 'must have at most 100 entries' })
    .default([])
    .meta({ description: 'The items in `hold.offSale` that you have seen, and approve anyway.' }),
})
export const tier = z.strictObject({
  tier: z.enum(tiers, { error: `must be one of: ${tiers.join(', ')}` }),
})

const sender = z.string(field.notText).regex(senderPattern, { error: 'must be a sender' })

export const again = flag.optional().meta({
  description:
    'Without it, a refund is refused if an operator has made the same one within a day ' +
    '(ALREADY_REFUNDED). A retry with the same idempotency key does not need it.',
})

export const refund = z
  .strictObject({
    lines: orderUnits,
    from: unitSource,
    postageOf: z
      .array(sender, { error: 'must be a list' })
      .min(1, { error: 'must not be empty. Leave it out for no postage' })
      .max(100, { error: 'must have at most 100 entries' })
      .refine((all) => new Set(all).size === all.length, { error: 'must name each sender once' })
      .optional(),
    restock: flag.default(false).meta({ description: 'Whether the units go back on sale.' }),
    note,
    again,
  })
  .refine(({ from, lines }) => from === undefined || lines !== undefined, {
    path: ['from'],
    error: 'needs lines',
  })
  .meta({ description: 'Without `lines` and `postageOf`: all that is left.' })

export const settings = z.strictObject({
  name: formText([0, settingLimits.name], 'Riverside Market')
    .optional()
    .meta({ description: 'Empty: the default.' }),
  colour: z
    .string(field.notText)
    .overwrite((text) => text.trim().toLowerCase())
    .refine((text) => text === '' || colourPattern.test(text), {
      error: 'must be a colour such as #0b6e4f',
    })
    .optional()
    .meta({ description: 'Empty: the default.', examples: ['#0b6e4f'] }),
  categories: z
    .array(
      z.strictObject({
        id: field.category,
        name: formText([1, settingLimits.categoryName], 'Books'),
      }),
      { error: 'must be a list' },
    )
    .refine((all) => new Set(all.map(({ id }) => id)).size === all.length, {
      error: 'must not name a number twice',
    })
    .refine((all) => new Set(all.map(({ name }) => foldCase(name))).size === all.length, {
      error: 'must not have a name twice',
    })
    .optional()
    .meta({ description: 'All of them. Empty: those of CATEGORY_NAMES.' }),
  sellersNeedApproval: flag.optional(),
  sellersNeedSetup: flag.optional().meta({
    description:
      'Keeps the items of all sellers off sale who lack shipping terms or legal details.',
  }),
})

export const logo = z.strictObject({
  base64: z.base64({ error: 'must be the bytes of a picture, in Base64' }).meta({
    description: `JPEG, PNG or WebP, of at most ${settingLimits.logoBytes / 1024} KiB.`,
  }),
})

export const frontPage = z.strictObject({
  headline: formText([0, settingLimits.headline], 'Made in Riverside')
    .optional()
    .meta({ description: 'Empty: the default.' }),
  text: formText([0, settingLimits.frontText], 'Forty shops, one checkout.').optional(),
  picture: logo.shape.base64
    .optional()
    .meta({ description: 'In Base64, with the limits of the logo. Empty: none.' }),
  sellWithUs: flag.optional().meta({ description: 'Whether it links to the desk.' }),
})

export const legalPageKey = z.strictObject({
  slug: z.string(field.notText).regex(slugPattern, {
    error: 'must be up to 32 small letters, digits and dashes, such as terms',
  }),
})

/** As files and word processors have it: with any line ends, tabs, and a byte order mark. */
const tidyPage = (text: string): string =>
  nfc(text.replace(/\r\n?|[\f\v\u0085\u2028\u2029]/g, '\n').replaceAll('\t', ' '))
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n')
    .trim()

export const legalPage = z.strictObject({
  title: formText([1, settingLimits.pageTitle], 'Terms of sale'),
  text: z
    .string(field.notText)
    .overwrite(tidyPage)
    .min(1, { error: 'must not be empty' })
    .refine((text) => text.split('\n').every(isPlainText), { error: 'must be plain text' })
    .refine((text) => new TextEncoder().encode(text).length <= settingLimits.pageBytes, {
      error: `must be at most ${settingLimits.pageBytes / 1024} KiB`,
    })
    .meta({ description: 'Blank lines between paragraphs, `# headings` and `- lists`.' }),
})

/** Apps show a code as `123 456`. */
const totpCode = z
  .string(field.notText)
  .overwrite((text) => text.replaceAll(' ', ''))
  .regex(/^\d{6}$/, { error: 'must be 6 digits' })
  .meta({ description: 'From your authenticator app. Each works once.', example: '287082' })
const ownCode = {
  totpCode: totpCode.optional().meta({ description: 'Needed if you have one-time codes.' }),
}

export const newOperator = operatorKey.extend({ password: field.password, ...ownCode })
export const login = operatorKey.extend({ password: field.presentPassword, ...ownCode })
export const passwordChange = z.strictObject({
  currentPassword: field.presentPassword,
  newPassword: field.password,
  ...ownCode,
})
export const totpOff = z.strictObject({ password: field.presentPassword, totpCode })
export const totpOn = totpOff.extend({
  totpSecret: z
    .string(field.notText)
    .regex(/^[A-Z2-7]{32}$/, { error: 'must be 160 bits in Base32' }),
  setupCode: z.string(field.notText).trim().optional().meta({
    description: 'Needed where money is real: from `./agora operators allow-totp`.',
  }),
})

export type AccountKey = z.output<typeof accountKey>
export type CursorQuery = QueryFields<typeof page>
export type OverviewQuery = QueryFields<typeof overview>
export type AccountsQuery = QueryFields<typeof accounts>
export type ItemsQuery = QueryFields<typeof items>
export type ReportsQuery = QueryFields<typeof reports>
export type PurchasesQuery = QueryFields<typeof purchases>
export type OrdersQuery = QueryFields<typeof orders>
export type ActionsQuery = QueryFields<typeof actions>
export type LoginRequest = z.input<typeof login>
export type TotpOnRequest = z.input<typeof totpOn>
export type TotpOffRequest = z.input<typeof totpOff>
export type ReasonRequest = z.input<typeof withReason>
export type NoteRequest = z.input<typeof withNote>
export type NameAcceptanceRequest = z.input<typeof nameAcceptance>
export type HidingRequest = z.input<typeof hiding>
export type UnhidingRequest = z.input<typeof unhiding>
export type ReviewRequest = z.input<typeof review>
export type RefundRequest = z.input<typeof refund>
export type FrontPageRequest = z.input<typeof frontPage>
export type SettingsRequest = z.input<typeof settings>
export type LegalPageRequest = z.input<typeof legalPage>

export const resending = z.strictObject({
  messageId: z
    .string(field.notText)
    .regex(/^[!-~]{1,400}$/, { error: 'must be the messageId of a mail in the outbox' })
    .meta({ examples: ['<q3Zk@shop.example>'] }),
})
export type ResendingRequest = z.input<typeof resending>

export const recovery = z.strictObject({ email: emailAddress })
export type RecoveryRequest = z.input<typeof recovery>
