/** When the activity of a session is recorded, and when it has been idle for too long. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type SessionRow, sessions } from './tables.ts'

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

export type RecordedActivity = Pick<SessionRow, 'last_activity_ms' | 'idle_timeout_seconds'>

export function needsTouch(session: RecordedActivity, groupTimeMs: number): boolean {
  return groupTimeMs - session.last_activity_ms > touchAfterMs(session.idle_timeout_seconds)
}

export function isExpired(
  session: Pick<SessionRow, 'expires_at_ms'>,
  groupTimeMs: number,
): boolean {
  return groupTimeMs > session.expires_at_ms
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
