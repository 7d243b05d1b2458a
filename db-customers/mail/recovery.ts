/**
 * Gives back an account that was stolen, or whose buyer has never confirmed her address. Only an
 * address that it has had will do, so no stranger can ask.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { LOCKED_PASSWORD } from '../../common/office/standing.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { writeMail } from '../../replication/mail/rows.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { accounts } from '../accounts/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { endsSessions } from '../sessions/lease.ts'
import { removeSession, sessionsOfAccount } from '../sessions/rows.ts'
import { formerEmailsOf } from './notices.ts'
import { emailKey, stampOf } from './rows.ts'
import { signUpOf } from './sign-ups.ts'
import { emails, formerEmails, signUps } from './tables.ts'

const recovery = z.object({ account: field.accountKey, email: field.email })

export const recoveryCalls = {
  recoverAccount: command('recoverAccount', {
    ...endsSessions,
    callers: [],
    refusals: ['ACCOUNT_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    shape: recovery,
    apply: recoverAccount,
    reply: (_, replayed) => ({ replayed }),
  }),
}

async function recoverAccount(
  { account: key, email: wanted }: z.output<typeof recovery>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const account = await tables.get(accounts, key)
  if (account === undefined) return refuse('ACCOUNT_NOT_FOUND')
  const before = await tables.get(emails, emailKey(key))
  const former = await formerEmailsOf(key, tables)
  const isRecent = await isGroupAt('0.6.0', tables)
  const signUp = isRecent ? await signUpOf(before, tables) : undefined
  const hasHadNone = key.role === 'buyer' && before?.address === null && former.length === 0
  const unproven = isRecent && hasHadNone ? before.pending : null
  const known = unproven ? [{ address: unproven, expires_at_ms: 0 }] : former
  const owners = known.find(({ address }) => address.toLowerCase() === wanted.toLowerCase())
  if (before === undefined || owners === undefined) {
    return refuse('ILLEGAL_TRANSITION', { message: 'That is no former address of this account' })
  }
  if (signUp) tables.remove(signUps, signUp)
  // Those that came after it are the thief's.
  for (const row of former) {
    if (row.expires_at_ms >= owners.expires_at_ms) tables.remove(formerEmails, row)
  }
  for (const session of await sessionsOfAccount(before, tables)) removeSession(session, tables)
  const locked = { ...account, password_hash: LOCKED_PASSWORD }
  const email = { ...before, address: owners.address, pending: null, revision: before.revision + 1 }
  tables.put(accounts, locked)
  tables.put(emails, email)
  const cause = { kind: 'reset', about: stampOf('reset', locked, email) } as const
  await writeMail(key, cause, tables, groupTimeMs)
  return succeed({})
}
