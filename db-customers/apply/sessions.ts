/**
 * Sessions last from login to logout, or until they have been idle for their timeout, on group
 * time. A buyer's session has a cart, which ends with it.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type {
  CreateSession,
  EndOtherSessions,
  EndSession,
  EndSessionById,
  TouchSession,
} from '../commands/command.ts'
import {
  type AccountRow,
  accounts,
  carts,
  type Role,
  type SessionRow,
  sessions,
} from '../tables.ts'
import { getSavedLines } from './cart-lines.ts'
import {
  accountView,
  type Done,
  type SessionOutcome,
  type SessionsEnded,
  sessionView,
  type TouchOutcome,
} from './outcomes.ts'

const TOUCH_AFTER_MAX_MS = 20_000
/** Members submit the time of their clocks every 5 s. In between, group time stands still. */
const GROUP_TIME_STEP_MS = 5_000

/**
 * Recording activity takes a write. So it is done only when the recorded activity is older than
 * this: 20 s, or a tenth of the timeout if that is less.
 */
function touchAfterMs(idleTimeoutSeconds: number): number {
  return Math.min(TOUCH_AFTER_MAX_MS, idleTimeoutSeconds * 100)
}

/**
 * When a session has certainly been idle for its timeout. Activity within `touchAfterMs` of the
 * recorded one is not recorded, and group time may lag by one step. So no session ends early, and
 * none ends more than 30 s late.
 */
export function sessionExpiresAtMs(lastActivityMs: number, idleTimeoutSeconds: number): number {
  const unrecordedMs = touchAfterMs(idleTimeoutSeconds) + GROUP_TIME_STEP_MS
  return lastActivityMs + idleTimeoutSeconds * 1000 + unrecordedMs
}

/**
 * If the account has too many sessions, those that have been idle longest end. A buyer's cart begins
 * as a copy of the saved cart. ACCOUNT_NOT_FOUND. BAD_CREDENTIALS when the password has changed since
 * it was checked: a new password ends all sessions of the old one, also those that are about to
 * begin.
 */
