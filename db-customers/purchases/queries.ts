/** Queries on purchases, for buyers and for the operator. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { emptyQueue, lengthsOf, placeOf } from '../../common/fair-queue.ts'
import {
  cutPage,
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { OpenPurchases__Output, PurchaseList__Output } from '../gen/index.ts'
import { findQueue } from '../queue/rows.ts'
import type { RefundRow } from '../refunds/tables.ts'
import {
  countFitting,
  MESSAGE_LINES_MAX,
  purchaseList,
  purchaseReply,
  type ShownPurchase,
} from './messages.ts'
import { type PurchaseRow, purchases } from './tables.ts'

const buyerPage = z.object({
  buyerId: field.accountId,
  cursor: field.beforeSerial,
  limit: pageLimit,
})

const operatorPage = z.object({
  which: z.enum(['ALL', 'SCREENED', 'UNDER_REVIEW', 'NEWEST', 'WAITING_FOR_PAYMENT']),
  cursor: field.ascii(0, 64),
  limit: pageLimit,
})
type OperatorPage = z.output<typeof operatorPage>

export const purchaseQueries = {
  /** buyerId 0 means any buyer. */
  getPurchase: query({
    callers: ['sellers', 'buyers'],
    refusals: ['PURCHASE_NOT_FOUND'],
    shape: z.object({ purchaseId: field.purchaseId, buyerId: integer(0, Number.MAX_SAFE_INTEGER) }),
    async answer({ purchaseId, buyerId }, source) {
      const [row] = await findRows(source, purchases, [{ id: purchaseId }])
      const isVisible = row !== undefined && (buyerId === 0 || row.buyer_id === buyerId)
      const [purchase] = isVisible ? await shown(source, [row]) : []
      if (purchase !== undefined) return purchaseReply(purchase)
      const isEarly = buyerId === 0 && (await mayBeRestored(purchaseId, source))
      throw new AppError('PURCHASE_NOT_FOUND', isEarly ? { details: { awaitsRestore: true } } : {})
    },
  }),

  listPurchases: query({
    callers: ['sellers', 'buyers'],
    shape: buyerPage,
    answer: listPurchases,
  }),

  listEndedPurchases: query({
    callers: ['buyers'],
    shape: z.object({ ids: z.array(field.purchaseId).max(10_000) }),
    async answer({ ids }, { pool }) {
      const text = `
        SELECT id FROM state.purchases
        WHERE id = ANY($1::text[]) AND state IN ('completed', 'failed')`
      const ended = await selectRows<{ id: string }>(pool, 'ended', text, [ids])
      return { ids: ended.map(({ id }) => id) }
    },
  }),

  listOpenedPurchases: query({
    callers: ['buyers'],
    shape: z.object({ ids: z.array(field.purchaseId).max(10_000) }),
    async answer({ ids }, { pool }) {
      const text = 'SELECT id FROM state.purchases WHERE id = ANY($1::text[])'
      const opened = await selectRows<{ id: string }>(pool, 'opened', text, [ids])
      return { ids: opened.map(({ id }) => id) }
    },
  }),

  browsePurchases: query({
    callers: [],
    shape: operatorPage,
    answer: browsePurchases,
  }),

  countOpenPurchases: query({
    callers: ['monitoring', 'sellers', 'buyers'],
    shape: z.object({}),
    answer: (_, source) => countOpenPurchases(source),
  }),
}

/** For each purchase. Its lines count the units of all of them. */
const REFUNDS_SHOWN_MAX = 20

/** Adds the place in the queue and the refunds. Few purchases have either. */
async function shown(source: ReadSource, rows: readonly PurchaseRow[]): Promise<ShownPurchase[]> {
  const queue = rows.some(({ ticket }) => ticket) ? await findQueue(source) : emptyQueue
  const ids = rows.filter(({ lines }) => lines[0]?.refunded !== undefined).map(({ id }) => id)
  const text = `
    SELECT latest.* FROM unnest($1::text[]) AS wanted (id) CROSS JOIN LATERAL (
      SELECT *, sum((decision #>> '{rebate,adjustment}')::bigint) FILTER (WHERE state <> 'failed')
        OVER () ::float8 AS adjusted
      FROM state.refunds WHERE purchase_id = wanted.id
      ORDER BY serial DESC LIMIT ${REFUNDS_SHOWN_MAX}
    ) AS latest ORDER BY serial`
  type Found = RefundRow & { readonly adjusted: number | null }
  const all = ids.length > 0 ? await selectRows<Found>(source.pool, 'refunds', text, [ids]) : []
  return rows.map((row) => ({
    ...row,
    place: row.ticket ? placeOf(queue, row.ticket) : 0,
    refunds: all.filter(({ purchase_id }) => purchase_id === row.id),
    adjusted: all.find(({ purchase_id }) => purchase_id === row.id)?.adjusted ?? 0,
  }))
}

