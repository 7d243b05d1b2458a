/**
 * Sessions last from login to logout, or until they have been idle for their timeout, on group
 * time. A buyer's session has a cart, which ends with it.
 */
import { z } from 'zod'
import { AppError, type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { accountView } from '../accounts/outcomes.ts'
import { accountAt, accounts, isErased, lastLogins } from '../accounts/tables.ts'
import { copySavedCart } from '../carts/copies.ts'
import { getSavedLines, putCart } from '../carts/rows.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { isExpired, recordActivity, sessionExpiresAtMs } from './idle.ts'
import { endsSessions } from './lease.ts'
import { sessionReply } from './messages.ts'
import {
  type SessionOutcome,
  type SessionsEnded,
  sessionView,
  type TouchOutcome,
} from './outcomes.ts'
import {
  findSession,
  liveSession,
  prefetchAccount,
  prefetchHolder,
  prefetchSession,
  removeOtherSessions,
  removeSession,
  sessionsOfAccount,
} from './rows.ts'
import { type SessionRow, sessions } from './tables.ts'

/** Commands of older versions lack the optional fields. */
const newSession = z.object({
  role: field.role,
  accountId: field.accountId,
  tokenHash: field.tokenHash,
  idleTimeoutSeconds: integer(1, 366 * 86_400),
  /** What the password was checked against. Servers of version 1 do not say. */
  checkedHash: field.ascii(0, 512).optional(),
  address: field.clientAddress.optional(),
  program: field.program.optional(),
  /** How many sessions the account may have. 0: any number. */
  sessionsMax: integer(0, 1_000_000).optional(),
})

/** `hasBase`: the cart remembers what it has copied. Versions before 11 do not. */
type NewSession = z.output<typeof newSession> & { readonly hasBase?: true }

export const sessionCalls = {
  createSession: command('createSession', {
    callers: ['sellers', 'buyers'],
    refusals: ['ACCOUNT_NOT_FOUND', 'BAD_CREDENTIALS'],
    shape: newSession.transform((body): NewSession => ({ ...body, hasBase: true })),
    prefetch(body, keys) {
      prefetchSession(body, keys)
      prefetchAccount(body.role, body.accountId, keys)
    },
    apply: createSession,
    reply: sessionReply,
  }),

  touchSession: command('touchSession', {
    callers: ['sellers', 'buyers'],
    refusals: ['UNAUTHENTICATED', 'SESSION_EXPIRED'],
    shape: field.ownSession,
    prefetch: prefetchSession,
    prefetchFound: prefetchHolder,
    apply: touchSession,
    reply(touched, replayed, context) {
      if (!('expired' in touched)) return sessionReply(touched, replayed, context)
      throw new AppError('SESSION_EXPIRED', { details: replayed ? { replayed } : {} })
    },
  }),

  /** An open purchase of the session's cart goes on without the session. */
  endSession: command('endSession', {
    ...endsSessions,
    callers: ['sellers', 'buyers'],
    refusals: ['UNAUTHENTICATED'],
    shape: field.ownSession,
    prefetch: prefetchSession,
    async apply(body, tables) {
      const session = await findSession(body, tables)
      if (!session) return refuse('UNAUTHENTICATED')
      removeSession(session, tables)
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  /** Ends any session of the account. */
  endSessionById: command('endSessionById', {
    ...endsSessions,
    callers: ['sellers', 'buyers'],
    refusals: ['UNAUTHENTICATED', 'SESSION_EXPIRED', 'SESSION_NOT_FOUND'],
    shape: field.ownSession.extend({
      sessionId: z.string().regex(/^[0-9a-f]{16}$/, { error: 'must be a session id' }),
    }),
    prefetch: prefetchSession,
    async apply(body, tables, groupTimeMs) {
      const found = await liveSession(body, tables, groupTimeMs)
      if (!found.ok) return found
      const all = await sessionsOfAccount(found.value, tables)
      const named = all.find(({ id }) => id === body.sessionId)
      if (named === undefined) return refuse('SESSION_NOT_FOUND')
      recordActivity(found.value, tables, groupTimeMs)
      removeSession(named, tables)
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  endOtherSessions: command('endOtherSessions', {
    ...endsSessions,
    callers: ['sellers', 'buyers'],
    refusals: ['UNAUTHENTICATED', 'SESSION_EXPIRED'],
    shape: field.ownSession,
    prefetch: prefetchSession,
    async apply(body, tables, groupTimeMs): Promise<Outcome<SessionsEnded>> {
      const found = await liveSession(body, tables, groupTimeMs)
      if (!found.ok) return found
      const ended = await removeOtherSessions(found.value, tables, groupTimeMs)
      recordActivity(found.value, tables, groupTimeMs)
      return succeed({ ended })
    },
    reply: ({ ended }, replayed) => ({ ended, replayed }),
  }),
}

/**
 * If the account has too many sessions, those that have been idle longest end. A buyer's cart
 * begins as a copy of the saved cart. BAD_CREDENTIALS when the password has changed since it was
 * checked: a new password ends all sessions of the old one, also those that are about to begin.
 */
async function createSession(
  body: NewSession,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<SessionOutcome>> {
  const { role, accountId, tokenHash, idleTimeoutSeconds, checkedHash = '', address } = body
  const account = await tables.get(accounts, { role, id: accountId })
  if (!account || isErased(account)) {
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
    const lines = await (body.hasBase ? copySavedCart : getSavedLines)(accountId, tables)
    const base = body.hasBase ? lines : null
    putCart({ token_hash: tokenHash, lines, locked_by: null, base, delivery: null }, tables)
    if (await isGroupAt('0.6.0', tables)) {
      tables.put(lastLogins, { buyer_id: accountId, at_ms: groupTimeMs })
    }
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

/** Records the activity, or removes the session if it has expired. */
async function touchSession(
  body: z.output<typeof field.ownSession>,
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
  const account = await accountAt(session.role, session.account_id, tables)
  return succeed({ session: sessionView(touched), account: accountView(account) })
}
