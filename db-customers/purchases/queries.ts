/** Queries on purchases, their queue and their refunds. */
import type { Pool } from 'pg'
import {
  emptyQueue,
  type FairQueue,
  type Lengths,
  lengthsOf,
  placeOf,
} from '../../common/fair-queue.ts'
import {
  cutPage,
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import type { PurchaseView } from '../apply/outcomes.ts'
import { type PurchaseRow, purchases, queues, type RefundRow, refunds } from '../tables.ts'
import { theQueue } from './queue.ts'

/** With its latest refunds, oldest first. */
export type ShownPurchase = PurchaseView & { readonly refunds?: readonly RefundRow[] }

/** For each purchase. Its lines count the units of all of them. */
const REFUNDS_SHOWN_MAX = 20

async function findQueue(source: ReadSource): Promise<FairQueue> {
  return (await findRows(source, queues, [theQueue]))[0]?.lanes ?? emptyQueue
}

/** Adds the place in the queue and the refunds. Few purchases have either. */
async function shown(source: ReadSource, rows: readonly PurchaseRow[]): Promise<ShownPurchase[]> {
  const queue = rows.some(({ ticket }) => ticket) ? await findQueue(source) : emptyQueue
  const ids = rows.filter(({ lines }) => lines[0]?.refunded !== undefined).map(({ id }) => id)
  const text = `
    SELECT latest.* FROM unnest($1::text[]) AS wanted (id) CROSS JOIN LATERAL (
      SELECT * FROM state.refunds WHERE purchase_id = wanted.id
      ORDER BY serial DESC LIMIT ${REFUNDS_SHOWN_MAX}
    ) AS latest ORDER BY serial`
  const all = ids.length > 0 ? await selectRows<RefundRow>(source.pool, 'refunds', text, [ids]) : []
  return rows.map((row) => ({
    ...row,
    place: row.ticket ? placeOf(queue, row.ticket) : 0,
    refunds: all.filter(({ purchase_id }) => purchase_id === row.id),
  }))
}

export async function findPurchase(
  source: ReadSource,
  id: string,
): Promise<ShownPurchase | undefined> {
  const [purchase] = await findRows(source, purchases, [{ id }])
  return purchase && (await shown(source, [purchase]))[0]
}

export async function listEnded(pool: Pool, ids: readonly string[]): Promise<string[]> {
  const text = `
    SELECT id FROM state.purchases WHERE id = ANY($1::text[]) AND state IN ('completed', 'failed')`
  return (await selectRows<{ id: string }>(pool, 'ended', text, [ids])).map(({ id }) => id)
}

export async function findRefund(source: ReadSource, id: string): Promise<RefundRow | undefined> {
  return (await findRows(source, refunds, [{ id }]))[0]
}

export type PurchasePage = {
  readonly purchases: readonly ShownPurchase[]
  /** Empty on the last page. */
  readonly nextCursor: string
}

/** A usual page has fewer. Without a limit, a page could keep this replica busy for 0.1 s. */
const PAGE_LINES_MAX = 300

/**
 * Newest first. `before` is the serial of the last purchase on the previous page. A page of large
 * purchases has fewer than `limit`.
 */
export async function listPurchases(
  source: ReadSource,
  request: { readonly buyerId: number; readonly before: number; readonly limit: number },
): Promise<PurchasePage> {
  // Rows that do not fit are not even read. The first of them shows that there is a next page.
  const text = `
    SELECT * FROM (
      SELECT *, sum(jsonb_array_length(lines)) OVER (ORDER BY serial DESC) AS lines_so_far
      FROM state.purchases WHERE buyer_id = $1 AND serial < $2
      ORDER BY serial DESC LIMIT $3
    ) AS newest
    WHERE lines_so_far - jsonb_array_length(lines) <= $4
    ORDER BY serial DESC`
  const { buyerId, before, limit } = request
  const values = [buyerId, before, limit + 1, PAGE_LINES_MAX]
  const found = await selectRows<PurchaseRow>(source.pool, 'purchases', text, values)
  const { page, last } = cutPage(found, Math.min(limit, countFitting(found, PAGE_LINES_MAX)))
  return { purchases: await shown(source, page), nextCursor: last ? String(last.serial) : '' }
}

export type Browse = {
  readonly which: 'ALL' | 'SCREENED' | 'UNDER_REVIEW'
  readonly cursor: string
  readonly limit: number
}

const screenedSql = (condition: string): string => `
  SELECT * FROM state.purchases
  WHERE screening IS NOT NULL AND ${condition} AND serial < $1 ORDER BY serial DESC LIMIT $2`

const browseSql: Readonly<Record<Browse['which'], string>> = {
  ALL: 'SELECT * FROM state.purchases WHERE id > $1 ORDER BY id LIMIT $2',
  SCREENED: screenedSql('true'),
  UNDER_REVIEW: screenedSql("state = 'review'"),
}

/**
 * The purchases of all buyers, newest first. ALL comes in the order of the ids instead, which needs
 * no further index. Ids are random, so any number of its pages is a fair sample.
 */
export async function browsePurchases(
  pool: Pool,
  { which, cursor, limit }: Browse,
): Promise<PurchasePage> {
  const values = [which === 'ALL' ? cursor : Number(cursor) || Number.MAX_SAFE_INTEGER, limit + 1]
  const found = await selectRows<PurchaseRow>(pool, `browse ${which}`, browseSql[which], values)
  const { page, last } = cutPage(found, Math.min(limit, countFitting(found, MESSAGE_LINES_MAX)))
  return { purchases: page, nextCursor: String((which === 'ALL' ? last?.id : last?.serial) ?? '') }
}

/** What waits for a buyer server. `queued`: how many purchases are in the queue. */
export type Unattended = {
  readonly purchases: readonly PurchaseRow[]
  readonly refunds: readonly RefundRow[]
  readonly queued: Lengths
}

/**
 * Open purchases whose claim has expired, the longest idle first. A server that has one gets
 * `idleMs` for its next step. And the open refunds, oldest first.
 */
export async function listUnattended(
  source: ReadSource,
  { idleMs, limit }: { readonly idleMs: number; readonly limit: number },
  groupTimeMs: number,
): Promise<Unattended> {
  const stalledSql = `
    SELECT * FROM state.purchases
    WHERE state NOT IN ('completed', 'failed') AND state <> 'queued'
      AND (stepped_at_ms < $1 OR claimed_by = '') AND claim_expires_at_ms <= $2
    ORDER BY stepped_at_ms, serial LIMIT $3`
  const refundsSql = `
    SELECT * FROM state.refunds WHERE state IN ('pending', 'repaid') ORDER BY serial LIMIT $1`
  const values = [groupTimeMs - idleMs, groupTimeMs, limit]
  const stalled = await selectRows<PurchaseRow>(source.pool, 'stalled', stalledSql, values)
  return {
    purchases: stalled.slice(0, countFitting(stalled, MESSAGE_LINES_MAX)),
    refunds: await selectRows<RefundRow>(source.pool, 'open refunds', refundsSql, [limit]),
    queued: lengthsOf(await findQueue(source)),
  }
}

/** How many purchases each server drives, and how many wait for what. */
export async function countOpenPurchases(source: ReadSource) {
  // The name of a server is what comes before the slash in its claims.
  const text = `
    SELECT split_part(claimed_by, '/', 1) AS server, count(*) AS purchases,
      count(*) FILTER (WHERE state = 'review') AS reviews
    FROM state.purchases WHERE state NOT IN ('completed', 'failed') GROUP BY server`
  type Counted = { server: string; purchases: number; reviews: number }
  const counted = await selectRows<Counted>(source.pool, 'open purchases', text, [])
  const refundsSql = `SELECT count(*) FROM state.refunds WHERE state IN ('pending', 'repaid')`
  const [open] = await selectRows<{ count: number }>(source.pool, 'refunds due', refundsSql, [])
  return {
    driven: counted.filter(({ server }) => server !== ''),
    ...lengthsOf(await findQueue(source)),
    reviews: counted.reduce((sum, { reviews }) => sum + reviews, 0),
    refunds: open?.count ?? 0,
  }
}

/** With the longest names, this many lines of purchases are 3 MB. A message may have 4 MiB. */
const MESSAGE_LINES_MAX = 3_000

/** How many of the purchases have at most `linesMax` lines together. */
function countFitting(found: readonly PurchaseRow[], linesMax: number): number {
  let lines = 0
  const end = found.findIndex((purchase) => {
    lines += purchase.lines.length
    return lines > linesMax
  })
  return end === -1 ? found.length : end
}
