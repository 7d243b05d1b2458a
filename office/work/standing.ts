/** What operators decide about an account: its standing, its tier, and deleting it. */
import { pagesOf } from '../../common/pages.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import type { ManagedAccountBody } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { readAccount } from './accounts.ts'
import { keyMessage, subjectOf } from './names.ts'
import { checked, type OfficeCall } from './office.ts'
import { finishing, withAuditLog } from './audit-log.ts'

type Decision = {
  readonly decision: 'suspend' | 'reinstate' | 'approve' | 'refuse'
  /** The account's holder sees it only with a suspension or a refusal. */
  readonly note: string
}

export async function suspendAccount(
  call: OfficeCall,
  key: requests.AccountKey,
  request: requests.ReasonRequest,
): Promise<ManagedAccountBody> {
  const { reason } = checked(requests.withReason, request)
  return await decide(call, key, { decision: 'suspend', note: reason })
}

export async function reinstateAccount(
  call: OfficeCall,
  key: requests.AccountKey,
  request: requests.NoteRequest = {},
): Promise<ManagedAccountBody> {
  return await decide(call, key, { decision: 'reinstate', ...checked(requests.withNote, request) })
}

export async function approveAccount(
  call: OfficeCall,
  key: requests.AccountKey,
  request: requests.NoteRequest = {},
): Promise<ManagedAccountBody> {
  return await decide(call, key, { decision: 'approve', ...checked(requests.withNote, request) })
}

/** The applicant sees the reason. Reinstating lets her wait for approval again. */
export async function refuseAccount(
  call: OfficeCall,
  key: requests.AccountKey,
  request: requests.ReasonRequest,
): Promise<ManagedAccountBody> {
  const { reason } = checked(requests.withReason, request)
  return await decide(call, key, { decision: 'refuse', note: reason })
}

async function decide(
  call: OfficeCall,
  key: requests.AccountKey,
  { decision, note }: Decision,
): Promise<ManagedAccountBody> {
  const { role, id } = await readAccount(call, key)
  const account = { role, id }
  const entry = { action: `${decision} account`, subject: subjectOf(account), note, account }
  const isSuspension = decision === 'suspend'
  const reason = isSuspension || decision === 'refuse' ? note : ''
  return await withAuditLog(call, entry, async ({ context }) => {
    const decided = { account: keyMessage(account), decision, reason }
    await call.office.customers.setStanding(
      { ...decided, context: context('decide') },
      call.withDeadline(),
    )
    const done = isSuspension ? 'suspended' : `${decision}d`
    const isLeft = isSuspension ? 'still be on sale' : 'not be on sale yet'
    const left = `The seller is ${done} now, but its items may ${isLeft}. An office finishes this as soon as it can, and so does a repeat.`
    if (role === 'seller') await finishing(left, () => tellStanding(call, id))
    return await finishing(`The account is ${done} now.`, () => readAccount(call, account))
  })
}

/**
 * Tells a seller's products group the standing of this moment, which may be later than the caller's
 * decision. Several offices may do so at once: the revision decides.
 */
async function tellStanding(call: OfficeCall, sellerId: number): Promise<void> {
  const { customers, products } = call.office
  const asking = { context: {}, account: keyMessage({ role: 'seller', id: sellerId }) }
  const { account, revision, isUntold } = await customers.getManagedAccount(
    asking,
    call.withDeadline(),
  )
  if (!isUntold) return
  // Only an approval puts an applicant's items on sale, whichever server has let her list them.
  const isSuspended = account?.standing !== 'active'
  const standing = { context: unkeyedContext(), sellerId, isSuspended, revision }
  await products.setSellerStanding(standing, call.withDeadline())
  await customers.noteStandingTold(
    { context: unkeyedContext(), sellerId, revision },
    call.withDeadline(),
  )
}

/**
 * Finishes what offices have left between the two groups. Resolves with the number of sellers for
 * which that has failed.
 */
export async function syncStandings(call: OfficeCall): Promise<number> {
  let failed = 0
  // A local read does not wake an idle group.
  const request = { context: { local: true }, role: 'SELLER', which: 'UNTOLD', limit: 20 } as const
  const pages = pagesOf((cursor) =>
    call.office.customers.findAccounts({ ...request, cursor }, call.withDeadline()),
  )
  for await (const page of pages) {
    // Side by side, so that a products group that is down does not hold up the others.
    const results = await Promise.allSettled(
      page.accounts.map(({ account }) => tellStanding(call, account?.id ?? 0)),
    )
    failed += results.filter(({ status }) => status === 'rejected').length
  }
  return failed
}

/** It is final. The buyer servers erase the account when its open orders have ended. */
export async function deleteAccount(
  call: OfficeCall,
  key: requests.AccountKey,
  request: requests.NoteRequest = {},
): Promise<ManagedAccountBody> {
  const { note } = checked(requests.withNote, request)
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
}

export async function setTier(
  call: OfficeCall,
  id: number,
  request: { readonly tier: string },
): Promise<ManagedAccountBody> {
  const { tier } = checked(requests.tier, request)
  const account = checked(requests.accountKey, { role: 'buyer', id })
  const entry = { action: 'set tier', subject: subjectOf(account), note: tier, account }
  await withAuditLog(call, entry, ({ context }) => {
    const change = { context: context('tier'), accountId: account.id, tier }
    return call.office.customers.setTier(change, call.withDeadline())
  })
  return await finishing('The tier is set.', () => readAccount(call, account))
}
