/** The REST operations for a seller's bank account, and for the legal details on its receipts. */
import { z } from 'zod'
import { BANK_CHANGE_WAIT_DAYS } from '../../common/ledger/payouts.ts'
import type { Balance__Output } from '../../db-products/api.ts'
import { orNull } from '../../roles/api/bodies.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { writeWithPassword } from '../../roles/server/accounts/password-check.ts'
import type { Call } from '../../roles/server/writes.ts'
import { bankAccount, legalDetails } from '../api/money-bodies.ts'
import { newBankAccount, newLegalDetails } from '../api/money-requests.ts'
import { bankBody, legalBody, legalMessage } from '../server/money/messages.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Money')

function readDetails(
  { request, deadline }: Call,
  { groups, sessions }: SellerServer,
): Promise<Pick<Balance__Output, 'bank' | 'legal'>> {
  return sessions.checkAndRead(request, deadline, (sellerId) =>
    groups.products.getBalance({ context: {}, sellerId }, { deadline }),
  )
}

export const showBankAccount = define({
  route: 'GET /v1/me/bank-account',
  summary: 'Show the bank account for your payouts',
  session: true,
  replies: {
    200: {
      description: 'Null if you have entered none',
      schema: z.object({ bankAccount: orNull(bankAccount) }),
    },
  },
  run: async (call, options) => ({
    body: { bankAccount: bankBody((await readDetails(call, options)).bank) },
  }),
})

export const setBankAccount = define({
  route: 'PUT /v1/me/bank-account',
  summary: 'Set the bank account for your payouts',
  session: true,
  description: `You get an email about it. Payouts to a changed account wait for ${BANK_CHANGE_WAIT_DAYS} days. Those that are in transit keep their account.`,
  idempotent: true,
  body: newBankAccount,
  replies: { 200: { description: 'As it is stored', schema: z.object({ bankAccount }) } },
  problems: ['WRONG_PASSWORD', 'IDEMPOTENCY_MISMATCH'],
  async run(call, options) {
    const { deadline } = call
    const { password, ...bank } = call.body
    const { replayed } = await writeWithPassword(call, options, {
      password,
      step: 'bank account',
      write: ({ context }, sellerId) =>
        options.groups.products.setBankAccount({ context, sellerId, bank }, { deadline }),
    })
    return { body: { bankAccount: bankBody(bank) }, replayed }
  },
})

export const showLegalDetails = define({
  route: 'GET /v1/me/legal-details',
  summary: 'Show the name, the address and the tax rate on your receipts',
  session: true,
  replies: {
    200: {
      description: 'Null if you have entered none',
      schema: z.object({ legalDetails: orNull(legalDetails) }),
    },
  },
  run: async (call, options) => ({
    body: { legalDetails: legalBody((await readDetails(call, options)).legal) },
  }),
})

export const setLegalDetails = define({
  route: 'PUT /v1/me/legal-details',
  summary: 'Set the name, the address and the tax rate on your receipts',
  description: 'They count for later sales. Receipts that were issued stay as they are.',
  step: 'legal details',
  body: newLegalDetails,
  replies: { 200: { description: 'As they are stored', schema: z.object({ legalDetails }) } },
  async run({ body, accountId: sellerId, context, deadline }, { groups }) {
    const legal = legalMessage(body)
    const wanted = { context, sellerId, legal }
    const { replayed } = await groups.products.setLegalDetails(wanted, { deadline })
    return { body: { legalDetails: legalBody(legal) }, replayed }
  },
})
