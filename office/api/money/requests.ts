/** The input of the office's views and actions about money. Amounts are minor units. */
import { z } from 'zod'
import { NOTE_LENGTH_MAX } from '../../../common/ledger/entries.ts'
import {
  accountNumberPattern,
  bankFilePattern,
  HOLDER_LENGTH_MAX,
  parsePayoutId,
  payoutStates,
  runIdPattern,
} from '../../../common/ledger/payouts.ts'
import { AMOUNT_MAX } from '../../../common/money.ts'
import { orderLimits } from '../../../common/orders/orders.ts'
import type { JsonFields, QueryFields } from '../../../platform/http/operation.ts'
import * as field from '../../../roles/api/fields.ts'
import { formText, optionalFormText } from '../../../roles/api/order-fields.ts'
import { bicOrNone, iban } from '../../../seller/api/bank-numbers.ts'
import type { bankAccount } from '../../../seller/api/money-requests.ts'
import { month, percent, year } from '../../../seller/api/money-fields.ts'
import { asNumber, flag, id, page, withNote } from '../requests.ts'

const amount = field.integer(1, AMOUNT_MAX).meta({ description: 'In minor units.' })
const reference = formText([1, NOTE_LENGTH_MAX], 'Transfer 2026-0412')
const reason = formText([1, NOTE_LENGTH_MAX], 'The account is closed.').meta({
  description: 'The seller sees it.',
})

/** People copy these ids from bank statements, where they may be in small letters. */
const capitals = z.string(field.notText).overwrite((text) => text.trim().toUpperCase())
const runId = capitals.regex(runIdPattern, { error: 'must be a run, such as R7K2M9XQ4T' })
const payoutId = capitals.refine((text) => parsePayoutId(text) !== undefined, {
  error: 'must be a payout, such as R7K2M9XQ4T-7',
})

/** 0 is the marketplace itself. */
const sellerId = z.preprocess(asNumber, field.integer(0, Number.MAX_SAFE_INTEGER))

export const balanceKey = z.strictObject({ id: sellerId })
export const afterSeller = z.strictObject({ cursor: sellerId })
export const statementKey = balanceKey.extend({ month })
export const yearKey = z.strictObject({ year })
export const yearlySalesKey = balanceKey.extend({ year })
export const runKey = z.strictObject({ id: runId })
export const payoutKey = z.strictObject({ id: payoutId })
export const problemKey = z.strictObject({
  id: z.string().regex(/^\w{1,150}$/, { error: 'must be an id of Stripe, such as re_1Nv0' }),
})

export const dismissal = withNote.extend({
  reference: optionalFormText(orderLimits.reference, 'Bank transfer 2027-0142').meta({
    description: 'For a failed refund: that of the other payment. The buyer and the seller see it.',
  }),
})

export const commission = z.strictObject({ percent })

export const adjustment = z.strictObject({
  amount: field
    .integer(-AMOUNT_MAX, AMOUNT_MAX)
    .refine((value) => value !== 0, { error: 'must not be 0' })
    .meta({ description: 'In minor units. Negative: the seller gets less.' }),
  reason,
})

export const sellerPayment = z.strictObject({
  amount: adjustment.shape.amount.meta({
    description:
      'In minor units, at most what the seller owes. Negative: it was recorded by mistake.',
  }),
  reference: formText([0, NOTE_LENGTH_MAX], 'Transfer 0412').optional().meta({
    description: 'The seller sees it.',
  }),
})

export const release = z.strictObject({
  number: capitals
    .overwrite((text) => text.replace(/[\s-]/g, ''))
    .regex(accountNumberPattern, { error: 'must be an IBAN or an account number' })
    .meta({ description: 'Of the account that the seller has confirmed to you.' }),
})
export type ReleaseRequest = z.input<typeof release>

export const runs = page.pick({ limit: true })
export const newRun = z.strictObject({
  minimum: amount.default(1).meta({ description: 'Smaller balances wait for a later run.' }),
})

