/** Finds and removes sessions, for every command that acts for one. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { RowKeys } from '../../replication/state-machine/prefetch.ts'
import { accounts, type Role } from '../accounts/tables.ts'
import { carts, savedCarts } from '../carts/tables.ts'
import { isExpired } from './idle.ts'
import { type SessionRow, sessions } from './tables.ts'

type Token = { readonly tokenHash: string }

/** The first round of prefetching: the session and its cart. */
export function prefetchSession({ tokenHash }: Token, keys: RowKeys): void {
  keys.add(sessions, { token_hash: tokenHash })
  keys.add(carts, { token_hash: tokenHash })
}

/** The second round: the account that holds the session. */
export async function prefetchHolder(
  { tokenHash }: Token,
  keys: RowKeys,
  tables: TableSession,
): Promise<void> {
  const session = await tables.get(sessions, { token_hash: tokenHash })
  if (session !== undefined) prefetchAccount(session.role, session.account_id, keys)
}

/** With its saved cart. */
export function prefetchAccount(role: Role, id: number, keys: RowKeys): void {
  keys.add(accounts, { role, id })
  if (role === 'buyer') keys.add(savedCarts, { buyer_id: id })
}

/**
 * The session that a command acts for. UNAUTHENTICATED, SESSION_EXPIRED. A refusal changes
 * nothing, so an expired session is left for the sweep.
 */
export async function liveSession(
  key: { readonly role: Role; readonly tokenHash: string },
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<SessionRow>> {
  const session = await findSession(key, tables)
  if (!session) return refuse('UNAUTHENTICATED')
  return isExpired(session, groupTimeMs) ? refuse('SESSION_EXPIRED') : succeed(session)
}

/** Undefined also for a session of the other role. */
export async function findSession(
  { role, tokenHash }: { readonly role: Role; readonly tokenHash: string },
  tables: TableSession,
): Promise<SessionRow | undefined> {
  const session = await tables.get(sessions, { token_hash: tokenHash })
  return session?.role === role ? session : undefined
}

type FoundSession = Pick<SessionRow, 'token_hash' | 'role' | 'expires_at_ms'> & {
  readonly id: string
}

export const sessionsOfAccountSql = `
  SELECT id, token_hash, role, expires_at_ms FROM state.sessions
  WHERE role = $1 AND account_id = $2 ORDER BY started_at_ms, id`

export async function sessionsOfAccount(
  { role, account_id }: Pick<SessionRow, 'role' | 'account_id'>,
  tables: TableSession,
): Promise<FoundSession[]> {
  const { rows } = await tables.select(sessionsOfAccountSql, [role, account_id])
  return rows as FoundSession[]
}

export function removeSession(
  session: Pick<SessionRow, 'token_hash' | 'role'>,
  tables: TableSession,
): void {
  tables.remove(sessions, { token_hash: session.token_hash })
  if (session.role === 'buyer') tables.remove(carts, { token_hash: session.token_hash })
}

/** Returns how many there were, without those that had expired. */
export async function removeOtherSessions(
  session: Pick<SessionRow, 'role' | 'account_id' | 'token_hash'>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<number> {
  const all = await sessionsOfAccount(session, tables)
  const others = all.filter(({ token_hash }) => token_hash !== session.token_hash)
  for (const other of others) removeSession(other, tables)
  return others.filter((other) => !isExpired(other, groupTimeMs)).length
}
