/**
 * Suspends, reinstates, approves and refuses accounts. This group decides. A seller's goods are in a
 * products group, so the account stays marked until the operator's program has told that group.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { isApplicant, REASON_LENGTH_MAX } from '../../common/office/standing.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { accounts, isErased, type Standing } from '../accounts/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { mailAccount } from '../mail/rows.ts'
import { endPurchasesOfSuspended } from '../purchases/suspended.ts'

const decided = z.object({
  account: field.accountKey,
  decision: z.enum(['suspend', 'reinstate', 'approve', 'refuse']),
  reason: field.text(0, REASON_LENGTH_MAX),
})

export const standingCalls = {
  setStanding: command('setStanding', {
    callers: [],
    refusals: ['ACCOUNT_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    shape: decided,
    apply: setStanding,
    reply: (_, replayed) => ({ replayed }),
  }),

  /** Changes nothing if there is a later revision by now. */
  noteStandingTold: command('noteStandingTold', {
    callers: [],
    shape: z.object({ sellerId: field.accountId, revision: integer(1, Number.MAX_SAFE_INTEGER) }),
    async apply({ sellerId: id, revision }, tables) {
      const seller = await tables.get(accounts, { role: 'seller', id })
      if (seller?.standing?.revision === revision) {
        tables.put(accounts, { ...seller, standing: { ...seller.standing, isUntold: false } })
      }
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),
}

async function setStanding(
  { account: key, decision, reason }: z.output<typeof decided>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const account = await tables.get(accounts, key)
  if (account === undefined || isErased(account)) return refuse('ACCOUNT_NOT_FOUND')
  const before = account.standing
  const next = stateAfter(decision, before)
  if (!next.ok) return next
  const { state } = next.value
  // Not just one more: after a salvage, the products group may know revisions that this one lost.
  const revision = Math.max((before?.revision ?? 0) + 1, groupTimeMs)
  const standing = { ...next.value, reason, revision, isUntold: key.role === 'seller' }
  tables.put(accounts, { ...account, standing })
  if (key.role === 'buyer' && state === 'suspended') {
    await endPurchasesOfSuspended(key.id, tables, groupTimeMs)
  }
  if (state !== (before?.state ?? 'active')) {
    await mailAccount(key, { kind: 'standing', about: state, text: reason }, tables, groupTimeMs)
  }
  return succeed({})
}

/** A seller who was never approved waits for that again when reinstated. */
function stateAfter(
  decision: z.output<typeof decided>['decision'],
  before: Standing | null,
): Outcome<Pick<Standing, 'state' | 'lacksApproval'>> {
  const { state = 'active', lacksApproval = isApplicant(state) } = before ?? {}
  if (decision === 'suspend') {
    return succeed({ state: 'suspended', ...(lacksApproval && { lacksApproval }) })
  }
  if (decision === 'refuse') {
    if (isApplicant(state)) return succeed({ state: 'refused' })
    const message = `This account does not wait for approval, but is ${state}. It cannot be refused.`
    return refuse('ILLEGAL_TRANSITION', { message })
  }
  if (decision === 'approve' && (state === 'suspended' || state === 'refused')) {
    const message = `This account does not wait for approval, but is ${state}. Reinstate it.`
    return refuse('ILLEGAL_TRANSITION', { message })
  }
  if (decision === 'reinstate' && state === 'unapproved') {
    const message = 'This account is not suspended, but waits for approval. Approve it.'
    return refuse('ILLEGAL_TRANSITION', { message })
  }
  return succeed({ state: decision === 'reinstate' && lacksApproval ? 'unapproved' : 'active' })
}
