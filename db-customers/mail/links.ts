/** Sets and confirms the e-mail address of an account. resets.ts resets a password through it. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import {
  BEFORE_CONFIRMATION_MS,
  CONFIRMATION_NEEDS_PASSWORD,
  type LinkKind,
  type MailCause,
} from '../../common/office/mail.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { writeMail } from '../../replication/mail/rows.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { provenAccount } from '../accounts/passwords.ts'
import { type AccountRow, accounts, lastLogins } from '../accounts/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { formerEmailsOf, notify, retireAddress } from './notices.ts'
import { emailKey, type Limit, limitsOfMailbox, mailAccount, stampOf, takeAttempt } from './rows.ts'
import { signUpOf } from './sign-ups.ts'
import { type EmailRow, emails, type SignUpRow, signUps } from './tables.ts'

const newEmail = field.provenSession.extend({
  email: field.email.or(z.literal('')),
  client: field.clientLimit,
})

export const link = z.object({
  role: field.role,
  accountId: field.accountId,
  stamp: field.ascii(1, 64),
  expiresAtMs: integer(0, Number.MAX_SAFE_INTEGER),
})

const confirmation = z.object({ link, isHolder: unlessEmpty(z.literal(true)) })

/** So that one account cannot write to many strangers. */
const ADDRESSES_PER_DAY = 10

export const linkCalls = {
  setEmail: command('setEmail', {
    callers: ['sellers', 'buyers'],
    refusals: ['UNAUTHENTICATED', 'SESSION_EXPIRED', 'WRONG_PASSWORD', 'RATE_LIMITED'],
    shape: newEmail,
    apply: setEmail,
    reply: (_, replayed) => ({ replayed }),
  }),

  confirmEmail: command('confirmEmail', {
    callers: ['sellers', 'buyers'],
    refusals: ['LINK_INVALID', 'WRONG_PASSWORD'],
    shape: confirmation,
    apply: confirmEmail,
    reply: (_, replayed) => ({ replayed }),
  }),
}

/** Codes count apart from links, so that logins behind one IP address use up no reset. */
export function limitsOfClient(
  { address, limit, windowSeconds }: z.output<typeof field.clientLimit>,
  username_key: '' | 'code' = '',
): Limit[] {
  if (address === '' || limit === 0) return []
  const key = { kind: 'link_asked_at_address', address, role: '', username_key } as const
  return [{ key, max: limit, windowSeconds }]
}

export const tooMany = (retryAfterMs: number): Outcome<never> =>
  refuse('RATE_LIMITED', {
    message: 'Too many mails have been asked for; try again later',
    details: { retryAfterMs },
  })

/** The same address again sends another mail, and the earlier links go on working. */
async function setEmail(
  body: z.output<typeof newEmail>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const found = await provenAccount(body, tables, groupTimeMs)
  if (!found.ok) return found
  const account = found.value
  const key = emailKey(account)
  const stored = await tables.get(emails, key)
  const before = stored ?? { address: null, pending: null, revision: 0 }
  const revision = before.revision + (body.email === before.pending ? 0 : 1)
  if (body.email === '' || body.email === before.address) {
    const after = body.email || null
    const signUp = await signUpOf(stored, tables)
    if (signUp) tables.remove(signUps, signUp)
    tables.put(emails, { ...key, address: after, pending: null, revision })
    await retireAddress(account, { before: before.address, after }, tables, groupTimeMs)
    return succeed({})
  }
  const ofAccount: Limit = {
    key: { kind: 'links_in_day', address: '', role: account.role, username_key: `${account.id}` },
    max: ADDRESSES_PER_DAY,
    windowSeconds: 86_400,
  }
  const limits = [
    ofAccount,
    ...limitsOfClient(body.client),
    ...limitsOfMailbox('confirm', body.email),
  ]
  const waitMs = await takeAttempt(limits, tables, groupTimeMs)
  if (waitMs > 0) return tooMany(waitMs)
  const email = { ...key, address: before.address, pending: body.email, revision }
  tables.put(emails, email)
  const cause = { kind: 'confirm', about: stampOf('confirm', account, email) } as const
  await writeMail(account, cause, tables, groupTimeMs)
  if (body.email !== before.pending) await notify(account, 'address_asked', tables, groupTimeMs)
  return succeed({})
}

