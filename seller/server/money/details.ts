/**
 * Handles the operations for a seller's bank account, and for the legal details on its receipts.
 */
import type { Balance__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import {
  type AccountOptions,
  writeWithPassword,
} from '../../../roles/server/accounts/password-check.ts'
import { beginWrite, type Call } from '../../../roles/server/writes.ts'
import * as operations from '../../operations/money.ts'
import { bankBody, legalBody, legalMessage } from './messages.ts'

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
  api.operation(operations.showBankAccount, async (call) => ({
    body: { bankAccount: bankBody((await readDetails(call, options)).bank) },
  }))
  api.operation(operations.setBankAccount, async (call) => {
    const { password, ...bank } = call.body
    const { deadline } = call
    const { replayed } = await writeWithPassword(call, options, {
      password,
      step: 'bank account',
      write: ({ context }, sellerId) =>
        options.groups.products.setBankAccount({ context, sellerId, bank }, { deadline }),
    })
    return { body: { bankAccount: bankBody(bank) }, replayed }
  })
}

function addLegalDetails(api: Api, options: AccountOptions): void {
  api.operation(operations.showLegalDetails, async (call) => ({
    body: { legalDetails: legalBody((await readDetails(call, options)).legal) },
  }))
  api.operation(operations.setLegalDetails, async (call) => {
    const { accountId: sellerId, context } = await beginWrite(call, options, 'legal details')
    const legal = legalMessage(call.body)
    const { replayed } = await options.groups.products.setLegalDetails(
      { context, sellerId, legal },
      { deadline: call.deadline },
    )
    return { body: { legalDetails: legalBody(legal) }, replayed }
  })
}
