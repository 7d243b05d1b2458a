/**
 * What happens when group time moves on, or is corrected.
 *
 * sweep() removes what has expired: old sessions with their carts, ended attempt windows, old
 * activity and former e-mail addresses. It removes a limited number of rows at a time, oldest
 * first, so that all replicas remove the same rows at the same position in the log. It also ends
 * the purchases that a suspension has left.
 */
import type { TableSession } from '../platform/postgres/tables/tables.ts'
import type { AttemptKey } from './accounts/attempts.ts'
import { attempts } from './accounts/tables.ts'
import { carts } from './carts/tables.ts'
import { claims } from './claims.ts'
import { type FormerEmailRow, formerEmails } from './mail/tables.ts'
import { operatorSessions, operatorTotp } from './office/tables.ts'
import { endPurchasesOfSuspended } from './purchases/suspended.ts'
import { purchases } from './purchases/tables.ts'
import { activity } from './screening/tables.ts'
import { type SessionRow, sessions } from './sessions/tables.ts'

/** Rows of each kind that one run removes. The rest waits for the next run. */
export const SWEEP_ROWS_MAX = 200
/** How long to keep expired sessions, so that a user who comes back is told SESSION_EXPIRED. */
export const EXPIRED_KEPT_MS = 30_000

const expiredSessionsSql = `
  SELECT token_hash FROM state.sessions
  WHERE expires_at_ms < $1
  ORDER BY expires_at_ms, token_hash
  LIMIT ${SWEEP_ROWS_MAX}`

const endedAttemptsSql = `
  SELECT kind, address, role, username_key FROM state.attempts
  WHERE window_ends_at_ms <= $1
  ORDER BY window_ends_at_ms, kind, address, role, username_key
  LIMIT ${SWEEP_ROWS_MAX}`

const oldActivitySql = `
  SELECT subject FROM state.activity
  WHERE expires_at_ms <= $1
  ORDER BY expires_at_ms, subject
  LIMIT ${SWEEP_ROWS_MAX}`

/** They are rare, and the other kinds take most of what one entry may write. */
const OLD_EMAILS_MAX = 50

const oldEmailsSql = `
  SELECT role, account_id, number FROM state.former_emails
  WHERE expires_at_ms <= $1
  ORDER BY expires_at_ms, role, account_id, number
  LIMIT ${OLD_EMAILS_MAX}`

/** Usually there is nothing to remove, so it looks first. Reading needs no transaction. */
export async function sweep(tables: TableSession, groupTimeMs: number): Promise<'more' | 'done'> {
  const expired = await tables.select(expiredSessionsSql, [groupTimeMs - EXPIRED_KEPT_MS])
  const ended = await tables.select(endedAttemptsSql, [groupTimeMs])
  const old = await tables.select(oldActivitySql, [groupTimeMs])
  const former = await tables.select(oldEmailsSql, [groupTimeMs])
  for (const { token_hash } of expired.rows as Pick<SessionRow, 'token_hash'>[]) {
    tables.remove(sessions, { token_hash })
    // An open purchase does not need its session or cart: its own row has all that it uses.
    tables.remove(carts, { token_hash })
  }
  for (const key of ended.rows as AttemptKey[]) tables.remove(attempts, key)
  for (const key of old.rows as { subject: string }[]) tables.remove(activity, key)
  for (const key of former.rows as FormerEmailRow[]) tables.remove(formerEmails, key)
  if ((await endPurchasesOfSuspended(0, tables, groupTimeMs)) === 'more') return 'more'
  const isFull = [expired, ended, old].some(({ rows }) => rows.length === SWEEP_ROWS_MAX)
  return isFull || former.rows.length === OLD_EMAILS_MAX ? 'more' : 'done'
}

const postponeSql = [
  `UPDATE state.sessions
   SET last_activity_ms = last_activity_ms + $1, expires_at_ms = expires_at_ms + $1`,
  'UPDATE state.attempts SET window_ends_at_ms = window_ends_at_ms + $1',
  `UPDATE state.purchases
   SET stepped_at_ms = stepped_at_ms + $1, claim_expires_at_ms = claim_expires_at_ms + $1
   WHERE state NOT IN ('completed', 'failed')`,
  'UPDATE state.operator_sessions SET expires_at_ms = expires_at_ms + $1',
  'UPDATE state.operator_totp SET blocked_until_ms = blocked_until_ms + $1 WHERE blocked_until_ms > 0',
  'UPDATE state.claims SET claimed_until_ms = claimed_until_ms + $1',
  'UPDATE state.former_emails SET expires_at_ms = expires_at_ms + $1',
]

/** Lets everything that waits for a group time end `byMs` later. */
export async function postpone(tables: TableSession, byMs: number): Promise<void> {
  const changed = [
    sessions,
    attempts,
    purchases,
    operatorSessions,
    operatorTotp,
    claims,
    formerEmails,
  ]
  for (const sql of postponeSql) await tables.execute(sql, [byMs], changed)
}
