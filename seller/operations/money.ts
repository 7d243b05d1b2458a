/** The REST operations for a seller's ledger, payouts, bank account and legal details. */
import { z } from 'zod'
import { BANK_CHANGE_WAIT_DAYS } from '../../common/ledger/payouts.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import { orNull, page } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import * as bodies from '../api/money-bodies.ts'
import { bankAccount, legalDetails } from '../api/money-bodies.ts'
import { month, year } from '../api/money-fields.ts'
import { days, newBankAccount, newLegalDetails } from '../api/money-requests.ts'

const read = { method: 'get', tag: 'Money', session: true } as const

export const showBalance = defineOperation({
  ...read,
  path: '/v1/balance',
  id: 'showBalance',
  summary: 'Show what you have earned, and where that money is',
  description:
    'goods + postage + adjusted − commission = pending + available + inTransit + paidOut',
  replies: { 200: { description: 'The totals of your ledger', schema: bodies.balance } },
})

export const listBalanceDays = defineOperation({
  ...read,
  path: '/v1/balance/days',
  id: 'listBalanceDays',
  summary: 'Show your balance on each of the last days',
  query: z.strictObject({ days }),
  replies: {
    200: {
      description: 'Oldest first. The last one is today',
      schema: z.object({ days: z.array(bodies.balanceDay) }),
    },
  },
})

const list = { ...read, query: z.strictObject(field.page) } as const

export const listLedger = defineOperation({
  ...list,
  path: '/v1/ledger',
  id: 'listLedger',
  summary: 'List the entries of your ledger, newest first',
  replies: { 200: { description: 'A page of entries', schema: page(bodies.ledgerEntry) } },
})

export const listPayouts = defineOperation({
  ...list,
  path: '/v1/payouts',
  id: 'listPayouts',
  summary: 'List your payouts, newest first',
  replies: { 200: { description: 'A page of payouts', schema: page(bodies.sellerPayout) } },
})

const download = {
  ...read,
  description:
    'One at a time. Its last row is of the kind `closing`. If reading fails midway, the ' +
    'connection is closed before that row.',
  replies: {
    200: {
      description: 'A CSV file in UTF-8. Its amounts are decimals, such as -8.99',
      otherType: 'text/csv',
      headers: { 'Content-Disposition': 'An attachment, with a name for the file' },
    },
  },
} as const

export const downloadStatement = defineOperation({
  ...download,
  path: '/v1/statements/{month}',
  id: 'downloadStatement',
  summary: 'Download the entries of a month as CSV',
  params: z.strictObject({ month }),
})

export const downloadYearlySales = defineOperation({
  ...download,
  path: '/v1/yearly-sales/{year}',
  id: 'downloadYearlySales',
  summary: 'Download each line that you have sold or refunded in a year as CSV',
  params: z.strictObject({ year }),
})

const money = { tag: 'Money', session: true } as const

const ofBank = { ...money, path: '/v1/me/bank-account' } as const

export const showBankAccount = defineOperation({
  ...ofBank,
  method: 'get',
  id: 'showBankAccount',
  summary: 'Show the bank account for your payouts',
  replies: {
    200: {
      description: 'Null if you have entered none',
      schema: z.object({ bankAccount: orNull(bankAccount) }),
    },
  },
})

export const setBankAccount = defineOperation({
  ...ofBank,
  method: 'put',
  id: 'setBankAccount',
  summary: 'Set the bank account for your payouts',
  description: `You get an email about it. Payouts to a changed account wait for ${BANK_CHANGE_WAIT_DAYS} days. Those that are in transit keep their account.`,
  idempotent: true,
  body: newBankAccount,
  replies: { 200: { description: 'As it is stored', schema: z.object({ bankAccount }) } },
  problems: ['WRONG_PASSWORD', 'IDEMPOTENCY_MISMATCH'],
})

const ofLegal = { ...money, path: '/v1/me/legal-details' } as const

export const showLegalDetails = defineOperation({
  ...ofLegal,
  method: 'get',
  id: 'showLegalDetails',
  summary: 'Show the name, the address and the tax rate on your receipts',
  replies: {
    200: {
      description: 'Null if you have entered none',
      schema: z.object({ legalDetails: orNull(legalDetails) }),
    },
  },
})

export const setLegalDetails = defineOperation({
  ...ofLegal,
  method: 'put',
  id: 'setLegalDetails',
  summary: 'Set the name, the address and the tax rate on your receipts',
  description: 'They count for later sales. Receipts that were issued stay as they are.',
  idempotent: true,
  body: newLegalDetails,
  replies: { 200: { description: 'As they are stored', schema: z.object({ legalDetails }) } },
  problems: ['IDEMPOTENCY_MISMATCH'],
})
