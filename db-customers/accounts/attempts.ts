/**
 * Counts attempts for rate limits, in windows of group time that begin with the first attempt:
 * accounts created per address, and failed logins per address and per username and address. There
 * is no count per username alone: with it, anybody could lock the owner out. The caller checks the
 * limits.
 */
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type AttemptRow, attempts, type Role } from './tables.ts'

export type AttemptKey = Pick<AttemptRow, 'kind' | 'address' | 'role' | 'username_key'>

export function accountCreationKey(address: string): AttemptKey {
  return { kind: 'account_created', address, role: '', username_key: '' }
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
    { kind: 'login_failed_at_address', address, role: '', username_key: '' },
    { kind: 'login_failed_for_username', address, role, username_key: usernameKey },
  ]
}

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
