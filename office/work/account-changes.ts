/** Gives a stolen account back, deletes an account, and sets the tier of a buyer. */
import { z } from 'zod'
import { tiers } from '../../common/fair-queue.ts'
import { emailAddress } from '../../roles/api/email-address.ts'
import { account } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { erasedWhen } from '../cli/columns.ts'
import { byUsername, noteFlag, type TypedAccount } from '../cli/terms.ts'
import { readAccount } from './accounts.ts'
import { finishing, withAuditLog } from './audit-log.ts'
import { operationsOf } from './define.ts'
import { keyMessage, subjectOf } from './names.ts'

const define = operationsOf('Accounts')

export const recoverAccount = define({
  route: 'POST /v1/accounts/{role}/{id}/recover',
  summary: 'Give a stolen account back to one of its `formerEmails`',
  description:
    'Its sessions and its password end, and that address gets a link to set a new one. For a ' +
    'buyer who has never confirmed an address, give the pending one.',
  params: requests.accountKey,
  body: z.strictObject({ email: emailAddress }),
  answer: account,
  problems: ['ACCOUNT_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  async run(call, { email, ...account }) {
    const entry = { action: 'recover account', subject: `${account.role} ${account.id}`, account }
    await withAuditLog(call, entry, ({ context }) => {
      const fields = { context: context('recover'), account: keyMessage(account), email }
      return call.office.customers.recoverAccount(fields, call.withDeadline())
    })
    return await finishing('The account is recovered.', () => readAccount(call, account))
  },
  command: {
    name: 'recover',
    description: 'give an account back to a former or unproven email address',
    arguments: {
      role: '',
      username: '',
      email: { as: '<address>', help: 'one that `accounts show` lists' },
    },
    input: byUsername,
    print({ role, username, email }) {
      const text = `The ${role} ${username} is logged out, and ${email} gets a link to set a password.`
      const advice = ' Have the owner check the bank account before the next payout.'
      return role === 'seller' ? text + advice : text
    },
  },
})

/** The buyer servers erase the account when its open orders have ended. */
export const deleteAccount = define({
  route: 'POST /v1/accounts/{role}/{id}/delete',
  summary: "Delete an account at its holder's request",
  description: 'It is final. It is erased when its open orders have ended, and its balance is 0.',
  params: requests.accountKey,
  body: requests.withNote,
  answer: account,
  problems: ['ACCOUNT_NOT_FOUND'],
  async run(call, { note, ...key }) {
    const { role, id } = await readAccount(call, key)
    const account = { role, id }
    const entry = { subject: subjectOf(account), note, account }
    const { customers, products } = call.office
    return await withAuditLog(call, { ...entry, action: 'delete account' }, async ({ context }) => {
      const deleting = { context: context('delete'), account: keyMessage(account) }
      await customers.deleteAccount(deleting, call.withDeadline())
      const left =
        'The seller is being deleted, but its items may still be on sale. ' +
        'A buyer server finishes this as soon as it can, and so does a repeat.'
      const closing = { context: context('close'), sellerId: id }
      if (role === 'seller')
        await finishing(left, () => products.closeSeller(closing, call.withDeadline()))
      return await finishing('The account is being deleted.', () => readAccount(call, account))
    })
  },
  command: {
    name: 'delete',
    description: 'erase an account for good, once its orders have ended and its balance is 0',
    arguments: { role: '', username: '' },
    flags: { yes: { help: 'confirm that this cannot be undone', required: true }, note: noteFlag },
    input: (typed: TypedAccount & { readonly yes: true }, connection) =>
      byUsername(typed, connection),
    print: ({ role }, _, { username }) => `The ${role} ${username} is erased ${erasedWhen(role)}.`,
  },
})

export const setTier = define({
  route: 'PUT /v1/buyers/{id}/tier',
  summary: "Set a buyer's tier",
  params: requests.numbered,
  body: z.strictObject({
    tier: z.enum(tiers, { error: `must be one of: ${tiers.join(', ')}` }),
  }),
  answer: account,
  problems: ['ACCOUNT_NOT_FOUND'],
  async run(call, { id, tier }) {
    const account = { role: 'buyer', id } as const
    const entry = { action: 'set tier', subject: subjectOf(account), note: tier, account }
    await withAuditLog(call, entry, ({ context }) => {
      const change = { context: context('tier'), accountId: account.id, tier }
      return call.office.customers.setTier(change, call.withDeadline())
    })
    return await finishing('The tier is set.', () => readAccount(call, account))
  },
})
