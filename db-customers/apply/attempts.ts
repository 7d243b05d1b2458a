/**
 * Counts attempts for rate limits, in windows of group time that begin with the first attempt:
 * accounts created per address, and failed logins per address and per username and address. There
 * is no count per username alone: with it, anybody could lock the owner out. The caller checks the
 * limits.
 */
import { type Outcome, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { RecordFailedLogin } from '../commands/command.ts'
import { type AttemptRow, attempts, type Role } from '../tables.ts'
import type { Done } from './outcomes.ts'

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

export async function recordFailedLogin(
  body: RecordFailedLogin,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Done>> {
  for (const key of failedLoginKeys(body)) {
    await countAttempt(key, body.windowSeconds, tables, groupTimeMs)
  }
  return succeed({})
}
