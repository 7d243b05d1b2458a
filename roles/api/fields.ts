/**
 * The fields of requests: how they are checked, and how the OpenAPI document describes them
 * (`meta` repeats what it cannot derive). What text may contain is decided in common/unicode.ts.
 */
import { z } from 'zod'
import { CATEGORY_MAX, HOUSE_SELLER, parseItemId, parsePurchaseId } from '../../common/ids.ts'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../common/money.ts'
import {
  codePointLength,
  isPlainText,
  NAME_LENGTH_MAX,
  nfc,
  textProblem,
  tidyName,
  usernameKey,
  usernameProblem,
  withPlainSpaces,
} from '../../common/unicode.ts'

export const PASSWORD_LENGTH_MAX = 128
export const PAGE_LIMIT_MAX = 100
const PAGE_LIMIT = 20

/** The argument of z.string(). */
export const notText = {
  error: ({ input }: { readonly input?: unknown }): string =>
    input === undefined ? 'is missing' : 'must be a string',
}

/** Text that others will see, of `min` to `max` code points. */
export function text(min: number, max: number) {
  return z
    .string(notText)
    .overwrite(tidyName)
    .refine(...without((value) => textProblem(value, min, max)))
    .meta({ minLength: min, maxLength: max })
}

/** The arguments of refine() for a rule that returns what is wrong. */
export function without(problemOf: (value: string) => string | undefined) {
  const error = ({ input }: { readonly input: unknown }) => problemOf(String(input))
  return [(value: string) => problemOf(value) === undefined, { error }] as const
}

export function integer(min: number, max: number) {
  return z
    .number({ error: 'must be a number' })
    .refine((value) => Number.isSafeInteger(value) && isBetween(value, min, max), {
      error: `must be an integer from ${min} to ${max}`,
    })
    .meta({ type: 'integer', minimum: min, maximum: max })
}

/** An integer in a query or a path. */
export function integerText(min: number, max: number) {
  const error = `must be an integer from ${min} to ${max}`
  return z
    .string({ error: 'must be given once' })
    .regex(/^-?\d{1,16}$/, { error })
    .transform(Number)
    .refine((value) => isBetween(value, min, max), { error })
    .meta({ type: 'integer', minimum: min, maximum: max })
}

function isBetween(value: number, min: number, max: number): boolean {
  return value >= min && value <= max
}

/** Of an account. */
export const name = text(1, NAME_LENGTH_MAX).meta({ examples: ['Ada Lovelace'] })
export const username = z
  .string(notText)
  .overwrite(withPlainSpaces)
  .refine(...without(usernameProblem))
  .meta({ minLength: 1, maxLength: NAME_LENGTH_MAX, examples: ['ada'] })

/** Old usernames may contain what new ones may not. */
export function mayBeUsername(text: string): boolean {
  return isPlainText(text) && codePointLength(text) <= NAME_LENGTH_MAX
}

/** Invisible characters do not count. */
export function isUsername(text: string): boolean {
  return mayBeUsername(text) && usernameKey(text) !== ''
}

/**
 * Not trimmed. Normalised, because keyboards produce different code points for the same letter.
 */
export const password = z
  .string(notText)
  .overwrite(nfc)
  .refine((value) => isBetween(codePointLength(value), 8, PASSWORD_LENGTH_MAX), {
    error: 'must be 8 to 128 characters',
  })
  .meta({
    minLength: 8,
    maxLength: PASSWORD_LENGTH_MAX,
    format: 'password',
    examples: ['correct horse battery staple'],
  })

/** Less strict than for a new one: a password that is too short is wrong, not invalid. */
export const presentPassword = z
  .string(notText)
  .overwrite(nfc)
  .refine((value) => codePointLength(value) <= PASSWORD_LENGTH_MAX, {
    error: `must be at most ${PASSWORD_LENGTH_MAX} characters`,
  })
  .meta({
    maxLength: PASSWORD_LENGTH_MAX,
    format: 'password',
    examples: ['correct horse battery staple'],
  })