/** A usual page has fewer. Without a limit, a page could keep this replica busy for 0.1 s. */
const PAGE_LINES_MAX = 300

/** Newest first. A page of large purchases has fewer than `limit`. */
async function listPurchases(
  { buyerId, cursor: before, limit }: z.output<typeof buyerPage>,
  source: ReadSource,
): Promise<PurchaseList__Output> {
  // Rows that do not fit are not even read. The first of them shows that there is a next page.
  const text = `
    SELECT * FROM (
      SELECT *, sum(jsonb_array_length(lines)) OVER (ORDER BY serial DESC) AS lines_so_far
      FROM state.purchases WHERE buyer_id = $1 AND serial < $2
      ORDER BY serial DESC LIMIT $3
    ) AS newest
    WHERE lines_so_far - jsonb_array_length(lines) <= $4
    ORDER BY serial DESC`
  const values = [buyerId, before, limit + 1, PAGE_LINES_MAX]
  const found = await selectRows<PurchaseRow>(source.pool, 'purchases', text, values)
  const { page, last } = cutPage(found, Math.min(limit, countFitting(found, PAGE_LINES_MAX)))
  return purchaseList(await shown(source, page), last ? String(last.serial) : '')
}

const screenedSql = (condition: string): string => `
  SELECT * FROM state.purchases
  WHERE screening IS NOT NULL AND ${condition} AND serial < $1 ORDER BY serial DESC LIMIT $2`

/** Ended and open purchases have an index each. One for all would be written at every step. */
const newestSql = (states: string): string => `(
  SELECT * FROM state.purchases
  WHERE state ${states} ('completed', 'failed') AND serial < $1 ORDER BY serial DESC LIMIT $2)`

const browseSql: Readonly<Record<OperatorPage['which'], string>> = {
  ALL: 'SELECT * FROM state.purchases WHERE id > $1 ORDER BY id LIMIT $2',
  SCREENED: screenedSql('true'),
  UNDER_REVIEW: screenedSql("state = 'review'"),
  WAITING_FOR_PAYMENT: `
    SELECT * FROM state.purchases
    WHERE checkout IS NOT NULL AND state = 'unpaid' AND serial < $1 ORDER BY serial DESC LIMIT $2`,
  NEWEST: `${newestSql('IN')} UNION ALL ${newestSql('NOT IN')} ORDER BY serial DESC LIMIT $2`,
}

/**
 * The purchases of all buyers, newest first. ALL comes in the order of the ids instead. Ids are
 * random, so any number of its pages is a fair sample.
 */
async function browsePurchases(
  { which, cursor, limit }: OperatorPage,
  { pool }: ReadSource,
): Promise<PurchaseList__Output> {
  const values = [which === 'ALL' ? cursor : Number(cursor) || Number.MAX_SAFE_INTEGER, limit + 1]
  const found = await selectRows<PurchaseRow>(pool, `browse ${which}`, browseSql[which], values)
  const { page, last } = cutPage(found, Math.min(limit, countFitting(found, MESSAGE_LINES_MAX)))
  return purchaseList(page, String((which === 'ALL' ? last?.id : last?.serial) ?? ''))
}

/** How many purchases each server drives, and how many wait for what. */
async function countOpenPurchases(source: ReadSource): Promise<OpenPurchases__Output> {
  // The name of a server is what comes before the slash in its claims.
  const text = `
    SELECT split_part(claimed_by, '/', 1) AS server, count(*) AS purchases,
      count(*) FILTER (WHERE state = 'review') AS reviews,
      count(*) FILTER (WHERE state = 'unpaid') AS unpaid
    FROM state.purchases WHERE state NOT IN ('completed', 'failed') GROUP BY server`
  type Counted = { server: string; purchases: number; reviews: number; unpaid: number }
  const counted = await selectRows<Counted>(source.pool, 'open purchases', text, [])
  const refundsSql = `SELECT count(*) FROM state.refunds WHERE state IN ('pending', 'repaid')`
  const [open] = await selectRows<{ count: number }>(source.pool, 'refunds due', refundsSql, [])
  return {
    driven: counted.filter(({ server }) => server !== ''),
    ...lengthsOf(await findQueue(source)),
    reviews: counted.reduce((sum, { reviews }) => sum + reviews, 0),
    unpaid: counted.reduce((sum, { unpaid }) => sum + unpaid, 0),
    refunds: open?.count ?? 0,
  }
}

/** A restore fills this group last. It has never had a buyer, or the purchase has just arrived. */
async function mayBeRestored(id: string, source: ReadSource): Promise<boolean> {
  const [buyers] = await findRows(source, counters, [{ name: 'buyer' }])
  return buyers === undefined || (await findRows(source, purchases, [{ id }]))[0] !== undefined
}
