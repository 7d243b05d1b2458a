/** What the customers group does when its rows have come from a backup. */
import type { TableSession } from '../platform/postgres/tables/tables.ts'
import { restoreMails } from '../replication/mail/rows.ts'
import { checkPicturesAgain } from '../replication/pictures/check.ts'
import type { Restored } from '../replication/state-machine/application.ts'
import { nextNumber } from '../replication/state-machine/counters.ts'
import { isGroupAt } from '../replication/state-machine/state-tables.ts'
import { noteRestoreTime } from './purchases/lineage.ts'
import { purchases } from './purchases/tables.ts'

/** All its counters. The other ids are random, or derived from idempotency keys. */
const numbers = ['seller', 'buyer', 'purchase', 'refund']
const numbersSince13 = ['outbox', 'report', 'action']

export const idCounters: readonly string[] = [...numbers, ...numbersSince13]

/** Somebody may have decided a review since the backup, so its time limit must not do so at once. */
const REVIEWS_WAIT_MS = 86_400_000

const reviewsSql = `
  UPDATE state.purchases SET claim_expires_at_ms = greatest(claim_expires_at_ms, $1)
  WHERE state = 'review'`

const sinceBackupSql = [
  // The mails of these may have been sent.
  `INSERT INTO state.mailed_before
   SELECT id FROM state.purchases WHERE state NOT IN ('completed', 'failed')
   UNION SELECT id FROM state.refunds WHERE state IN ('pending', 'repaid') ON CONFLICT DO NOTHING`,
  // The links in them may have been used, and operators may have been locked out.
  'DELETE FROM state.outbox',
  'DELETE FROM state.operator_sessions',
  // After a salvage, a products group may be older than these decisions. So it is told again.
  `UPDATE state.accounts SET standing = standing || '{"isUntold": true}'
   WHERE role = 'seller' AND standing IS NOT NULL AND standing ->> 'revision' <> '0'`,
  "UPDATE state.accounts SET deletion = 'erasing' WHERE deletion = 'done'",
]

const endLinksSql = 'UPDATE state.emails SET revision = revision + $1'

export async function restored(tables: TableSession, restore: Restored): Promise<void> {
  const { gap, atMs } = restore
  await tables.execute(reviewsSql, [atMs + REVIEWS_WAIT_MS], [purchases])
  for (const name of numbers) await nextNumber(name, tables, gap)
  await noteRestoreTime(restore, tables)
  if (!(await isGroupAt('0.3.0', tables))) return
  for (const sql of sinceBackupSql) await tables.execute(sql)
  await tables.execute(endLinksSql, [gap])
  await restoreMails(gap, tables)
  await checkPicturesAgain(tables)
  for (const name of numbersSince13) await nextNumber(name, tables, gap)
}