export const category = integer(0, CATEGORY_MAX).meta({ examples: [3] })
export const condition = z.enum(['new', 'used'], { error: 'must be "new" or "used"' })

/** `currency` is the only one that is accepted. */
export function price(currency: string, amountMin = 1) {
  const amount = integer(amountMin, AMOUNT_MAX).meta({
    description: 'In minor units: with 2 decimals (see Currency-Decimals), 1999 is 19.99.',
    examples: [1999],
  })
  const sameCurrency = z.literal(currency, { error: `must be "${currency}"` })
  return z.strictObject(
    { amount, currency: sameCurrency },
    { error: 'must have an amount and a currency' },
  )
}

/** Units that a seller offers. */
export const unitsForSale = integer(0, QUANTITY_MAX).meta({ examples: [5] })
/** Units in a cart. */
export const units = integer(1, QUANTITY_MAX).meta({ examples: [2] })
export const unitsText = integerText(1, QUANTITY_MAX)
/** Units that a seller adds or removes. */
export const unitsChange = integer(-QUANTITY_MAX, QUANTITY_MAX)
  .refine((change) => change !== 0, { error: 'must not be 0' })
  .meta({ not: { const: 0 }, examples: [-3] })

export const itemId = z
  .string(notText)
  .refine((value) => parseItemId(value) !== undefined, {
    error: 'must be an item id, as in 3-1042',
  })
  .meta({ pattern: '^(0|[1-9][0-9]?)-[1-9][0-9]{0,14}$', examples: ['3-1042'] })

export const itemParams = z.strictObject({ id: itemId })

const idOf = (aThing: string, example: string) =>
  z
    .string()
    .refine((value) => parsePurchaseId(value) !== undefined, { error: `must be ${aThing} id` })
    .meta({ pattern: '^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$', examples: [example] })

export const purchaseId = idOf('a purchase', 'pJ8s0mYV0mLr1nqXv6bTzQg')
export const refundId = idOf('a refund', 'rQ2mZ7c0aLw9TbVn4xYk1Ds')
export const addressId = idOf('an address', 'aQ2mZ7c0aLw9TbVn4xYk1Ds')

/** Without leading zeros: another spelling would give an idempotency key another meaning. */
const numberOf = (thing: string) =>
  z
    .string()
    .regex(/^[1-9]\d{0,14}$/, { error: `must be the number of ${thing}` })
    .transform(Number)
    .meta({ examples: ['17'] })

export const saleId = numberOf('a sale')
export const storeId = numberOf('a store')
export const orderId = numberOf('an order')
export const returnNumber = numberOf('a return')
export const shipmentNumber = numberOf('a shipment')

export const sessionId = z
  .string()
  .regex(/^[0-9a-f]{16}$/, { error: 'must be a session id' })
  .meta({ examples: ['5f2b9c0de1a47386'] })

export const sellerId = integerText(HOUSE_SELLER, Number.MAX_SAFE_INTEGER).meta({ examples: [7] })

export const categoryText = integerText(0, CATEGORY_MAX)
export const amountText = integerText(0, AMOUNT_MAX)
/** `keyword=red&keyword=shoe`, or `keyword=red+shoe`. A single one arrives as a string. */
export const searchTexts = z.preprocess(
  (value) => (typeof value === 'string' ? [value] : value),
  z.array(z.string({ error: 'must be text' })).optional(),
)

/** The query parameters of every list. */
export const page = {
  cursor: z
    .string({ error: 'must be given once' })
    .max(1_000, { error: 'must be the cursor of a page' })
    .meta({ description: 'Part of `next` in the page before.' })
    .optional(),
  limit: integerText(1, PAGE_LIMIT_MAX).meta({ default: PAGE_LIMIT }).default(PAGE_LIMIT),
}
