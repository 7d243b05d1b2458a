/** What operators decide about the standing of an account. */
import { z } from 'zod'
import { pagesOf } from '../../common/pages.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import { printResult, say } from '../../roles/cli/output.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import { account, type ManagedAccountBody } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { erasedWhen, isBeingDeleted, likenessText } from '../cli/columns.ts'
import type { Connection } from '../cli/connection.ts'
import { byUsername, noteFlag, reasonFlag, type TypedAccount } from '../cli/terms.ts'
import { readAccount } from './accounts.ts'
import { finishing, withAuditLog } from './audit-log.ts'
import { operationsOf } from './define.ts'
import { markApplicants } from './look-alikes.ts'
import { keyMessage, subjectOf } from './names.ts'
import type { OfficeCall } from './office.ts'

const define = operationsOf('Accounts')

type Decision = {
  readonly decision: 'suspend' | 'reinstate' | 'approve' | 'refuse'
  /** The account's holder sees it only with a suspension or a refusal. */
  readonly note: string
}

/** Its owner sees a `reason`. Only operators see a `note`. */
const withReason = z.strictObject({ reason: requests.reason })

export const suspendAccount = define({
  route: 'POST /v1/accounts/{role}/{id}/suspend',
  summary: 'Suspend an account. Its holder sees the reason',
  description:
    "It succeeds once a seller's items are off sale. A buyer's purchases end unless they are " +
    'paid. Open orders go on.',
  params: requests.accountKey,
  body: withReason,
  answer: account,
  problems: ['ACCOUNT_NOT_FOUND'],
  harmless: true,
  run: (call, { reason, ...key }) => decide(call, key, { decision: 'suspend', note: reason }),
  command: {
    name: 'suspend',
    description: 'keep an account from buying or selling',
    arguments: { role: '', username: '' },
    flags: { reason: reasonFlag('why; its holder sees it') },
    input: byUsername,
    print({ role, username }) {
      const effect =
        role === 'seller'
          ? 'their items are off sale'
          : 'cannot buy. Purchases that are not paid yet are cancelled'
      return `The ${role} ${username} is suspended, and ${effect}.`
    },
  },
})

export const reinstateAccount = define({
  route: 'POST /v1/accounts/{role}/{id}/reinstate',
  summary: 'End a suspension, or take a refusal back',
  params: requests.accountKey,
  body: requests.withNote,
  answer: account,
  problems: ['ACCOUNT_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  run: (call, { note, ...key }) => decide(call, key, { decision: 'reinstate', note }),
  command: {
    name: 'reinstate',
    description: 'end a suspension, or take a refusal back',
    arguments: { role: '', username: '' },
    flags: { note: noteFlag },
    input: byUsername,
    print(account) {
      const { role, username, standing } = account
      const state =
        standing === 'unapproved' ? 'waits for approval again' : 'is not suspended any more'
      const text = `The ${role} ${username} ${state}.`
      const deletion = ` The deletion goes on: the account is erased ${erasedWhen(role)}.`
      return isBeingDeleted(account) ? text + deletion : text
    },
  },
})

export const approveAccount = define({
  route: 'POST /v1/accounts/{role}/{id}/approve',
  summary: 'Approve a new seller',
  params: requests.accountKey,
  body: requests.withNote,
  answer: account,
  problems: ['ACCOUNT_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  harmless: true,
  run: (call, { note, ...key }) => decide(call, key, { decision: 'approve', note }),
  command: {
    name: 'approve',
    description: 'let a new seller offer items',
    arguments: { role: '', username: '' },
    flags: { note: noteFlag },
    action: approve,
  },
})

export const refuseAccount = define({
  route: 'POST /v1/accounts/{role}/{id}/refuse',
  summary: 'Refuse a new seller, who sees the reason',
  description: 'If you reinstate the account, it waits for approval again.',
  params: requests.accountKey,
  body: withReason,
  answer: account,
  problems: ['ACCOUNT_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  harmless: true,
  run: (call, { reason, ...key }) => decide(call, key, { decision: 'refuse', note: reason }),
  command: {
    name: 'refuse',
    description: 'turn a new seller down',
    arguments: { role: '', username: '' },
    flags: { reason: reasonFlag('why; the seller sees it') },
    input: byUsername,
    print: ({ role, username }) =>
      `The ${role} ${username} is refused. \`./agora accounts reinstate\` takes that back.`,
  },
})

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

async function approve(
  connection: Connection,
  { note, ...named }: TypedAccount & { readonly note?: string },
): Promise<void> {
  const key = await byUsername(named, connection)
  const likeness = likenessText(await marked(connection, await readAccount(connection.call(), key)))
  const input = approveAccount.validate({ ...key, note }, { note: '--reason' })
  const account = await approveAccount.run(connection.call(), input)
  printResult(connection, account, `The ${key.role} ${account.username} is approved.`)
  if (likeness)
    say(
      `Its name, ${oneLine(account.name)}, looks like ${oneLine(likeness)}. See ./agora accounts look-alikes`,
    )
}

async function marked(
  connection: Connection,
  account: ManagedAccountBody,
): Promise<ManagedAccountBody> {
  return (await markApplicants(connection.call(), [account]))[0] ?? account
}
