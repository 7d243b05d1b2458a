/** The parts of requests that several of the office's operations, or its pages, use. */
import { z } from 'zod'
import { REASON_LENGTH_MAX } from '../../common/office/standing.ts'
import { senderPattern } from '../../common/orders/shipping.ts'
import * as field from '../../roles/api/fields.ts'
import { formText, orderUnits, unitSource } from '../../roles/api/order-fields.ts'

/** Paths, queries and command lines have numbers as text. Only one spelling counts. */
export const asNumber = (value: unknown): unknown =>
  typeof value === 'string' && /^(0|[1-9]\d{0,14})$/.test(value) ? Number(value) : value

export const id = z.preprocess(asNumber, field.integer(1, Number.MAX_SAFE_INTEGER))
export const role = z.enum(['seller', 'buyer'], { error: 'must be seller or buyer' })
export const flag = z.boolean({ error: 'must be true or false' })

export const oneOf = <const Word extends string>(...words: [Word, ...Word[]]) =>
  z.enum(words, { error: `must be one of: ${words.join(', ')}` }).default(words[0] as never)

export const reason = formText([1, REASON_LENGTH_MAX], 'It is a counterfeit.')
export const note = formText([0, REASON_LENGTH_MAX], 'Asked for by phone.').default('')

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
export const operatorKey = z.strictObject({ username: field.username })
export const accounts = page.extend({ role, which: oneOf('all', 'unapproved', 'suspended') })
export const withNote = z.strictObject({ note })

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

/** Apps show a code as `123 456`. */
const totpCode = z
  .string(field.notText)
  .overwrite((text) => text.replaceAll(' ', ''))
  .regex(/^\d{6}$/, { error: 'must be 6 digits' })
  .meta({ description: 'From your authenticator app. Each works once.', example: '287082' })
export const ownCode = {
  totpCode: totpCode.optional().meta({ description: 'Needed if you have one-time codes.' }),
}

export const newOperator = operatorKey.extend({ password: field.password, ...ownCode })
export const login = operatorKey.extend({ password: field.presentPassword, ...ownCode })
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
export type LoginRequest = z.input<typeof login>
export type RefundRequest = z.input<typeof refund>
