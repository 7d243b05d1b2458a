/** The REST operations for a seller's bank account, and for the legal details on its receipts. */
import { z } from 'zod'
import type { Balance__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { orNull } from '../../../roles/api/bodies.ts'
import {
  type AccountOptions,
  writeWithPassword,
} from '../../../roles/server/accounts/password-check.ts'
import { beginWrite, type Call } from '../../../roles/server/writes.ts'
import { bankAccount, legalDetails } from '../../api/money-bodies.ts'
import { legalMessage, newBankAccount, newLegalDetails } from './fields.ts'
import { bankBody, legalBody } from './messages.ts'

const money = { tag: 'Money', session: true } as const

export function addMoneyDetails(api: Api, options: AccountOptions): void {
  addBankAccount(api, options)
  addLegalDetails(api, options)
}

function readDetails(
  { request, deadline }: Call,
  { groups, sessions }: AccountOptions,
): Promise<Pick<Balance__Output, 'bank' | 'legal'>> {
  return sessions.checkAndRead(request, deadline, (sellerId) =>
    groups.products.getBalance({ context: {}, sellerId }, { deadline }),
  )
}

function addBankAccount(api: Api, options: AccountOptions): void {
  const shared = { ...money, path: '/v1/me/bank-account' } as const
  api.operation(
    {
      ...shared,
      method: 'get',
      id: 'showBankAccount',
      summary: 'Show the bank account for your payouts',
      replies: {
        200: {
          description: 'Null if you have entered none',
          schema: z.object({ bankAccount: orNull(bankAccount) }),
        },
      },
    },
    async (call) => ({ body: { bankAccount: bankBody((await readDetails(call, options)).bank) } }),
  )
  api.operation(
    {
      ...shared,
      method: 'put',
      id: 'setBankAccount',
      summary: 'Set the bank account for your payouts',
      description: 'You get a mail about it. Payouts that are in transit keep their account.',
      idempotent: true,
      body: newBankAccount,
      replies: { 200: { description: 'As it is stored', schema: z.object({ bankAccount }) } },
      problems: ['WRONG_PASSWORD', 'IDEMPOTENCY_MISMATCH'],
    },
    async (call) => {
      const { password, ...bank } = call.body
      const { deadline } = call
      const { replayed } = await writeWithPassword(call, options, {
        password,
        step: 'bank account',
        write: ({ context }, sellerId) =>
          options.groups.products.setBankAccount({ context, sellerId, bank }, { deadline }),
      })
      return { body: { bankAccount: bankBody(bank) }, replayed }
    },
  )
}

function addLegalDetails(api: Api, options: AccountOptions): void {
  const shared = { ...money, path: '/v1/me/legal-details' } as const
  api.operation(
    {
      ...shared,
      method: 'get',
      id: 'showLegalDetails',
      summary: 'Show the name, the address and the tax rate on your receipts',
      replies: {
        200: {
          description: 'Null if you have entered none',
          schema: z.object({ legalDetails: orNull(legalDetails) }),
        },
      },
    },
    async (call) => ({
      body: { legalDetails: legalBody((await readDetails(call, options)).legal) },
    }),
  )
  api.operation(
    {
      ...shared,
      method: 'put',
      id: 'setLegalDetails',
      summary: 'Set the name, the address and the tax rate on your receipts',
      description: 'They count for later sales. Receipts that were issued stay as they are.',
      idempotent: true,
      body: newLegalDetails,
      replies: { 200: { description: 'As they are stored', schema: z.object({ legalDetails }) } },
      problems: ['IDEMPOTENCY_MISMATCH'],
    },
    async (call) => {
      const { accountId: sellerId, context } = await beginWrite(call, options, 'legal details')
      const legal = legalMessage(call.body)
      const { replayed } = await options.groups.products.setLegalDetails(
        { context, sellerId, legal },
        { deadline: call.deadline },
      )
      return { body: { legalDetails: legalBody(legal) }, replayed }
    },
  )
}
