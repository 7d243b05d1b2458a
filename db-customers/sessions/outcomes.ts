/** What commands return of a session. Results are stored, so they list their columns. */
import { columnsOf } from '../../replication/state-machine/results.ts'
import type { AccountView } from '../accounts/outcomes.ts'
import type { SessionRow } from './tables.ts'

const sessionColumns = [
  'token_hash',
  'role',
  'account_id',
  'idle_timeout_seconds',
  'last_activity_ms',
  'expires_at_ms',
] as const

export type SessionView = Pick<SessionRow, (typeof sessionColumns)[number]>

export const sessionView = (session: SessionRow): SessionView => columnsOf(session, sessionColumns)

export type SessionOutcome = { readonly session: SessionView; readonly account: AccountView }

/**
 * A touch that finds an expired session removes it. A refusal must not change anything, so this is
 * a success, and the reply turns it into SESSION_EXPIRED.
 */
export type TouchOutcome = SessionOutcome | { readonly expired: true }

/** How many sessions were ended. */
export type SessionsEnded = { readonly ended: number }
