/** The accounts of sellers and buyers, as operators see them. */
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { formerUsernameKeys, usernameKey } from '../../common/unicode.ts'
import type { ManagedAccount__Output } from '../../db-customers/api.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import { timeOf } from '../../roles/server/wire.ts'
import type { ManagedAccountBody } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { finishing, withAuditLog } from './audit-log.ts'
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
export async function readAccount(
  call: OfficeCall,
  key: requests.AccountKey,
): Promise<ManagedAccountBody> {
  const request = { context: {}, account: keyMessage(checked(requests.accountKey, key)) }
  return managedAccountBody(
    await call.office.customers.getManagedAccount(request, call.withDeadline()),
  )
}

/** Gives a stolen account back to a former address. ACCOUNT_NOT_FOUND, ILLEGAL_TRANSITION. */
export async function recoverAccount(
  call: OfficeCall,
  given: requests.AccountKey,
  request: requests.RecoveryRequest,
): Promise<ManagedAccountBody> {
  const account = checked(requests.accountKey, given)
  const { email } = checked(requests.recovery, request)
  const entry = { action: 'recover account', subject: `${account.role} ${account.id}`, account }
  await withAuditLog(call, entry, ({ context }) => {
    const fields = { context: context('recover'), account: keyMessage(account), email }
    return call.office.customers.recoverAccount(fields, call.withDeadline())
  })
  return await finishing('The account is recovered.', () => readAccount(call, account))
}

/** For the command line, where people name accounts by their usernames. ACCOUNT_NOT_FOUND. */
export async function accountNamed(
  call: OfficeCall,
  given: { readonly role: string; readonly username: string },
): Promise<requests.AccountKey> {
  const { role, username } = checked(requests.accountByName, given)
  for (const key of [usernameKey(username), ...formerUsernameKeys(username)]) {
    const request = { context: {}, role: wireRoles[role], usernameKey: key }
    const { account } = await call.office.customers.getCredentials(request, call.withDeadline())
    if (account !== null) return { role, id: account.id }
  }
  throw new AppError('ACCOUNT_NOT_FOUND', { message: `There is no ${role} ${username}.` })
}

const wireLists = { all: 'ALL_ACCOUNTS', unapproved: 'UNAPPROVED', suspended: 'SUSPENDED' } as const

/** Newest first. */
export async function listAccounts(
  call: OfficeCall,
  given: requests.AccountsQuery,
): Promise<PageBody<ManagedAccountBody>> {
  const query = checked(requests.accounts, given)
  const { role, which, cursor = '', limit } = query
  const request = { context: {}, role: wireRoles[role], which: wireLists[which], cursor, limit }
  const { accounts, nextCursor } = await call.office.customers.findAccounts(
    request,
    call.withDeadline(),
  )
  return pageOf(accounts.map(managedAccountBody), '/v1/accounts', query, nextCursor)
}
