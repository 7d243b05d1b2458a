/** The table of sessions. It has the SHA-256 of each token, never the token itself. */
import { defineTable } from '../../platform/postgres/tables/tables.ts'
import type { Role } from '../accounts/tables.ts'

export type SessionRow = {
  token_hash: string
  role: Role
  account_id: number
  idle_timeout_seconds: number
  /** Recorded activity. The latest use may be up to `touchAfterMs` later (idle.ts). */
  last_activity_ms: number
  /** Computed from the two columns above; the sweep's index needs it. */
  expires_at_ms: number
  /** Version 1 did not record this and the next two: 0 and empty. */
  started_at_ms: number
  address: string
  program: string
}

/** PostgreSQL computes the column `id`, which only SQL uses. */
export const sessions = defineTable<SessionRow>()({
  name: 'state.sessions',
  key: ['token_hash'],
  columns: {
    token_hash: 'text',
    role: 'text',
    account_id: 'bigint',
    idle_timeout_seconds: 'integer',
    last_activity_ms: 'bigint',
    expires_at_ms: 'bigint',
    started_at_ms: 'bigint',
    address: 'text',
    program: 'text',
  },
})
