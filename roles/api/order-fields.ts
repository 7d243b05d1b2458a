/** The fields of requests about orders and addresses. */
import { z } from 'zod'
import { CREDIT_NOTES_SKIPPED_MAX } from '../../common/ledger/payouts.ts'
import { recipientLimits } from '../../common/orders/address.ts'
import { countryProblem } from '../../common/orders/countries.ts'
import { orderLimits, orderStates } from '../../common/orders/orders.ts'
import { textProblem, tidyName } from '../../common/unicode.ts'
import * as field from './fields.ts'

/** Browsers fill in several lines, and right-to-left text is copied with marks of direction. */
const inOneLine = (value: string, separator: string): string =>
  tidyName(
    value
      .replace(/[\u200e\u200f\u061c\u202a-\u202e\u2066-\u2069]/g, '')
      .split(/[\r\n]+/)
      .filter((line) => line.trim() !== '')
      .join(separator),
  )

/** Words that people type into a form. */
export function formText([min, max]: readonly [number, number], example: string, separator = ' ') {
  return z
    .string(field.notText)
    .overwrite((value) => inOneLine(value, separator))
    .refine(...field.without((value) => textProblem(value, min, max)))
    .meta({ minLength: min, maxLength: max, examples: [example] })
}

/** Forms send an empty text or null for what is left out. It all becomes the empty text. */
export function optionalFormText(max: number, example: string, separator?: string) {
  return formText([0, max], example, separator)
    .nullish()
    .transform((value) => value ?? '')
}

export const country = z
  .string(field.notText)
  .overwrite((code) => code.trim().toUpperCase())
  .refine(...field.without(countryProblem))
  .meta({ description: 'Its code in ISO 3166-1.', examples: ['US'] })

export const address = z.strictObject(
  {
    name: formText([1, recipientLimits.name], 'Ada Lovelace'),
    line1: formText([1, recipientLimits.line1], '12 Main Street', ', '),
    line2: optionalFormText(recipientLimits.line2, 'Flat 3', ', '),
    city: formText([1, recipientLimits.city], 'Boulder'),
    region: optionalFormText(recipientLimits.region, 'CO'),
    postalCode: optionalFormText(recipientLimits.postalCode, '80302'),
    country,
  },
  { error: 'must have a name, line1, a city and a country' },
)

export const orderParams = z.strictObject({ id: field.orderId })

export const receiptPage = z.object({
  skipNotes: field
    .integerText(0, CREDIT_NOTES_SKIPPED_MAX)
    .default(0)
    .meta({ description: 'Leaves out the first so many credit notes.' }),
})

/** A cart has at most so many lines. */
const LINES_MAX = 100

export const orderUnits = z
  .array(z.strictObject({ itemId: field.itemId, quantity: field.units }), {
    error: 'must be a list',
  })
  .min(1, { error: 'must not be empty. Leave it out for all units' })
  .max(LINES_MAX, { error: `must have at most ${LINES_MAX} entries` })
  .refine((lines) => new Set(lines.map(({ itemId }) => itemId)).size === lines.length, {
    error: 'must name each item once',
  })
  .optional()

export const cancellation = z.strictObject({
  lines: orderUnits.meta({ description: 'Without it: all that has not left.' }),
  reason: optionalFormText(orderLimits.reason, 'I have ordered the wrong size.'),
})

export const orderFilters = z.strictObject({
  ...field.page,
  state: z.enum(orderStates, { error: 'must be open, shipped or cancelled' }).optional(),
  returns: z
    .literal('requested', { error: 'must be requested' })
    .optional()
    .meta({ description: 'Only the orders with a return that waits for the seller.' }),
  purchaseId: z
    .string({ error: 'must be given once' })
    .regex(/^[\w/-]{1,128}$/, { error: 'must be a purchase id' })
    .optional(),
})
