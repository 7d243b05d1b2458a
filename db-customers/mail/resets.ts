/** Sends the link that resets a forgotten password, and sets the new one. */
import { z } from 'zod'
import { AppError, type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { writeMail } from '../../replication/mail/rows.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { forgetFailedLogins, keyOfEmail } from '../accounts/attempts.ts'
import { withDetailsHidden } from '../accounts/hidden.ts'
import { accountAt, accounts, usernames } from '../accounts/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { endsSessions } from '../sessions/lease.ts'
import { removeSession, sessionsOfAccount } from '../sessions/rows.ts'
import { type Followed, followLink, limitsOfClient, link, tooMany } from './links.ts'
import { notify } from './notices.ts'
import {
  accountsWithEmailSql,
  emailKey,
  limitOfCardDigits,
  stampOf,
  takeAttempt,
  takeResetLink,
} from './rows.ts'
import { mailedAddress, reachableSignUpsSql, signUpOf, unprovenBuyerOf } from './sign-ups.ts'
import { type EmailRow, emails, type SignUpRow, signUps } from './tables.ts'

const forgotten = z.object({
  role: field.role,
  usernameKey: field.usernameKey.or(z.literal('')),
  email: field.email.or(z.literal('')),
  client: field.clientLimit,
})

const reset = z.object({
  link,
  passwordHash: field.passwordHash,
  cardLast4: unlessEmpty(z.string().regex(/^\d{4}$/)),
})

/** Wrong digits succeed too, because a refusal could not count them. */
type ResetOutcome = { readonly hasWrongDigits?: true }

export const resetCalls = {
  askForReset: command('askForReset', {
    callers: ['sellers', 'buyers'],
    refusals: ['RATE_LIMITED'],
    shape: forgotten,
    apply: askForReset,
    reply: (_, replayed) => ({ replayed }),
  }),

  resetPassword: command('resetPassword', {
    ...endsSessions,
    callers: ['sellers', 'buyers'],
    refusals: ['LINK_INVALID', 'CARD_DIGITS_REQUIRED'],
    shape: reset,
    apply: resetPassword,
    reply({ hasWrongDigits }, replayed) {
      if (!hasWrongDigits) return { replayed }
      const message = 'No order of this account was paid with a card that ends in these digits'
      throw new AppError('CARD_DIGITS_REQUIRED', { message })
    },
  }),
}

/** Only the client's own limit shows in the outcome. So it does not tell who has an account. */
async function askForReset(
  body: z.output<typeof forgotten>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const waitMs = await takeAttempt(limitsOfClient(body.client), tables, groupTimeMs)
  if (waitMs > 0) return tooMany(waitMs)
  for (const id of await accountsNamed(body, tables)) {
    const account = await accountAt(body.role, id, tables)
    const email = await tables.get(emails, emailKey(account))
    const signUp = await signUpOf(email, tables)
    const address = mailedAddress(email, signUp)
    if (!address || !(await takeResetLink({ address, signUp }, tables, groupTimeMs))) continue
    const cause = { kind: 'reset', about: stampOf('reset', account, email, signUp) } as const
    await writeMail(account, cause, tables, groupTimeMs)
  }
  return succeed({})
}

/** Those that have confirmed the address come first, so that no stranger's takes their link. */
async function accountsNamed(
  { role, usernameKey, email }: z.output<typeof forgotten>,
  tables: TableSession,
): Promise<number[]> {
  const named = await tables.get(usernames, { role, username_key: usernameKey })
  const { rows } = email ? await tables.select(accountsWithEmailSql, [role, email]) : { rows: [] }
  const holders = (rows as Pick<EmailRow, 'account_id'>[]).map(({ account_id }) => account_id)
  const others = role === 'buyer' && email ? await signedUp(email, holders, tables) : []
  return [...new Set([...(named ? [named.account_id] : []), ...holders, ...others])]
}

/** One link serves all unproven accounts of the address, because the card's digits choose one. */
async function signedUp(
  address: string,
  holders: readonly number[],
  tables: TableSession,
): Promise<number[]> {
  if (!(await isGroupAt('0.5.0', tables))) return []
  if (await isGroupAt('0.6.0', tables)) {
    const id = await unprovenBuyerOf({ address }, tables)
    return id === undefined ? [] : [id]
  }
  // An old log entry sends a link to those with orders, or else to the newest.
  const { rows } = await tables.select(reachableSignUpsSql, [address])
  const found = rows as SignUpRow[]
  const buyers = found.filter(({ has_bought }) => has_bought)
  const chosen = buyers.length + holders.length > 0 ? buyers : found.slice(0, 1)
  return chosen.map(({ buyer_id }) => buyer_id)
}

async function resetPassword(
  { link: used, passwordHash, cardLast4 }: z.output<typeof reset>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ResetOutcome>> {
  const found = await followLink('reset', used, tables, groupTimeMs)
  if (!found.ok) return found
  const { account, signUp } = found.value
  if (signUp === undefined) return await setPassword(found.value, passwordHash, tables, groupTimeMs)
  if (!(await isGroupAt('0.6.0', tables))) {
    // An old log entry needs no digits, and hides what came before.
    const hidden = await withDetailsHidden(account, tables, groupTimeMs)
    return await setPassword({ ...found.value, account: hidden }, passwordHash, tables, groupTimeMs)
  }
  // The address may be mistyped, so its reader must know something that no mail has shown.
  if (cardLast4 === undefined) return refuse('LINK_INVALID')
  if ((await takeAttempt([limitOfCardDigits(account)], tables, groupTimeMs)) > 0) {
    const message = 'Too many digits were tried. Ask the marketplace to give you the account back'
    return refuse('CARD_DIGITS_REQUIRED', { message })
  }
  const id = await unprovenBuyerOf({ address: signUp.address, cardLast4 }, tables)
  const email = id && (await tables.get(emails, emailKey({ role: 'buyer', id })))
  if (!email) return succeed({ hasWrongDigits: true })
  // The link works once, also if the digits have chosen another account.
  const linked = found.value.email
  if (id !== account.id) tables.put(emails, { ...linked, revision: linked.revision + 1 })
  const payer = await accountAt('buyer', email.account_id, tables)
  const hers = { account: payer, email, signUp: await signUpOf(email, tables) }
  return await setPassword(hers, passwordHash, tables, groupTimeMs)
}

async function setPassword(
  { account: before, email, signUp }: Followed,
  passwordHash: string,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ResetOutcome>> {
  const account = { ...before, password_hash: passwordHash }
  for (const one of await sessionsOfAccount(email, tables)) removeSession(one, tables)
  // Now the account's only holder reads that mailbox, which is what a confirmation shows.
  if (signUp) tables.remove(signUps, signUp)
  const address = mailedAddress(email, signUp)
  tables.put(accounts, account)
  // Whoever knew the old password may have asked for the pending address.
  tables.put(emails, { ...email, address, pending: null })
  // Before 0.5.0, a reset leaves the counts of failed logins as they are.
  if (address !== null && (await isGroupAt('0.5.0', tables))) {
    for (const usernameKey of [account.username_key, keyOfEmail(address)]) {
      await forgetFailedLogins({ role: account.role, usernameKey }, tables)
    }
  }
  await notify(account, 'password', tables, groupTimeMs)
  return succeed({})
}
