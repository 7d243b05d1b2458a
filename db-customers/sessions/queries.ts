/** Queries on sessions. Only the command touchSession decides whether one has expired. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import {
  cutPage,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { accountView } from '../accounts/outcomes.ts'
import { type AccountRow, accounts } from '../accounts/tables.ts'
import { type Context, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { ListedSession__Output, SessionList__Output } from '../gen/index.ts'
import { sessionReply } from './messages.ts'
import type { SessionOutcome } from './outcomes.ts'
import { type SessionRow, sessions } from './tables.ts'

/** The start of the last session on the page before, and its id. */
const sessionCursor = z
  .string()
  .regex(/^(|\d{1,15}-[0-9a-f]{16})$/, { error: 'must be empty or a cursor from an earlier page' })
  .transform((value) => {
    const [startedAtMs = '', id = ''] = value.split('-')
    return { startedAtMs: value === '' ? Number.MAX_SAFE_INTEGER : Number(startedAtMs), id }
  })

/** `tokenHash`: of the session that asks. */
const sessionPage = z.object({
  role: field.role,
  accountId: field.accountId,
  tokenHash: field.tokenHash,
  cursor: sessionCursor,
  limit: pageLimit,
})

export const sessionQueries = {
  checkSession: query({
    callers: ['sellers', 'buyers'],
    refusals: ['UNAUTHENTICATED'],
    shape: field.ownSession,
    async answer(request, source, context) {
      const found = await findWithAccount(request, source)
      if (found === undefined) throw new AppError('UNAUTHENTICATED')
      return sessionReply(found, false, context)
    },
  }),

  listSessions: query({
    callers: ['sellers', 'buyers'],
    shape: sessionPage,
    answer: listSessions,
  }),
}

/** From memory if both rows are there. Undefined also for a session of the other role. */
async function findWithAccount(
  { role, tokenHash }: z.output<typeof field.ownSession>,
  { pool, rows }: ReadSource,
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

/** Newest first. */
async function listSessions(
  { role, accountId, tokenHash, cursor, limit }: z.output<typeof sessionPage>,
  { pool }: ReadSource,
  { groupTimeMs }: Context,
): Promise<SessionList__Output> {
  const text = `
    SELECT id, token_hash = $3 AS current, started_at_ms AS "startedAtMs",
      last_activity_ms AS "lastActivityMs", address, program
    FROM state.sessions
    WHERE role = $1 AND account_id = $2 AND expires_at_ms >= $4 AND (started_at_ms, id) < ($5, $6)
    ORDER BY started_at_ms DESC, id DESC LIMIT $7`
  const values = [
    role,
    accountId,
    tokenHash,
    groupTimeMs(),
    cursor.startedAtMs,
    cursor.id,
    limit + 1,
  ]
  const found = await selectRows<ListedSession__Output>(pool, 'sessions', text, values)
  const { page, last } = cutPage(found, limit)
  return { sessions: [...page], nextCursor: last ? `${last.startedAtMs}-${last.id}` : '' }
}
