/**
 * Creates the account of a buyer with an address that is not proven, as servers of 0.5.0 did. Its log
 * entries need the command. No server may give it any more.
 */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { writeMail } from '../../replication/mail/rows.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { emailKey, limitsOfMailbox, stampOf, takeAttempt } from '../mail/rows.ts'
import { signedUpWithHashSql } from '../mail/sign-ups.ts'
import { emails, signUps } from '../mail/tables.ts'
import { countAttempt, keyOfSignUp } from './attempts.ts'
import { createAccount } from './calls.ts'
import { accountReply } from './messages.ts'
import { type AccountView, accountView } from './outcomes.ts'
import { accountAt, type AccountRow } from './tables.ts'

const newBuyer = z.object({
  email: field.email,
  username: field.username,
  name: field.displayName,
  passwordHash: field.passwordHash,
  client: field.clientLimit,
})

export const signUpCalls = {
  signUp: command('signUp', {
    callers: [],
    refusals: ['RATE_LIMITED', 'USERNAME_TAKEN'],
    shape: newBuyer,
    apply: signUp,
    reply: accountReply,
  }),
}

async function signUp(
  { email: address, client, ...named }: z.output<typeof newBuyer>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<AccountView>> {
  // A login could not tell two accounts with one address and one password apart.
  const { rows } = await tables.select(signedUpWithHashSql, [address, named.passwordHash])
  const [same] = rows as AccountRow[]
  if (same) return succeed(accountView(same))
  const wanted = { ...named, ...client, role: 'buyer', usernameKey: named.username } as const
  const created = await createAccount(wanted, tables, groupTimeMs)
  if (!created.ok) return created
  const account = await accountAt('buyer', created.value.id, tables)
  const email = { ...emailKey(account), address: null, pending: address, revision: 1 }
  tables.put(emails, email)
  tables.put(signUps, { buyer_id: account.id, address, has_bought: false })
  if (client.address !== '') {
    const guess = { kind: 'login_failed_for_username', role: 'buyer' } as const
    const key = { ...guess, address: client.address, username_key: keyOfSignUp(address) }
    await countAttempt(key, client.windowSeconds, tables, groupTimeMs)
  }
  // Beyond the limits of the mailbox, the account works without that link.
  if ((await takeAttempt(limitsOfMailbox('sign_up', address), tables, groupTimeMs)) === 0) {
    const cause = { kind: 'confirm', about: stampOf('confirm', account, email) } as const
    await writeMail(account, cause, tables, groupTimeMs)
  }
  return created
}
