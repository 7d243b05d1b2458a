/**
 * Repairs the rows of the customers group after its date was set back
 * (replication/state-machine/date.ts). Say the clocks were a year ahead, and are right again. The rows
 * of that time are now dated in the future: they would sort after all new ones, and their sessions and
 * locks would last for a year. A restore calls this too, because its backup may have such rows.
 */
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

/** Moves the sums of future hours into the present hour, which begins at $1. No sale gets lost. */
const futureSalesSql = `
  WITH future AS (DELETE FROM state.sales_by_hour WHERE start_ms > $1 RETURNING *)
  INSERT INTO state.sales_by_hour AS hour (start_ms, purchases, amount, refunded)
  SELECT $1, sum(purchases), sum(amount), sum(refunded) FROM future HAVING count(*) > 0
  ON CONFLICT (start_ms) DO UPDATE SET purchases = hour.purchases + excluded.purchases,
    amount = hour.amount + excluded.amount, refunded = hour.refunded + excluded.refunded`

/**
 * Fraud screening counts what happened in the last hour, and its rows expire soon after. One that
 * expires much later is from the future, and would count as recent until then.
 */
const futureActivitySql = 'DELETE FROM state.activity WHERE expires_at_ms > $1'

/**
 * `redating` gives future dates the present one, and moves each of the `deadlines` back as far as the
 * date from which it is counted. `limiting` is for a deadline whose beginning is not stored: it
 * shortens it to the given time from now. A new column with a date belongs in this list.
 */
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

/** `dateMs` is the new date. `byMs` is how far it has gone back, or 0 after a restore. */
export async function dateSetBack(tables: TableSession, { dateMs, byMs }: SetBack): Promise<void> {
  await keepFoundingTime(tables, dateMs)
  // Deadlines move with the date, so a session that had an hour left still has one.
  if (byMs > 0) await postpone(tables, -byMs)
  for (const redate of redatings) await redate(tables, dateMs)
}