const ownAccount = z.strictObject({
  holder: formText([1, HOLDER_LENGTH_MAX], 'Riverside GmbH'),
  iban: iban.meta({ examples: ['DE89 3704 0044 0532 0130 00'] }),
  bic: bicOrNone.meta({ examples: ['COBADEFFXXX'] }).default(''),
})

const fileName = z.string(field.notText).regex(bankFilePattern, {
  error: 'must be the name that Agora has given a file, such as payouts-R7K2M9XQ4T.xml',
})

export const fetching = z.strictObject({
  sepa: ownAccount.optional().meta({
    description: 'For a SEPA file instead of CSV: the account that pays. Only in EUR and the EEA.',
  }),
  withoutRest: flag.default(false).meta({
    description: 'With `sepa`: what SEPA cannot pay stays without a file, and `rest` is null.',
  }),
  plain: flag.default(false).meta({
    description: 'CSV for a program: no apostrophe keeps a spreadsheet from spoiling its numbers.',
  }),
  lastFetch: id.optional().meta({
    description: 'To fetch a file again: the serial of the newest of the `fetches` of the run.',
  }),
  file: fileName.optional().meta({
    description: 'The file to fetch again. Needed if the run has several of this format.',
  }),
  replaces: fileName.optional().meta({
    description: 'Confirms that the bank will not pay this file. Its open payouts get a new one.',
  }),
})

export const payouts = page.extend({
  runId: runId.optional(),
  sellerId: id.optional(),
  state: z.enum(payoutStates, { error: `must be one of: ${payoutStates.join(', ')}` }).optional(),
})

export const paying = z.strictObject({
  reference,
  withoutFile: flag.default(false).meta({
    description: 'Confirms that the money was sent, although it is in no file.',
  }),
})
export const runPaying = paying.extend({
  withoutFile: flag.default(false).meta({
    description: 'Only for a run without any file: confirms that all its money was sent.',
  }),
  files: z.array(fileName).min(1).max(100).optional().meta({
    description: 'The files that the bank has paid. Needed if the run has had more than one.',
  }),
})
export const bouncing = z.strictObject({ reason })
export const cancelling = z.strictObject({
  reason,
  isUnsent: flag.default(false).meta({
    description: 'Confirms that the bank never got it. Needed once it may be in a file.',
  }),
})

export const lostPayout = z.strictObject({ id: payoutId, amount, reference })
export const lostFile = z.strictObject({
  base64: z.base64({ error: 'must be the bytes of the file, in Base64' }),
  total: field.integer(1, Number.MAX_SAFE_INTEGER).meta({
    description:
      'Of the file, as the bank has it, in minor units. A spreadsheet may change amounts.',
  }),
  reference,
})
export const unlocking = z.strictObject({
  isConfirmed: z.literal(true, { error: 'must be true' }).meta({
    description: 'All that the bank has got is entered, paid or not. Unsent files are destroyed.',
  }),
})

export const paidMonth = z.strictObject({ month })
export const partnerPayment = z.strictObject({
  direction: z.enum(['paid', 'received'], { error: 'must be paid or received' }),
  amount,
  reference,
})

export type { LegalDetailsRequest } from '../../../seller/api/money.ts'
export type BankAccountRequest = z.input<typeof bankAccount>
export type SellerPaymentRequest = z.input<typeof sellerPayment>
export type AdjustmentRequest = z.input<typeof adjustment>
export type RunsQuery = QueryFields<typeof runs>
export type NewRunRequest = z.input<typeof newRun>
export type OwnAccount = z.output<typeof ownAccount>
export type FetchingRequest = JsonFields<typeof fetching>
export type PayoutsQuery = QueryFields<typeof payouts>
export type PayingRequest = z.input<typeof paying>
export type RunPayingRequest = z.input<typeof runPaying>
export type BouncingRequest = z.input<typeof bouncing>
export type CancellingRequest = z.input<typeof cancelling>
export type LostPayoutRequest = z.input<typeof lostPayout>
export type LostFileRequest = z.input<typeof lostFile>
export type PartnerPaymentRequest = z.input<typeof partnerPayment>
export type DismissalRequest = Partial<z.output<typeof dismissal>>
