/**
 * Counts attempts for rate limits, in windows of group time that begin with the first attempt:
 * accounts created per address, and failed logins per address and per username and address. There
 * is no count per username alone: with it, anybody could lock the owner out. The caller checks the
 * limits.
 */
import { createHash } from 'node:crypto'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type AttemptRow, attempts, type Role } from './tables.ts'

export type AttemptKey = Pick<AttemptRow, 'kind' | 'address' | 'role' | 'username_key'>

export function accountCreationKey(address: string): AttemptKey {
  return { kind: 'account_created', address, role: '', username_key: '' }
}

function failedAtAddress({ address }: { readonly address: string }): AttemptKey {
  return { kind: 'login_failed_at_address', address, role: '', username_key: '' }
}

/** The counts that a failed login adds to, and that a login is checked against. */
export function failedLoginKeys(login: {
  readonly role: Role
  readonly usernameKey: string
  readonly address: string
}): readonly AttemptKey[] {
  const { role, usernameKey, address } = login
  if (address === '') return []
  return [
    failedAtAddress(login),
    { kind: 'login_failed_for_username', address, role, username_key: usernameKey },
  ]
}

/**
 * Failed logins with an e-mail address are counted under this key, which is no username's and does
 * not show the address.
 */
export function keyOfEmail(email: string): string {
  return `E-${createHash('sha256').update(email.toLowerCase()).digest('hex')}`
}

/**
 * A sign-up tries its password on the accounts of its address, so it has a limit like a login. It is
 * counted apart, because it is no failure and must not use up the logins of its client.
 */
export const keyOfSignUp = (email: string): string => `S${keyOfEmail(email)}`

/** Attempts in the current window; 0 when it has ended. */
export function currentCount(row: AttemptRow | undefined, groupTimeMs: number): number {
  return row !== undefined && row.window_ends_at_ms > groupTimeMs ? row.count : 0
}

export async function countAttempt(
  key: AttemptKey,
  windowSeconds: number,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const row = await tables.get(attempts, key)
  const count = currentCount(row, groupTimeMs) + 1
  const windowEndsAtMs =
    row !== undefined && count > 1 ? row.window_ends_at_ms : groupTimeMs + windowSeconds * 1000
  tables.put(attempts, { ...key, count, window_ends_at_ms: windowEndsAtMs })
}

/** The clients with the most failures come first. The counts of the others end with their windows. */
const failedLoginsSql = `
  SELECT * FROM state.attempts
  WHERE kind = 'login_failed_for_username' AND role = $1 AND username_key = $2
  ORDER BY count DESC, address DESC LIMIT 50`

/**
 * Takes the failed logins under this key out of both counts. A client's other failures stay, or it
 * could try passwords without end by resetting that of its own account.
 */
export async function forgetFailedLogins(
  { role, usernameKey }: { readonly role: Role; readonly usernameKey: string },
  tables: TableSession,
): Promise<void> {
  const { rows } = await tables.select(failedLoginsSql, [role, usernameKey])
  const found = rows as AttemptRow[]
  await tables.prefetch(attempts, found.map(failedAtAddress))
  for (const row of found) {
    tables.remove(attempts, row)
    const all = await tables.get(attempts, failedAtAddress(row))
    // A window that began later does not have all of these failures.
    if (all === undefined || all.window_ends_at_ms > row.window_ends_at_ms) continue
    if (all.count > row.count) tables.put(attempts, { ...all, count: all.count - row.count })
    else tables.remove(attempts, all)
  }
}

type Allowance = {
  readonly attemptsLeft: number
  /** Above 0 when the limit is reached: how long further attempts are refused. */
  readonly retryAfterMs: number
}

/** What the strictest of these counts still allows. `limit` 0: no limit. */
export async function findAllowance(
  source: ReadSource,
  keys: readonly AttemptKey[],
  limit: number,
  groupTimeMs: number,
): Promise<Allowance> {
  const counted = limit === 0 ? [] : await findRows(source, attempts, keys)
  let attemptsLeft = limit
  let retryAfterMs = 0
  for (const row of counted.filter((one) => one !== undefined)) {
    const left = Math.max(0, limit - currentCount(row, groupTimeMs))
    attemptsLeft = Math.min(attemptsLeft, left)
    if (left === 0) retryAfterMs = Math.max(retryAfterMs, row.window_ends_at_ms - groupTimeMs)
  }
  return { attemptsLeft, retryAfterMs }
}
