/** How a buyer server finds the purchases that no server drives any more, and takes them over. */
import type { Pool } from 'pg'
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { lengthsOf } from '../../common/fair-queue.ts'
import { isOpen } from '../../common/purchase-states.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Unattended__Output } from '../gen/index.ts'
import { findQueue } from '../queue/rows.ts'
import { refundMessage } from '../refunds/messages.ts'
import type { RefundRow } from '../refunds/tables.ts'
import {
  countFitting,
  MESSAGE_LINES_MAX,
  purchaseList,
  purchaseMessage,
  purchaseReply,
} from './messages.ts'
import { type PurchaseView, purchaseView } from './outcomes.ts'
import { prefetchPurchase, staleClaim } from './rows.ts'
import { type PurchaseRow, purchases } from './tables.ts'

const takeOver = z.object({
  purchaseId: field.purchaseId,
  /** The number of the claim that has expired. */
  expected: integer(1, Number.MAX_SAFE_INTEGER),
  claimedBy: field.processName,
  claimSeconds: field.claimSeconds,
})

const idleFor = z.object({ idleMs: integer(0, Number.MAX_SAFE_INTEGER), limit: pageLimit })

export const claimCalls = {
  claimPurchase: command('claimPurchase', {
    since: 1,
    callers: ['sellers', 'buyers'],
    refusals: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION', 'STALE_CLAIM'],
    shape: takeOver,
    prefetch: prefetchPurchase,
    apply: claimPurchase,
    reply: purchaseReply,
  }),

  /** With all else that waits for a buyer server: the open refunds, oldest first, and the queue. */
  listStalledPurchases: query({
    callers: ['sellers', 'buyers'],
    shape: idleFor,
    async answer(asked, source, { groupTimeMs }): Promise<Unattended__Output> {
      const stalled = await findStalled(source.pool, asked, groupTimeMs())
      const text = `
        SELECT * FROM state.refunds WHERE state IN ('pending', 'repaid') ORDER BY serial LIMIT $1`
      const open = await selectRows<RefundRow>(source.pool, 'open refunds', text, [asked.limit])
      return {
        purchases: stalled.map(purchaseMessage),
        refunds: open.map(refundMessage),
        queued: lengthsOf(await findQueue(source)),
      }
    },
  }),

  listStandingPurchases: query({
    callers: ['sellers', 'buyers'],
    shape: idleFor,
    async answer(asked, { pool }, { groupTimeMs }) {
      const nowMs = groupTimeMs()
      const stalled = await findStalled(pool, asked, nowMs)
      return purchaseList(stalled.filter((one) => one.stepped_at_ms < nowMs - asked.idleMs))
    },
  }),
}

/** Takes claim `expected + 1`, if `expected` is the current claim and has expired on group time. */
async function claimPurchase(
  body: z.output<typeof takeOver>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<PurchaseView>> {
  const purchase = await tables.get(purchases, { id: body.purchaseId })
  if (!purchase) return refuse('PURCHASE_NOT_FOUND')
  if (!isOpen(purchase.state) || purchase.state === 'queued') {
    return refuse('ILLEGAL_TRANSITION', {
      message: `Purchase ${purchase.id} is ${purchase.state}; nobody can claim it`,
      details: { from: purchase.state },
    })
  }
  const expired = purchase.claim_expires_at_ms <= groupTimeMs
  if (body.expected !== purchase.claim || !expired) return staleClaim(purchase)
  const claimed: PurchaseRow = {
    ...purchase,
    claim: purchase.claim + 1,
    claimed_by: body.claimedBy,
    claim_expires_at_ms: groupTimeMs + body.claimSeconds * 1000,
  }
  tables.put(purchases, claimed)
  return succeed(purchaseView(claimed))
}

/**
 * Open purchases whose claim has expired, the longest idle first. A server that has one gets
 * `idleMs` for its next step.
 */
async function findStalled(
  pool: Pool,
  { idleMs, limit }: z.output<typeof idleFor>,
  groupTimeMs: number,
): Promise<PurchaseRow[]> {
  const text = `
    SELECT * FROM state.purchases
    WHERE state NOT IN ('completed', 'failed') AND state <> 'queued'
      AND (stepped_at_ms < $1 OR claimed_by = '') AND claim_expires_at_ms <= $2
    ORDER BY stepped_at_ms, serial LIMIT $3`
  const values = [groupTimeMs - idleMs, groupTimeMs, limit]
  const stalled = await selectRows<PurchaseRow>(pool, 'stalled', text, values)
  return stalled.slice(0, countFitting(stalled, MESSAGE_LINES_MAX))
}
