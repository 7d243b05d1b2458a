/** How a buyer server finds the purchases that no server drives any more, and takes them over. */
import type { Pool } from 'pg'
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { lengthsOf } from '../../common/fair-queue.ts'
import { isOpen, isWaiting } from '../../common/purchase-states.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, pageLimit, unlessEmpty } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Unattended__Output, UnpaidPurchase__Output } from '../gen/index.ts'
import { findQueue } from '../queue/rows.ts'
import { refundMessage } from '../refunds/messages.ts'
import type { RefundRow } from '../refunds/tables.ts'
import { countFitting, MESSAGE_LINES_MAX, purchaseMessage, purchaseReply } from './messages.ts'
import { type PurchaseView, purchaseView } from './outcomes.ts'
import { prefetchPurchase, staleClaim, withNextClaim } from './rows.ts'
import { type PurchaseRow, purchases } from './tables.ts'

export const takeOver = z.object({
  purchaseId: field.purchaseId,
  /** The number of the current claim. */
  expected: integer(1, Number.MAX_SAFE_INTEGER),
  claimedBy: field.processName,
  claimSeconds: field.claimSeconds,
})

const claim = takeOver.extend({ isEarly: unlessEmpty(z.literal(true)) })

const idleFor = z.object({ idleMs: integer(0, Number.MAX_SAFE_INTEGER), limit: pageLimit })

export const claimCalls = {
  claimPurchase: command('claimPurchase', {
    callers: ['sellers', 'buyers'],
    refusals: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION', 'STALE_CLAIM'],
    shape: claim,
    prefetch: prefetchPurchase,
    apply: claimPurchase,
    reply: purchaseReply,
  }),

  /** With all else that waits for a buyer server: open refunds, the queue, and unpaid purchases. */
  listStalledPurchases: query({
    callers: ['sellers', 'buyers'],
    shape: idleFor.extend({ withUnpaid: z.boolean() }),
    async answer(request, source, { groupTimeMs }): Promise<Unattended__Output> {
      const stalled = await findStalled(source.pool, request, groupTimeMs())
      const open = await selectRows<RefundRow>(source.pool, 'open refunds', refundsSql, [
        request.limit,
      ])
      return {
        purchases: stalled.map(purchaseMessage),
        refunds: open.map(refundMessage),
        queued: lengthsOf(await findQueue(source)),
        unpaid: request.withUnpaid ? await findUnpaid(source.pool, groupTimeMs()) : [],
      }
    },
  }),
}

/**
 * Takes claim `expected + 1`, if `expected` is the current claim and has expired on group time. An
 * early claim does not wait for that: it is the number that keeps the former holder out.
 */
async function claimPurchase(
  body: z.output<typeof claim>,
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
  // While a purchase waits, the end of its claim is the time limit of its review or its payment.
  const isEarly = body.isEarly && !isWaiting(purchase.state) && (await isGroupAt('0.4.0', tables))
  const isFree = isEarly || purchase.claim_expires_at_ms <= groupTimeMs
  if (body.expected !== purchase.claim || !isFree) return staleClaim(purchase)
  const claimed = withNextClaim(purchase, body, groupTimeMs)
  tables.put(purchases, claimed)
  return succeed(purchaseView(claimed))
}

const stalledSql = `
  SELECT * FROM state.purchases
  WHERE state NOT IN ('completed', 'failed') AND state <> 'queued'
    AND (stepped_at_ms < $1 OR claimed_by = '') AND claim_expires_at_ms <= $2`

/**
 * What needs the provider of a payment page has a limit of its own, here and for purchases. So while
 * that provider is down, it does not fill the list. Its refunds are picked by chance, because the
 * oldest may have to wait for a day.
 */
const refundsSql = `(
  SELECT * FROM state.refunds WHERE state = 'repaid' OR (state = 'pending' AND checkout_id IS NULL)
  ORDER BY serial LIMIT $1
) UNION ALL (
  SELECT * FROM state.refunds WHERE state = 'pending' AND checkout_id IS NOT NULL
  ORDER BY random() LIMIT $1)`

/**
 * Open purchases whose claim has expired, the longest idle first. A server that has one gets
 * `idleMs` for its next step. Those that need the provider take turns instead, so that each
 * releases its units at its time limit.
 */
async function findStalled(
  pool: Pool,
  { idleMs, limit }: z.output<typeof idleFor>,
  groupTimeMs: number,
): Promise<PurchaseRow[]> {
  const text = `(
    ${stalledSql} AND (checkout IS NULL OR state = 'paid') ORDER BY stepped_at_ms, serial LIMIT $3
  ) UNION ALL (
    ${stalledSql} AND checkout IS NOT NULL AND state <> 'paid'
    ORDER BY claim_expires_at_ms, serial LIMIT $3)`
  const values = [groupTimeMs - idleMs, groupTimeMs, limit]
  const stalled = await selectRows<PurchaseRow>(pool, 'stalled', text, values)
  return stalled.slice(0, countFitting(stalled, MESSAGE_LINES_MAX))
}

/** Later ones are listed when these have ended. Their own time limit finds them in any case. */
const UNPAID_LISTED_MAX = 5_000

async function findUnpaid(pool: Pool, groupTimeMs: number): Promise<UnpaidPurchase__Output[]> {
  const text = `
    SELECT id AS "purchaseId", checkout ->> 'id' AS "checkoutId", $1 - stepped_at_ms AS "waitedMs"
    FROM state.purchases WHERE checkout IS NOT NULL AND state = 'unpaid' AND claimed_by = ''
    ORDER BY serial LIMIT ${UNPAID_LISTED_MAX}`
  return await selectRows<UnpaidPurchase__Output>(pool, 'unpaid', text, [groupTimeMs])
}
