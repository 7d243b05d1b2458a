/** The fields of requests about orders and addresses. */
import { z } from 'zod'
import { CREDIT_NOTES_SKIPPED_MAX } from '../../common/ledger/payouts.ts'
import { recipientLimits } from '../../common/orders/address.ts'
import { countryProblem } from '../../common/orders/countries.ts'
import { orderLimits, orderStates } from '../../common/orders/orders.ts'
import { unitSources } from '../../common/orders/refunds.ts'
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

export const flag = z.boolean({ error: 'must be true or false' })

export const force = flag.exactOptional().meta({
  description:
    'Do not wait for the till of a store that has accepted the units. If it has handed them ' +
    'over, the buyer has both the goods and the refund.',
})

export const sellersCancellation = cancellation.extend({
  restock: flag.default(true).meta({
    description:
      'True: the units go back on sale. False: you do not have them, so they leave the stock.',
  }),
  force,
})

export const unitSource = z
  .enum(unitSources, { error: 'must be shipped or open' })
  .optional()
  .meta({ description: 'Which units are meant. Without it: shipped ones first, then open ones.' })

const restock = flag
  .default(false)
  .meta({ description: 'Put the refunded units back on sale. Otherwise they leave the stock.' })

/** `money`: the shape of an amount. */
export function refundOfOrder<Money extends z.ZodType>(money: Money) {
  return z
    .strictObject({
      shipped: orderUnits.meta({ description: 'They answer the returns that ask for them.' }),
      open: orderUnits.meta({
        description:
          'They are cancelled, which may lower the shipping cost. Those that a store has accepted ' +
          "wait for its till, as the order's `cancellation` shows. They need a request of their own.",
      }),
      force,
      postage: money.optional().meta({
        description: 'So much of the shipping. It counts towards what cancelled units lower it by.',
      }),
      amount: money.optional().meta({
        description:
          'Without units, for the whole order. It is spread over what is left of the lines, and ' +
          'only its excess is taken from the shipping.',
      }),
      amounts: z
        .array(z.strictObject({ itemId: field.itemId, amount: money }), { error: 'must be a list' })
        .min(1, { error: 'must not be empty. Leave it out for no amounts' })
        .max(LINES_MAX, { error: `must have at most ${LINES_MAX} entries` })
        .refine((all) => new Set(all.map(({ itemId }) => itemId)).size === all.length, {
          error: 'must name each item once',
        })
        .optional()
        .meta({ description: 'Without units, for single lines, such as for a scratch.' }),
      restock,
      remark: optionalFormText(orderLimits.reason, 'For the scratch.').meta({
        description: 'Why. The order shows it to the buyer and the seller.',
      }),
    })
    .refine(
      (all) =>
        Object.entries(all).some(
          ([name, value]) => refundParts.includes(name) && value !== undefined,
        ),
      {
        error: 'must have shipped or open units, postage or an amount',
      },
    )
}

const refundParts: readonly string[] = ['shipped', 'open', 'postage', 'amount', 'amounts']

/** The fields of a return's refund. */
export function refundOfReturn<Money extends z.ZodType>(money: Money) {
  return {
    restock,
    withPostage: flag.optional().meta({
      description:
        'Refund the shipping, too. That is the default if the return has `postage` and gets no `amount`.',
    }),
    amount: money.optional().meta({
      description:
        "Instead of the price, and at most the return's `refundable`. The buyer keeps the units, " +
        "so it excludes `restock`. A seller's smaller amount can be appealed, and ends no appeal.",
    }),
  }
}

type ReturnAnswer = { state: string; withPostage?: boolean | undefined; amount?: unknown }

/** For refine(). */
export const refundsOnlyIfRefunded: [
  (answer: ReturnAnswer) => boolean,
  { path: string[]; error: string },
] = [
  ({ state, withPostage, amount }) =>
    state === 'refunded' || (!withPostage && amount === undefined),
  { path: ['state'], error: 'must be refunded for postage or an amount' },
]

export const orderFilters = z.strictObject({
  ...field.page,
  state: z.enum(orderStates, { error: 'must be open, shipped or cancelled' }).optional(),
  returns: z
    .literal('requested', { error: 'must be requested' })
    .optional()
    .meta({ description: 'Only the orders with a return that is open.' }),
  purchaseId: z
    .string({ error: 'must be given once' })
    .regex(/^[\w/-]{1,128}$/, { error: 'must be a purchase id' })
    .optional(),
})
