/** What the customers group does when its date is set back (replication/state-machine/date.ts). */
import type { TableSession } from '../platform/postgres/tables/tables.ts'
import { mails } from '../replication/mail/rows.ts'
import type { SetBack } from '../replication/state-machine/application.ts'
import { limiting, type Redating, redating } from '../replication/state-machine/redate.ts'
import { accounts, attempts, lastLogins } from './accounts/tables.ts'
import { claims } from './claims.ts'
import { outbox } from './mail/tables.ts'
import { actions, operators, operatorTotp, salesByHour } from './office/tables.ts'
import { keepFoundingTime } from './purchases/lineage.ts'
import { purchases } from './purchases/tables.ts'
import { refunds } from './refunds/tables.ts'
import { itemReports } from './reports/tables.ts'
import { activity } from './screening/tables.ts'
import { sessions } from './sessions/tables.ts'
import { shops } from './shops/tables.ts'
import { postpone } from './sweep.ts'

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS

/** Adds the sales of later hours to the hour that begins at $1. */
const futureSalesSql = `
  WITH future AS (DELETE FROM state.sales_by_hour WHERE start_ms > $1 RETURNING *)
  INSERT INTO state.sales_by_hour AS hour (start_ms, purchases, amount, refunded)
  SELECT $1, sum(purchases), sum(amount), sum(refunded) FROM future HAVING count(*) > 0
  ON CONFLICT (start_ms) DO UPDATE SET purchases = hour.purchases + excluded.purchases,
    amount = hour.amount + excluded.amount, refunded = hour.refunded + excluded.refunded`

/** Screening keeps a row for little more than an hour, and would count these as recent for longer. */
const futureActivitySql = 'DELETE FROM state.activity WHERE expires_at_ms > $1'

const redatings: readonly Redating[] = [
  redating(accounts, { columns: ['created_at_ms'], inJson: { hidden: ['untilMs'] } }),
  redating(lastLogins, { columns: ['at_ms'] }),
  redating(shops, { inJson: { former_names: ['untilMs'] } }),
  redating(sessions, {
    columns: ['started_at_ms', 'last_activity_ms'],
    deadlines: { expires_at_ms: 'last_activity_ms' },
  }),
  redating(purchases, {
    columns: ['stepped_at_ms'],
    inJson: { transitions: ['atMs'] },
    deadlines: { claim_expires_at_ms: 'stepped_at_ms' },
  }),
  redating(refunds, { columns: ['opened_at_ms'] }),
  // An email that waits for its next try gets it now.
  redating(mails, { columns: ['caused_at_ms', 'due_at_ms'] }),
  redating(outbox, { columns: ['kept_at_ms'] }),
  redating(itemReports, { columns: ['reported_at_ms'] }),
  redating(operators, { columns: ['created_at_ms'] }),
  redating(actions, { columns: ['at_ms'] }),
  limiting(attempts, 'window_ends_at_ms', DAY_MS),
  limiting(operatorTotp, 'blocked_until_ms', DAY_MS),
  limiting(claims, 'claimed_until_ms', 60_000),
  (tables, dateMs) => tables.execute(futureSalesSql, [dateMs - (dateMs % HOUR_MS)], [salesByHour]),
  (tables, dateMs) => tables.execute(futureActivitySql, [dateMs + 2 * HOUR_MS], [activity]),
]

export async function dateSetBack(tables: TableSession, { dateMs, byMs }: SetBack): Promise<void> {
  await keepFoundingTime(tables, dateMs)
  if (byMs > 0) await postpone(tables, -byMs)
  for (const redate of redatings) await redate(tables, dateMs)
}
