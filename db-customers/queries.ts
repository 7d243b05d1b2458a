/**
 * Queries on accounts, sessions and carts. They use rows that are in memory, and otherwise SQL on
 * a read connection. Statements are named, so that each connection plans them once.
 */
import type { Pool } from 'pg'
import {
  cutPage,
  findRows,
  type ReadSource,
  selectRows,
} from '../platform/postgres/tables/committed-rows.ts'
import {
  type AttemptKey,
  currentCount,
  accountCreationKey,
  failedLoginKeys,
} from './apply/attempts.ts'
import { sameLines } from './apply/cart-lines.ts'
import {
  type AccountView,
  accountView,
  type CartOutcome,
  type SessionOutcome,
} from './apply/outcomes.ts'
import type { RecordedActivity } from './apply/sessions.ts'
import {
  type AccountRow,
  type AttemptRow,
  accounts,
  type CartRow,
  carts,
  type Role,
  type SavedCartRow,
  type SessionRow,
  savedCarts,
  sessions,
} from './tables.ts'

export async function findAccount(
  source: ReadSource,
  { role, id }: { readonly role: Role; readonly id: number },
): Promise<AccountView | undefined> {
  const [account] = await findRows(source, accounts, [{ role, id }])
  return account && accountView(account)
}

export type CredentialsRequest = {
  readonly role: Role
  readonly usernameKey: string
  readonly address: string
  /** Failed logins allowed in a window; 0: no limit. */
  readonly limit: number
  /** Of the change of password that the check is for. Empty: for a login. */
  readonly requestId: string
}

export type CredentialsFound = {
  readonly account: AccountRow | undefined
  readonly attemptsLeft: number
  /** Above 0 when the limit is reached: how long further attempts are refused. */
  readonly retryAfterMs: number
  /** True when this request was already decided. */
  readonly answered: boolean
}

export async function findCredentials(
  pool: Pool,
  request: CredentialsRequest,
  groupTimeMs: number,
): Promise<CredentialsFound> {
  const text = `
    SELECT accounts.* FROM state.usernames
    JOIN state.accounts ON accounts.role = usernames.role AND accounts.id = usernames.account_id
    WHERE usernames.role = $1 AND usernames.username_key = $2`
  const [account] = await selectRows<AccountRow>(pool, 'credentials', text, [
    request.role,
    request.usernameKey,
  ])
  const keys = request.limit === 0 ? [] : failedLoginKeys(request)
  const counted = keys.length === 0 ? [] : await findAttempts(pool, keys)
  // Last, because a change of password that is applied meanwhile also changes the account.
  const answered = request.requestId !== '' && (await isAnswered(pool, request.requestId))
  return { account, ...limitState(counted, request.limit, groupTimeMs), answered }
}

export type CreationLimitFound = Pick<CredentialsFound, 'attemptsLeft' | 'retryAfterMs'> & {
  readonly taken: boolean
  /** True when the name is taken and the group knows this request, which may have taken it. */
  readonly answered: boolean
}

export async function findCreationLimit(
  pool: Pool,
  request: {
    readonly address: string
    readonly limit: number
    readonly requestId: string
    readonly role?: Role | undefined
    readonly usernameKey: string
  },
  groupTimeMs: number,
): Promise<CreationLimitFound> {
  const { address, limit, requestId, role, usernameKey } = request
  const counted =
    limit === 0 || address === '' ? [] : await findAttempts(pool, [accountCreationKey(address)])
  const judged = limitState(counted, limit, groupTimeMs)
  const text = 'SELECT FROM state.usernames WHERE role = $1 AND username_key = $2'
  const names = role ? await selectRows(pool, 'username', text, [role, usernameKey]) : []
  if (names.length === 0) return { ...judged, taken: false, answered: false }
  // Any outcome counts: after a refusal for the limit, a later id of the same key may have taken the
  // name (writeOnce in roles/server/groups.ts).
  const known = 'SELECT FROM state.results WHERE request_id = $1'
  const answers = await selectRows(pool, 'known', known, [requestId])
  return { ...judged, taken: true, answered: answers.length > 0 }
}

/** Refusals that do not answer a repeat (writeOnce in roles/server/groups.ts) do not count. */
async function isAnswered(pool: Pool, requestId: string): Promise<boolean> {
  const text = `
    SELECT FROM state.results WHERE request_id = $1 AND coalesce(outcome->>'code', '')
      NOT IN ('RATE_LIMITED', 'UNAUTHENTICATED', 'SESSION_EXPIRED', 'WRONG_PASSWORD')`
  const answers = await selectRows(pool, 'answered', text, [requestId])
  return answers.length > 0
}

function findAttempts(pool: Pool, keys: readonly AttemptKey[]): Promise<AttemptRow[]> {
  const text = `
    SELECT * FROM state.attempts WHERE (kind, address, role, username_key) IN
      (SELECT * FROM unnest($1::text[], $2::text[], $3::text[], $4::text[]))`
  const columns = (['kind', 'address', 'role', 'username_key'] as const).map((column) =>
    keys.map((key) => key[column]),
  )
  return selectRows<AttemptRow>(pool, 'attempts', text, columns)
}

