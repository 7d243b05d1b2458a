/** The parts of requests about money that several operations, or pages, use. Amounts are minor units. */
import { z } from 'zod'
import { NOTE_LENGTH_MAX } from '../../../common/ledger/entries.ts'
import {
  bankFilePattern,
  HOLDER_LENGTH_MAX,
  parsePayoutId,
  runIdPattern,
} from '../../../common/ledger/payouts.ts'
import { AMOUNT_MAX } from '../../../common/money.ts'
import type { JsonFields } from '../../../platform/http/operation.ts'
import * as field from '../../../roles/api/fields.ts'
import { formText } from '../../../roles/api/order-fields.ts'
import { bicOrNone, iban } from '../../../seller/api/bank-numbers.ts'
import { asNumber, flag, id } from '../requests.ts'

export const amount = field.integer(1, AMOUNT_MAX).meta({ description: 'In minor units.' })

export const reference = formText([1, NOTE_LENGTH_MAX], 'Transfer 2026-0412')
export const reason = formText([1, NOTE_LENGTH_MAX], 'The account is closed.').meta({
  description: 'The seller sees it.',
})

/** People copy these ids from bank statements, where they may be in small letters. */
export const capitals = z.string(field.notText).overwrite((text) => text.trim().toUpperCase())
export const runId = capitals.regex(runIdPattern, { error: 'must be a run, such as R7K2M9XQ4T' })

export const payoutId = capitals.refine((text) => parsePayoutId(text) !== undefined, {
  error: 'must be a payout, such as R7K2M9XQ4T-7',
})

/** 0 is the marketplace itself. */
export const sellerId = z.preprocess(asNumber, field.integer(0, Number.MAX_SAFE_INTEGER))

export const balanceKey = z.strictObject({ id: sellerId })

export const runKey = z.strictObject({ id: runId })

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

export const newRun = z.strictObject({
  minimum: amount.default(1).meta({ description: 'Smaller balances wait for a later run.' }),
})

const ownAccount = z.strictObject({
  holder: formText([1, HOLDER_LENGTH_MAX], 'Riverside GmbH'),
  iban: iban.meta({ examples: ['DE89 3704 0044 0532 0130 00'] }),
  bic: bicOrNone.meta({ examples: ['COBADEFFXXX'] }).default(''),
})

export const fileName = z.string(field.notText).regex(bankFilePattern, {
  error: 'must be the name that Agora has given a file, such as payouts-R7K2M9XQ4T.xml',
})

export const fileRequest = z.strictObject({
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

export const paying = z.strictObject({
  reference,
  withoutFile: flag.default(false).meta({
    description: 'Confirms that the money was sent, although it is in no file.',
  }),
})

export const partnerPayment = z.strictObject({
  direction: z.enum(['paid', 'received'], { error: 'must be paid or received' }),
  amount,
  reference,
})

export type SellerPaymentRequest = z.input<typeof sellerPayment>
export type AdjustmentRequest = z.input<typeof adjustment>
export type NewRunRequest = z.input<typeof newRun>
export type OwnAccount = z.output<typeof ownAccount>
export type FetchingRequest = JsonFields<typeof fileRequest>
export type PayingRequest = z.input<typeof paying>
export type PartnerPaymentRequest = z.input<typeof partnerPayment>
