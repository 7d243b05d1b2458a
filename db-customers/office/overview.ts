/** The office's first page. The sales are added up as they happen, so it reads no purchase. */
import { z } from 'zod'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { query } from '../declare.ts'
import type { Overview__Output, SalesOfPeriod__Output } from '../gen/index.ts'
import { type HourRow, salesByHour } from './tables.ts'

const HOUR_MS = 3_600_000
const PERIODS_MAX = 366
const COUNTED_MAX = 1_000
/** Nobody can answer such a mail, so only time takes it off the first page. */
const GIVEN_UP_SHOWN_MS = 72 * HOUR_MS

const countOf = (rows: string): string =>
  `(SELECT count(*) FROM (SELECT FROM ${rows} LIMIT ${COUNTED_MAX}) AS counted)`

const isUnapproved =
  "role = 'seller' AND standing IS NOT NULL AND standing ->> 'state' = 'unapproved'"

const waitingSql = `
  SELECT ${countOf("state.purchases WHERE state = 'review'")} AS reviews,
    ${countOf("state.purchases WHERE checkout IS NOT NULL AND state = 'unpaid'")} AS unpaid,
    ${countOf('state.item_reports')} AS reports,
    ${countOf(`state.accounts WHERE ${isUnapproved}`)} AS "unapprovedSellers",
    ${countOf('state.outbox WHERE is_given_up AND kept_at_ms > $1')} AS "mailsGivenUp"`

const sumOf = (column: string): string =>
  `least(sum(${column}), ${Number.MAX_SAFE_INTEGER})::bigint AS ${column}`

/** `period` counts from 1. */
const salesSql = `
  SELECT width_bucket(start_ms, $1::bigint[]) AS period,
    ${sumOf('purchases')}, ${sumOf('amount')}, ${sumOf('refunded')}
  FROM state.sales_by_hour WHERE start_ms >= ($1::bigint[])[1] GROUP BY period`

export const overviewQueries = {
  getOverview: query({
    callers: [],
    shape: z.object({ startsMs: z.array(integer(0, Number.MAX_SAFE_INTEGER)).max(PERIODS_MAX) }),
    async answer({ startsMs }, { pool }, { groupTimeMs }) {
      type Waiting = Omit<Overview__Output, 'sales'>
      const sinceMs = groupTimeMs() - GIVEN_UP_SHOWN_MS
      const [waiting] = await selectRows<Waiting>(pool, 'waiting', waitingSql, [sinceMs])
      type Sums = SalesOfPeriod__Output & { period: number }
      const found = await selectRows<Sums>(pool, 'sales', salesSql, [startsMs])
      const sales = startsMs.map(() => ({ purchases: 0, amount: 0, refunded: 0 }))
      for (const { period, ...sums } of found) sales[period - 1] = sums
      return { ...waiting, sales }
    },
  }),
}

/** The migration to version 13 (upgrade.ts) must arrive at the same sums. */
export async function addToSales(
  atMs: number,
  { purchases = 0, amount = 0, refunded = 0 }: Partial<Omit<HourRow, 'start_ms'>>,
  tables: TableSession,
): Promise<void> {
  const start_ms = atMs - (atMs % HOUR_MS)
  const before = await tables.get(salesByHour, { start_ms })
  // A larger number could not be stored, and would stop every replica.
  const sum = (a = 0, b = 0): number => Math.min(a + b, Number.MAX_SAFE_INTEGER)
  tables.put(salesByHour, {
    start_ms,
    purchases: sum(before?.purchases, purchases),
    amount: sum(before?.amount, amount),
    refunded: sum(before?.refunded, refunded),
  })
}
