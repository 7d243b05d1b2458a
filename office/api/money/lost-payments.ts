/** The requests and bodies about payments and refunds whose records a restore has lost. */
import { z } from 'zod'
import { lostKinds, waitingStates } from '../../../common/lost-payments.ts'
import { AMOUNT_MAX } from '../../../common/money.ts'
import type { JsonFields } from '../../../platform/http/operation.ts'
import {
  fromOne,
  fromZero,
  itemId,
  money,
  orNull,
  purchaseId,
  time,
} from '../../../roles/api/bodies.ts'
import * as field from '../../../roles/api/fields.ts'
import { accountName, missing } from '../bodies.ts'
import { flag, withNote } from '../requests.ts'

/** As many as a cart has lines. */
const SHARES_MAX = 100

export const lostKey = z.strictObject({
  id: z.string().regex(/^[\w.-]{1,160}$/, { error: 'must be the id of a lost payment' }),
})

export const lostRefund = withNote.extend({
  restock: flag.default(false).meta({
    description: 'Puts its units back on sale.',
  }),
})

const share = z
  .strictObject({
    sellerId: field.integer(0, Number.MAX_SAFE_INTEGER).meta({
      description: '0 is the marketplace itself.',
    }),
    amount: field
      .integer(1, AMOUNT_MAX)
      .meta({ description: 'In minor units, before commission.' }),
    shipping: field.integer(0, AMOUNT_MAX).default(0).meta({
      description: 'The part of `amount` on which no commission is due.',
    }),
  })
  .refine(({ amount, shipping }) => shipping <= amount, {
    error: 'must not be more than the amount',
    path: ['shipping'],
  })

export const lostKeeping = withNote.extend({
  shares: z
    .array(share)
    .max(SHARES_MAX)
    .refine((all) => new Set(all.map(({ sellerId }) => sellerId)).size === all.length, {
      error: 'must name each seller once',
    })
    .optional()
    .meta({ description: "They must add up to `toCredit`. Default: the payment's `shares`." }),
})

const seller = orNull(accountName).meta({
  description: "Null: the marketplace itself, a partner's seller, or an account that is lost, too.",
})

const line = z.object({
  itemId,
  name: z.string().nullable(),
  sellerId: fromZero.nullable().meta({ description: "Null: a partner's seller." }),
  seller,
  quantity: fromOne,
  price: money,
  hasOrder: z.boolean().meta({ description: 'The sale is not lost, so the seller has its money.' }),
  onSale: fromZero
    .nullable()
    .meta({ description: 'Units for sale now. Null: the item is gone, or a partner’s.' }),
})

export const lostPayment = z
  .object({
    id: z.string().meta({ description: "Usually the purchase's id." }),
    kind: z.enum(lostKinds).meta({
      description: 'A payment without a purchase, a second one, or a refund without a record.',
    }),
    state: z.enum(waitingStates).meta({
      description: 'Unless it is `open`, a decision was interrupted. Repeat that.',
    }),
    purchaseId,
    checkoutId: z.string().nullable().meta({ description: 'At Stripe.' }),
    amount: money.meta({ description: 'What the buyer has not got back, or else the refund.' }),
    charged: money.meta({ description: 'Before any refund.' }),
    isTest: z.boolean().meta({ description: 'No real money has moved.' }),
    foundAt: time,
    paidAt: time.nullable(),
    cardLast4: z.string().nullable(),
    buyer: z.object({ name: z.string(), email: z.string() }).nullable().meta({
      description: "As given on Stripe's page, or else the username of an undone purchase.",
    }),
    address: z.array(z.string()).meta({ description: 'For shipping, if Stripe has one.' }),
    description: z.string().nullable().meta({ description: 'If the lines are not known.' }),
    lines: z.array(line),
    shipping: money,
    toCredit: money.meta({
      description: 'What sellers get if it is kept, before commission. Not test money once live.',
    }),
    shares: z
      .array(z.object({ sellerId: fromZero, seller, amount: money, shipping: money }))
      .nullable()
      .meta({ description: 'Of `toCredit`. Null: whoever keeps the money must name them.' }),
    url: z.string().nullable().meta({ description: "Where Stripe's Dashboard has it." }),
    advice: z.string(),
    missing,
  })
  .meta({ id: 'LostPayment' })

export const lostDecision = z
  .object({
    id: z.string(),
    outcome: z.enum(['refunded', 'kept', 'written_off']),
    steps: z.array(z.string()).meta({ description: 'What was done. Empty: it was done before.' }),
  })
  .meta({ id: 'LostPaymentDecision' })

export type LostKeepingRequest = JsonFields<typeof lostKeeping>
export type LostPaymentBody = z.infer<typeof lostPayment>
export type LostDecisionBody = z.infer<typeof lostDecision>
