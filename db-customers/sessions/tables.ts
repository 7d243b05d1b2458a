/** The table of sessions. It has the SHA-256 of each token, never the token itself. */
import { defineTable, type RowOf, text } from '../../platform/postgres/tables/tables.ts'
import type { Role } from '../accounts/tables.ts'

/** PostgreSQL computes the column `id`, which only SQL uses. */
export const sessions = defineTable({
  name: 'state.sessions',
  key: ['token_hash'],
  columns: {
    token_hash: 'text',
    role: text<Role>(),
    account_id: 'bigint',
    idle_timeout_seconds: 'integer',
    /** Recorded activity. The latest use may be up to `touchAfterMs` later (idle.ts). */
    last_activity_ms: 'bigint',
    /** Computed from the two columns above; the sweep's index needs it. */
    expires_at_ms: 'bigint',
    /** Version 1 did not record this and the next two: 0 and empty. */
    started_at_ms: 'bigint',
    address: 'text',
    program: 'text',
  },
})

export type SessionRow = RowOf<typeof sessions>
