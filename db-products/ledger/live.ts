/**
 * Whether this group's balances are real money. They become so with the first live sale or with
 * `goLive`, and stay so. Until then they are test money, which only a demo pays out.
 */
import type { RecordedMode } from '../../common/ledger/modes.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import type { Rows } from '../declare.ts'

/** The time of the first live sale, or of going live if that was earlier. */
export const liveSince = 'live since'
/** 1 while a live group may have test orders that are not set aside. */
export const testOrdersDue = 'test orders due'

/** 0: the group is not live. */
export async function liveSinceMs(rows: Rows): Promise<number> {
  return (await rows.get(counters, { name: liveSince }))?.value ?? 0
}

export const isLive = async (rows: Rows): Promise<boolean> => (await liveSinceMs(rows)) > 0

export async function noteLive(atMs: number, tables: TableSession): Promise<void> {
  const sinceMs = await liveSinceMs(tables)
  if (sinceMs === 0) tables.put(counters, { name: testOrdersDue, value: 1 })
  if (sinceMs === 0 || atMs < sinceMs) {
    tables.put(counters, { name: liveSince, value: Math.max(1, atMs) })
  }
}

type Placed = { readonly mode: RecordedMode | null; readonly placed_at_ms: number }

/** Call it when an order gets its mode. */
export async function noteMode(
  { mode, placed_at_ms }: Placed,
  tables: TableSession,
): Promise<void> {
  if (mode === 'live') await noteLive(placed_at_ms, tables)
  else if (mode === 'test' && (await isLive(tables))) {
    tables.put(counters, { name: testOrdersDue, value: 1 })
  }
}

/** The entries that have a mode. The others belong to an order or a payout, or are only shown. */
export const HAS_MODE = "kind IN ('adjustment', 'payout', 'payment')"

const sellersWith = (mode: string): string => `
  SELECT seller_id FROM state.seller_orders WHERE ${mode} AND seller_id IS NOT NULL
  UNION SELECT seller_id FROM state.ledger WHERE ${mode} AND ${HAS_MODE}`

/** The sellers who wait for a decision of the operator. */
export const unclearSellersSql = sellersWith("mode = 'unclear'")

/** Those of the sellers $1 whose balance may have test money. */
export const doubtfulSellersSql = `
  SELECT seller_id FROM (${sellersWith("(mode IS NULL OR mode IN ('test', 'unclear'))")}) AS doubtful
  WHERE seller_id = ANY ($1::bigint[])`
