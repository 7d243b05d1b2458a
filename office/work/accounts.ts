/** The accounts of sellers and buyers, as operators see them. */
import type { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { formerUsernameKeys, usernameKey } from '../../common/unicode.ts'
import type { ManagedAccount__Output } from '../../db-customers/api.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import { timeOf } from '../../roles/server/wire.ts'
import type { ManagedAccountBody } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import type { AccountKey } from '../api/requests.ts'
import { keyMessage, nameInOffice, wireRoles } from './names.ts'
import { checked, type OfficeCall, pageOf } from './office.ts'

export function managedAccountBody(managed: ManagedAccount__Output): ManagedAccountBody {
  const { account, email, pendingEmail, formerEmails, isUntold } = managed
  assert(account !== null, 'a reply about an account contains it')
  const isSeller = account.role === 'SELLER'
  return {
    role: isSeller ? 'seller' : 'buyer',
    id: account.id,
    username: account.username,
    name: nameInOffice(account, managed),
    createdAt: timeOf(account.createdAtMs),
    standing: (account.standing || 'active') as ManagedAccountBody['standing'],
    reason: account.standingReason,
    isUntold,
    deletion: (account.deletion || null) as ManagedAccountBody['deletion'],
    email: email || null,
    pendingEmail: pendingEmail || null,
    formerEmails,
    tier: isSeller ? null : (account.tier as ManagedAccountBody['tier']),
  }
}

/** ACCOUNT_NOT_FOUND */
export async function readAccount(call: OfficeCall, key: AccountKey): Promise<ManagedAccountBody> {
  const request = { context: {}, account: keyMessage(key) }
  return managedAccountBody(
    await call.office.customers.getManagedAccount(request, call.withDeadline()),
  )
}

const accountByName = requests.operatorKey.extend({ role: requests.role })

/** For the command line, where people name accounts by their usernames. ACCOUNT_NOT_FOUND. */
export async function accountNamed(
  call: OfficeCall,
  given: { readonly role: string; readonly username: string },
): Promise<AccountKey> {
  const { role, username } = checked(accountByName, given)
  for (const key of [usernameKey(username), ...formerUsernameKeys(username)]) {
    const request = { context: {}, role: wireRoles[role], usernameKey: key }
    const { account } = await call.office.customers.getCredentials(request, call.withDeadline())
    if (account !== null) return { role, id: account.id }
  }
  throw new AppError('ACCOUNT_NOT_FOUND', { message: `There is no ${role} ${username}.` })
}

const wireLists = { all: 'ALL_ACCOUNTS', unapproved: 'UNAPPROVED', suspended: 'SUSPENDED' } as const

/** Newest first. */
export async function readAccountPage(
  call: OfficeCall,
  query: z.output<typeof requests.accounts>,
): Promise<PageBody<ManagedAccountBody>> {
  const { role, which, cursor = '', limit } = query
  const request = { context: {}, role: wireRoles[role], which: wireLists[which], cursor, limit }
  const { accounts, nextCursor } = await call.office.customers.findAccounts(
    request,
    call.withDeadline(),
  )
  return pageOf(accounts.map(managedAccountBody), '/v1/accounts', query, nextCursor)
}