/**
 * For a buyer who has signed up with an address, the link alone is not enough. Whoever reads that
 * mailbox could confirm a mistyped address and then see everything. And a click of the address's
 * owner would give it to an account whose password a stranger has.
 */
async function confirmEmail(
  { link: used, isHolder }: z.output<typeof confirmation>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const found = await followLink('confirm', used, tables, groupTimeMs)
  if (!found.ok) return found
  const { account, email, signUp } = found.value
  if (signUp && !isHolder) return refuse('WRONG_PASSWORD', { message: CONFIRMATION_NEEDS_PASSWORD })
  if (signUp) tables.remove(signUps, signUp)
  const [before, after] = [email.address, email.pending]
  tables.put(emails, { ...email, address: after, pending: null, revision: email.revision + 1 })
  const isRecent = await isGroupAt('0.6.0', tables)
  // Her next code should lead into the account that she has just given the address to.
  if (isRecent && isHolder) tables.put(lastLogins, { buyer_id: account.id, at_ms: groupTimeMs })
  if (!(await isGroupAt('0.4.0', tables))) return succeed({})
  const isFirst = before === null && (await formerEmailsOf(account, tables)).length === 0
  // An old log entry repeats the mails of a sign-up if another address is confirmed.
  const hasHadMails = isRecent ? signUp !== undefined : signUp?.address === after
  if (isFirst && !hasHadMails && account.role === 'buyer')
    await mailRecentPurchases(account.id, tables, groupTimeMs)
  await retireAddress(account, { before, after }, tables, groupTimeMs)
  return succeed({})
}

export type Followed = {
  readonly account: AccountRow
  readonly email: EmailRow
  readonly signUp: SignUpRow | undefined
}

export async function followLink(
  kind: LinkKind,
  { role, accountId: id, stamp, expiresAtMs }: z.output<typeof link>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Followed>> {
  const account = await tables.get(accounts, { role, id })
  const email = await tables.get(emails, emailKey({ role, id }))
  const signUp = await signUpOf(email, tables)
  if (
    account &&
    email &&
    stampOf(kind, account, email, signUp) === stamp &&
    groupTimeMs < expiresAtMs
  ) {
    return succeed({ account, email, signUp })
  }
  return refuse('LINK_INVALID')
}

const LATEST_MAX = 10

const recentCausesSql = `
  WITH latest AS (
    SELECT id, serial, state, stepped_at_ms FROM state.purchases WHERE buyer_id = $1
    ORDER BY serial DESC LIMIT ${LATEST_MAX}
  ) (
    SELECT 'purchase' AS kind, id AS about, serial FROM latest
    WHERE state = 'completed' AND stepped_at_ms > $2
  ) UNION ALL (
    SELECT 'refund', id, serial FROM state.refunds
    WHERE purchase_id IN (SELECT id FROM latest) AND state = 'completed' AND opened_at_ms > $2
      AND (total ->> 'amount')::bigint > 0
    ORDER BY serial DESC LIMIT ${LATEST_MAX}
  ) ORDER BY kind, serial`

/**
 * A buyer may pay first, and enter or confirm an address a minute later. Purchases and refunds
 * write no mail for an account without one, so the first confirmation looks them up.
 */
async function mailRecentPurchases(
  id: number,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const { rows } = await tables.select(recentCausesSql, [id, groupTimeMs - BEFORE_CONFIRMATION_MS])
  for (const { kind, about } of rows as MailCause[]) {
    await mailAccount({ role: 'buyer', id }, { kind, about }, tables, groupTimeMs)
  }
}