function limitState(
  counted: readonly AttemptRow[],
  limit: number,
  groupTimeMs: number,
): Pick<CredentialsFound, 'attemptsLeft' | 'retryAfterMs'> {
  let attemptsLeft = limit
  let retryAfterMs = 0
  for (const row of counted) {
    const left = Math.max(0, limit - currentCount(row, groupTimeMs))
    attemptsLeft = Math.min(attemptsLeft, left)
    if (left === 0) retryAfterMs = Math.max(retryAfterMs, row.window_ends_at_ms - groupTimeMs)
  }
  return { attemptsLeft, retryAfterMs }
}

/**
 * Undefined also for a session of the other role. Only touchSession decides whether it has
 * expired.
 */
export async function findSession(
  { pool, rows }: ReadSource,
  { role, tokenHash }: { readonly role: Role; readonly tokenHash: string },
): Promise<SessionOutcome | undefined> {
  const session = rows.find(sessions, { token_hash: tokenHash })
  if (session !== undefined && session.row?.role !== role) return undefined
  const account = session?.row && rows.find(accounts, { role, id: session.row.account_id })
  if (session?.row && account?.row)
    return { session: session.row, account: accountView(account.row) }
  const text = `
    SELECT to_jsonb(sessions) AS session, to_jsonb(accounts) AS account FROM state.sessions
    JOIN state.accounts ON accounts.role = sessions.role AND accounts.id = sessions.account_id
    WHERE sessions.token_hash = $1 AND sessions.role = $2`
  type Found = { session: SessionRow; account: AccountRow }
  const [found] = await selectRows<Found>(pool, 'session', text, [tokenHash, role])
  return found && { session: found.session, account: accountView(found.account) }
}

export type ListedSession = Pick<
  SessionRow,
  'started_at_ms' | 'last_activity_ms' | 'address' | 'program'
> & {
  readonly id: string
  readonly current: boolean
}

export type SessionPage = {
  readonly sessions: readonly ListedSession[]
  /** Empty on the last page. */
  readonly nextCursor: string
}

/** Newest first. */
export async function listSessions(
  pool: Pool,
  request: {
    readonly role: Role
    readonly accountId: number
    /** Of the session that asks. */
    readonly tokenHash: string
    readonly before: { readonly startedAtMs: number; readonly id: string }
    readonly limit: number
  },
  groupTimeMs: number,
): Promise<SessionPage> {
  const text = `
    SELECT id, token_hash = $3 AS current, started_at_ms, last_activity_ms, address, program
    FROM state.sessions
    WHERE role = $1 AND account_id = $2 AND expires_at_ms >= $4 AND (started_at_ms, id) < ($5, $6)
    ORDER BY started_at_ms DESC, id DESC LIMIT $7`
  const { role, accountId, tokenHash, before, limit } = request
  const found = await selectRows<ListedSession>(pool, 'sessions', text, [
    role,
    accountId,
    tokenHash,
    groupTimeMs,
    before.startedAtMs,
    before.id,
    limit + 1,
  ])
  const { page, last } = cutPage(found, limit)
  return { sessions: page, nextCursor: last ? `${last.started_at_ms}-${last.id}` : '' }
}

export type CartFound = CartOutcome & { readonly session: RecordedActivity }

/** Undefined when no buyer has this session. Only touchSession decides whether it has expired. */
export async function findCart(
  { pool, rows }: ReadSource,
  tokenHash: string,
): Promise<CartFound | undefined> {
  const session = rows.find(sessions, { token_hash: tokenHash })?.row
  const cart = rows.find(carts, { token_hash: tokenHash })
  if (session && cart !== undefined) {
    if (session.role !== 'buyer') return undefined
    const saved = rows.find(savedCarts, { buyer_id: session.account_id })
    if (saved !== undefined) return { ...cartOutcome(cart.row, saved.row), session }
  }
  const text = `
    SELECT carts.lines, carts.locked_by, saved_carts.lines AS saved,
      sessions.last_activity_ms, sessions.idle_timeout_seconds
    FROM state.sessions
    LEFT JOIN state.carts ON carts.token_hash = sessions.token_hash
    LEFT JOIN state.saved_carts ON saved_carts.buyer_id = sessions.account_id
    WHERE sessions.token_hash = $1 AND sessions.role = 'buyer'`
  type Found = RecordedActivity & {
    lines: CartRow['lines'] | null
    locked_by: string | null
    saved: SavedCartRow['lines'] | null
  }
  const [found] = await selectRows<Found>(pool, 'cart', text, [tokenHash])
  if (!found) return undefined
  const { lines, locked_by, saved } = found
  const cartRow = { lines: lines ?? [], locked_by }
  return { ...cartOutcome(cartRow, { lines: saved ?? [] }), session: found }
}

function cartOutcome(
  cart: Pick<CartRow, 'lines' | 'locked_by'> | undefined,
  saved: Pick<SavedCartRow, 'lines'> | undefined,
): CartOutcome {
  const lines = cart?.lines ?? []
  return { lines, saved: sameLines(lines, saved?.lines ?? []), lockedBy: cart?.locked_by ?? null }
}
