/** What the customers group does when its rows have come from a backup. */
import type { TableSession } from '../platform/postgres/tables/tables.ts'
import { dropAllMails } from '../replication/mail/rows.ts'
import type { Restored } from '../replication/state-machine/application.ts'
import { nextNumber } from '../replication/state-machine/counters.ts'
import { emails, outbox } from './mail/tables.ts'
import { operatorSessions } from './office/tables.ts'
import { purchases } from './purchases/tables.ts'

/** All its counters. The other ids are random, or derived from idempotency keys. */
const numbers = ['seller', 'buyer', 'purchase', 'refund', 'mail', 'outbox', 'report', 'action']

/** Somebody may have decided a review since the backup, so its time limit must not do so at once. */
const REVIEWS_WAIT_MS = 86_400_000

const reviewsSql = `
  UPDATE state.purchases SET claim_expires_at_ms = greatest(claim_expires_at_ms, $1)
  WHERE state = 'review'`

/** Links that were used since the backup must not work again, nor sessions that have ended. */
export const forgottenSql = [
  'UPDATE state.emails SET revision = revision + 1000000',
  'DELETE FROM state.outbox',
  'DELETE FROM state.operator_sessions',
]

export async function restored(tables: TableSession, { gap, atMs }: Restored): Promise<void> {
  await tables.execute(reviewsSql, [atMs + REVIEWS_WAIT_MS], [purchases])
  for (const sql of forgottenSql) await tables.execute(sql, [], [emails, outbox, operatorSessions])
  await dropAllMails(tables)
  for (const name of numbers) await nextNumber(name, tables, gap)
}