export async function createSession(
  body: CreateSession,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<SessionOutcome>> {
  const { role, accountId, tokenHash, idleTimeoutSeconds, checkedHash = '', address } = body
  const account = await tables.get(accounts, { role, id: accountId })
  if (!account) {
    return refuse('ACCOUNT_NOT_FOUND', { message: `There is no ${role} ${accountId}` })
  }
  if (checkedHash !== '' && checkedHash !== account.password_hash) return refuse('BAD_CREDENTIALS')
  if (await tables.get(sessions, { token_hash: tokenHash })) {
    return refuse('INVALID_ARGUMENT', { message: 'This token is in use; generate another one' })
  }
  const session: SessionRow = {
    token_hash: tokenHash,
    role,
    account_id: accountId,
    idle_timeout_seconds: idleTimeoutSeconds,
    last_activity_ms: groupTimeMs,
    expires_at_ms: sessionExpiresAtMs(groupTimeMs, idleTimeoutSeconds),
    // A command of version 1 gives the same row as the migration, which does not know the start.
    started_at_ms: address === undefined ? 0 : groupTimeMs,
    address: address ?? '',
    program: body.program ?? '',
  }
  const { sessionsMax = 0 } = body
  if (sessionsMax > 0) await makeRoom(session, sessionsMax, tables)
  tables.put(sessions, session)
  if (role === 'buyer') {
    const lines = await getSavedLines(accountId, tables)
    if (lines.length > 0) tables.put(carts, { token_hash: tokenHash, lines, locked_by: null })
  }
  return succeed({ session: sessionView(session), account: accountView(account) })
}

/** Reads at most `sessionsMax` rows, because it runs at each login. */
async function makeRoom(
  session: SessionRow,
  sessionsMax: number,
  tables: TableSession,
): Promise<void> {
  const all = await sessionsOfAccount(session, tables)
  const tooMany = all.length + 1 - sessionsMax
  if (tooMany <= 0) return
  const idleFirst = all.sort((a, b) => a.expires_at_ms - b.expires_at_ms)
  for (const idle of idleFirst.slice(0, tooMany)) removeSession(idle, tables)
}

/** UNAUTHENTICATED. Records the activity, or removes the session if it has expired. */
export async function touchSession(
  body: TouchSession,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<TouchOutcome>> {
  const session = await findSession(body, tables)
  if (!session) return refuse('UNAUTHENTICATED')
  if (isExpired(session, groupTimeMs)) {
    removeSession(session, tables)
    return succeed({ expired: true })
  }
  const touched = recordActivity(session, tables, groupTimeMs)
  const account = await accountOf(session, tables)
  return succeed({ session: sessionView(touched), account: accountView(account) })
}

/** UNAUTHENTICATED. An open purchase of the session's cart goes on without the session. */
export async function endSession(body: EndSession, tables: TableSession): Promise<Outcome<Done>> {
  const session = await findSession(body, tables)
  if (!session) return refuse('UNAUTHENTICATED')
  removeSession(session, tables)
  return succeed({})
}

/** Ends any session of the account. UNAUTHENTICATED, SESSION_EXPIRED, SESSION_NOT_FOUND. */
export async function endSessionById(
  body: EndSessionById,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Done>> {
  const found = await liveSession(body, tables, groupTimeMs)
  if (!found.ok) return found
  const all = await sessionsOfAccount(found.value, tables)
  const named = all.find(({ id }) => id === body.sessionId)
  if (named === undefined) return refuse('SESSION_NOT_FOUND')
  recordActivity(found.value, tables, groupTimeMs)
  removeSession(named, tables)
  return succeed({})
}

/** UNAUTHENTICATED, SESSION_EXPIRED. */
export async function endOtherSessions(
  body: EndOtherSessions,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<SessionsEnded>> {
  const found = await liveSession(body, tables, groupTimeMs)
  if (!found.ok) return found
  const ended = await removeOtherSessions(found.value, tables, groupTimeMs)
  recordActivity(found.value, tables, groupTimeMs)
  return succeed({ ended })
}

/** Returns how many there were, without those that had expired. */
export async function removeOtherSessions(
  session: SessionRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<number> {
  const all = await sessionsOfAccount(session, tables)
  const others = all.filter(({ token_hash }) => token_hash !== session.token_hash)
  for (const other of others) removeSession(other, tables)
  return others.filter((other) => !isExpired(other, groupTimeMs)).length
}

type FoundSession = Pick<SessionRow, 'token_hash' | 'role' | 'expires_at_ms'> & {
  readonly id: string
}

async function sessionsOfAccount(
  { role, account_id }: SessionRow,
  tables: TableSession,
): Promise<FoundSession[]> {
  const sql = `
    SELECT id, token_hash, role, expires_at_ms FROM state.sessions
    WHERE role = $1 AND account_id = $2 ORDER BY started_at_ms, id`
  const { rows } = await tables.select(sql, [role, account_id])
  return rows as FoundSession[]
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

/** Call it for every successful command of a session. It writes only if `needsTouch`. */
export function recordActivity(
  session: SessionRow,
  tables: TableSession,
  groupTimeMs: number,
): SessionRow {
  if (!needsTouch(session, groupTimeMs)) return session
  const touched: SessionRow = {
    ...session,
    last_activity_ms: groupTimeMs,
    expires_at_ms: sessionExpiresAtMs(groupTimeMs, session.idle_timeout_seconds),
  }
  tables.put(sessions, touched)
  return touched
}

export type RecordedActivity = Pick<SessionRow, 'last_activity_ms' | 'idle_timeout_seconds'>

export function needsTouch(session: RecordedActivity, groupTimeMs: number): boolean {
  return groupTimeMs - session.last_activity_ms > touchAfterMs(session.idle_timeout_seconds)
}

function isExpired(session: Pick<SessionRow, 'expires_at_ms'>, groupTimeMs: number): boolean {
  return groupTimeMs > session.expires_at_ms
}

/** Undefined also for a session of the other role. */
async function findSession(
  { role, tokenHash }: { readonly role: Role; readonly tokenHash: string },
  tables: TableSession,
): Promise<SessionRow | undefined> {
  const session = await tables.get(sessions, { token_hash: tokenHash })
  return session?.role === role ? session : undefined
}

function removeSession(
  session: Pick<SessionRow, 'token_hash' | 'role'>,
  tables: TableSession,
): void {
  tables.remove(sessions, { token_hash: session.token_hash })
  if (session.role === 'buyer') tables.remove(carts, { token_hash: session.token_hash })
}

export async function accountOf(session: SessionRow, tables: TableSession): Promise<AccountRow> {
  const account = await tables.get(accounts, { role: session.role, id: session.account_id })
  assert(account !== undefined, 'accounts are never removed, so a session has one')
  return account
}
