/** Buyers and guests report items to the operator. The seller is not told. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { isEmail } from '../../common/office/mail.ts'
import { REASON_LENGTH_MAX } from '../../common/office/standing.ts'
import { recipientLimits } from '../../common/orders/address.ts'
import { cutPage, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, pageLimit, problem } from '../../replication/replica/requests.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { changeSome } from '../../replication/state-machine/steps.ts'
import { refuseRestricted } from '../accounts/restriction.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { ItemReports__Output } from '../gen/index.ts'
import { recordActivity } from '../sessions/idle.ts'
import { liveSession, prefetchSession } from '../sessions/rows.ts'
import { type ItemReportRow, itemReports } from './tables.ts'

/** Open reports of one buyer. */
export const REPORTS_MAX = 20

/** Open reports of guests. A flood of them leaves room for those of buyers. */
export const guestReportsMax = { ofItem: 10, inAll: 1_000 } as const

const newReport = z.object({
  tokenHash: field.tokenHash,
  itemId: field.itemId,
  reason: field.text(1, REASON_LENGTH_MAX),
})

const guestReport = newReport.omit({ tokenHash: true }).extend({
  guest: z.object({
    name: z.literal('').or(field.text(1, recipientLimits.name)),
    email: z.string().refine((text) => text === '' || isEmail(text), 'must be an email address'),
  }),
})

const reportPage = z.object({
  itemId: field.itemId.or(z.literal('')),
  buyerId: integer(0, Number.MAX_SAFE_INTEGER),
  cursor: field.afterSerial,
  limit: pageLimit,
})

const countSql = 'SELECT count(*) FROM state.item_reports WHERE buyer_id = $1'
const ofGuestsSql = `
  SELECT count(*) AS in_all, count(*) FILTER (WHERE item_id = $1) AS of_item
  FROM state.item_reports WHERE buyer_id < 0`
const ofItem = { table: itemReports, where: 'item_id = $1' }

export const reportCalls = {
  reportItem: command('reportItem', {
    callers: ['buyers'],
    refusals: ['UNAUTHENTICATED', 'SESSION_EXPIRED', 'ACCOUNT_RESTRICTED', 'QUANTITY_LIMIT'],
    shape: newReport,
    prefetch: prefetchSession,
    apply: reportItem,
    reply: (_, replayed) => ({ replayed }),
  }),

  reportItemAsGuest: command('reportItemAsGuest', {
    callers: ['buyers'],
    refusals: ['QUANTITY_LIMIT'],
    shape: guestReport,
    apply: reportAsGuest,
    reply: (_, replayed) => ({ replayed }),
  }),

  listItemReports: query({ callers: [], shape: reportPage, answer: listReports }),

  /** For the download of a buyer's data. */
  listOwnItemReports: query({
    callers: ['buyers'],
    shape: reportPage.refine(({ buyerId }) => buyerId > 0, problem('FORBIDDEN', 'needs a buyer')),
    answer: listReports,
  }),

  /** Closes some. Repeat it until it closes none. */
  closeItemReports: command('closeItemReports', {
    callers: [],
    shape: z.object({ itemId: field.itemId }),
    async apply({ itemId }, tables) {
      return succeed({ closed: (await changeSome(ofItem, [itemId], tables)).changed })
    },
    reply: ({ closed }) => ({ closed }),
  }),
}

async function reportItem(
  { tokenHash, itemId: item_id, reason }: z.output<typeof newReport>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const found = await liveSession({ role: 'buyer', tokenHash }, tables, groupTimeMs)
  if (!found.ok) return found
  const restricted = await refuseRestricted(found.value, tables)
  if (restricted) return restricted
  const key = { item_id, buyer_id: found.value.account_id }
  const earlier = await tables.get(itemReports, key)
  const [open] = (await tables.select(countSql, [key.buyer_id])).rows
  if (earlier === undefined && Number(open?.count) >= REPORTS_MAX) {
    const message = `The marketplace has yet to look at ${REPORTS_MAX} of your reports`
    return refuse('QUANTITY_LIMIT', { message })
  }
  const serial = earlier?.serial ?? (await nextNumber('report', tables))
  tables.put(itemReports, { ...key, serial, reason, reported_at_ms: groupTimeMs, guest: null })
  recordActivity(found.value, tables, groupTimeMs)
  return succeed({})
}

async function reportAsGuest(
  { itemId: item_id, reason, guest }: z.output<typeof guestReport>,
  tables: TableSession,
  reported_at_ms: number,
): Promise<Outcome<object>> {
  const [open] = (await tables.select(ofGuestsSql, [item_id])).rows
  const { ofItem, inAll } = guestReportsMax
  if (Number(open?.of_item) >= ofItem || Number(open?.in_all) >= inAll) {
    const message = 'Too many reports of guests wait for the marketplace. Log in to add yours'
    return refuse('QUANTITY_LIMIT', { message })
  }
  const serial = await nextNumber('report', tables)
  tables.put(itemReports, { item_id, buyer_id: -serial, serial, reason, reported_at_ms, guest })
  return succeed({})
}

async function listReports(
  { itemId, buyerId, cursor, limit }: z.output<typeof reportPage>,
  { pool }: ReadSource,
): Promise<ItemReports__Output> {
  const text = `
    SELECT * FROM state.item_reports
    WHERE serial > $1 AND ($3 = '' OR item_id = $3) AND ($4::bigint = 0 OR buyer_id = $4)
    ORDER BY serial LIMIT $2`
  // Without a name, it is planned for its values, and so uses the index of the filter.
  const { rows } = await pool.query<ItemReportRow>(text, [cursor, limit + 1, itemId, buyerId])
  const { page, last } = cutPage(rows, limit)
  const reports = page.map(({ serial, item_id, buyer_id, reason, reported_at_ms, guest }) => {
    const by = guest ? { buyerId: 0, guest } : { buyerId: buyer_id }
    return { serial, itemId: item_id, ...by, reason, reportedAtMs: reported_at_ms }
  })
  return { reports, nextCursor: String(last?.serial ?? '') }
}
