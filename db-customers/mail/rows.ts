/** Writes the mails of this group, and decides which links work. */
import { hash } from 'node:crypto'
import { type LinkKind, type MailCause, mailboxOf } from '../../common/office/mail.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type Addressee, writeMail } from '../../replication/mail/rows.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { type AttemptKey, countAttempt, currentCount } from '../accounts/attempts.ts'
import { type AccountRow, attempts } from '../accounts/tables.ts'
import { mailedAddress, signUpOf } from './sign-ups.ts'
import { type EmailRow, emails, mailedBefore, type SignUpRow, signUps } from './tables.ts'

export const emailKey = ({ role, id }: Addressee): Pick<EmailRow, 'role' | 'account_id'> => ({
  role,
  account_id: id,
})

export const accountsWithEmailSql = `
  SELECT account_id FROM state.emails WHERE role = $1 AND lower(address) = lower($2 COLLATE "C")
  ORDER BY account_id LIMIT 3`

/**
 * Does nothing unless the account has an address that gets mails. Only a decision about the
 * account can wait for a pending one, because links.ts could not look it up.
 */
export async function mailAccount(
  to: Addressee,
  cause: MailCause,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const email = await tables.get(emails, emailKey(to))
  // Before 0.4.0, nothing is written to an unconfirmed address.
  const mayWait = cause.kind === 'standing' && (await isGroupAt('0.4.0', tables))
  const signUp = await signUpOf(email, tables)
  if (signUp && cause.kind === 'purchase') tables.put(signUps, { ...signUp, has_bought: true })
  if (!(mailedAddress(email, signUp) || (mayWait && email?.pending))) return
  if (await tables.get(mailedBefore, { id: cause.about })) return
  await writeMail(to, cause, tables, groupTimeMs)
}

const digestOf = (...parts: readonly unknown[]): string =>
  hash('sha256', JSON.stringify(parts), 'base64url').slice(0, 22)

/**
 * A link works while it has this stamp, so no link has to be stored. Using it changes the stamp, and
 * so does a new password or address. Empty: no link of this kind works.
 */
export function stampOf(
  kind: LinkKind,
  account: AccountRow,
  email: EmailRow | undefined,
  signUp?: SignUpRow,
): string {
  const address = kind === 'confirm' ? email?.pending : mailedAddress(email, signUp)
  return address ? digestOf(kind, address, email?.revision, account.password_hash) : ''
}

/** One count of attempts, and what it allows. */
export type Limit = {
  readonly key: AttemptKey
  readonly max: number
  readonly windowSeconds: number
}

/**
 * In 0.5.0, strangers could sign up with any spelling of a mailbox. So the resets of such accounts
 * count apart, and cannot use up those of an account that is confirmed or has orders. The links of
 * sign-ups count apart too: `setEmail` refuses at its limit, which would tell who has just signed
 * up.
 */
type Counted =
  | LinkKind
  | 'code'
  | 'sign_up'
  | 'reset_unconfirmed'
  | 'reset_unconfirmed_bought'
  | 'order_unconfirmed'

/** However many accounts name a mailbox. The kinds count apart, so none can block another. */
export function limitsOfMailbox(kind: Counted, address: string): Limit[] {
  const [hourly, daily] = kind === 'order_unconfirmed' || kind === 'code' ? [10, 20] : [3, 6]
  const key = { address: digestOf(mailboxOf(address)), role: '', username_key: kind } as const
  return [
    { key: { ...key, kind: 'links_in_hour' }, max: hourly, windowSeconds: 3_600 },
    { key: { ...key, kind: 'links_in_day' }, max: daily, windowSeconds: 86_400 },
  ]
}

/** One IP address gets only half of a mailbox's codes, so it cannot use up those of the owner. */
export function limitsOfCodes(address: string, clientAddress: string): Limit[] {
  const ofClient = limitsOfMailbox('code', address).map(({ key, max, windowSeconds }) => ({
    key: { ...key, address: digestOf(key.address, clientAddress) },
    max: max / 2,
    windowSeconds,
  }))
  return [...limitsOfMailbox('code', address), ...ofClient]
}

/** For all reset links that an unproven account ever gets. So one card in 2,000 could be guessed. */
export function limitOfCardDigits({ role, id }: Addressee): Limit {
  const key = { kind: 'card_digits_tried', address: '', role, username_key: `${id}` } as const
  return { key, max: 5, windowSeconds: 100 * 365 * 86_400 }
}

/**
 * Like takeAttempt(). But each hour has a link, which works for an hour. Otherwise a stranger could
 * use up those of the day, and so keep the owner from resetting the password. An unconfirmed account
 * without orders lacks that link, or a stranger could have it sent every hour.
 */
export async function takeResetLink(
  { address, signUp }: { readonly address: string; readonly signUp: SignUpRow | undefined },
  tables: TableSession,
  groupTimeMs: number,
): Promise<boolean> {
  const unconfirmed = signUp?.has_bought ? 'reset_unconfirmed_bought' : 'reset_unconfirmed'
  const limits = limitsOfMailbox(signUp ? unconfirmed : 'reset', address)
  if ((await takeAttempt(limits, tables, groupTimeMs)) === 0) return true
  if (signUp && !signUp.has_bought) return false
  const firstOfHour = limits.slice(0, 1).map((limit) => ({ ...limit, max: 1 }))
  return (await takeAttempt(firstOfHour, tables, groupTimeMs)) === 0
}

/** Counts one attempt for all limits, or for none. Returns how long to wait: 0 if it has counted. */
export async function takeAttempt(
  limits: readonly Limit[],
  tables: TableSession,
  groupTimeMs: number,
): Promise<number> {
  let waitMs = 0
  for (const { key, max } of limits) {
    const row = await tables.get(attempts, key)
    if (row && currentCount(row, groupTimeMs) >= max) {
      waitMs = Math.max(waitMs, row.window_ends_at_ms - groupTimeMs)
    }
  }
  if (waitMs > 0) return waitMs
  for (const { key, windowSeconds } of limits) {
    await countAttempt(key, windowSeconds, tables, groupTimeMs)
  }
  return 0
}
