/**
 * What a partner owes us, and the limit of that. The debt is spread over all groups, and summing it
 * is too slow for a command. So each group counts the *credit* that it has ever granted, which only
 * grows, and a hold says how far that count may go. integrations/consortium/debt.ts works that out.
 */
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'

const creditOf = (partner: string): string => `credit of ${partner}`

type Wanted = { readonly partner: string; readonly creditMax?: number | undefined }

/** False: holding goods of this worth would pass the limit. Otherwise they are counted. */
export async function grantCredit(
  { partner, creditMax }: Wanted,
  worth: number,
  tables: TableSession,
): Promise<boolean> {
  // Before 0.6.0, no partner has a limit for its debt.
  if (creditMax === undefined || !(await isGroupAt('0.6.0', tables))) return true
  if ((await lastNumber(creditOf(partner), tables)) + worth > creditMax) return false
  await nextNumber(creditOf(partner), tables, worth)
  return true
}

/** A trade has its `amount` only once it is sold. */
const heldSql = `
  (SELECT sum((line ->> 'quantity')::bigint * (line ->> 'price')::bigint)
   FROM jsonb_array_elements(lines) AS line) +
  (SELECT coalesce(sum((parcel ->> 'postage')::bigint), 0)
   FROM jsonb_array_elements(parcels) AS parcel)`

/** One statement, so that the debt and the count are of the same moment. */
const debtSql = `
  SELECT (
    SELECT coalesce(sum(
      CASE WHEN side = 'buying' THEN -amount WHEN state = 'sold' THEN amount ELSE ${heldSql} END
    ), 0)
    FROM state.trades WHERE partner = $1 AND state IN ('held', 'sold')
      AND CASE side WHEN 'selling' THEN partner || '/' ELSE '' END || purchase_id
        NOT IN (SELECT purchase_id FROM state.seller_orders WHERE mode = 'set_aside')
  )::float8 + (
    SELECT coalesce(sum(amount), 0) FROM state.partner_payments WHERE partner = $1
  )::float8 AS debt,
  coalesce((SELECT value FROM state.counters WHERE name = $2), 0) AS credit`

/**
 * `debt`: what all statements leave for the partner to pay, and the worth of what it holds. It is
 * negative if we owe more.
 */
export type Debt = { readonly debt: number; readonly credit: number }

export async function readDebt(partner: string, { pool }: ReadSource): Promise<Debt> {
  const [found] = await selectRows<Debt>(pool, 'debt', debtSql, [partner, creditOf(partner)])
  return found as Debt
}
