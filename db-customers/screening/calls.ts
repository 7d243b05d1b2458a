/** The operator's decision about a purchase that a rule has sent to review. */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { refusedMessage } from '../../common/purchase-states.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { purchaseReply } from '../purchases/messages.ts'
import { purchaseView, type PurchaseView } from '../purchases/outcomes.ts'
import { inState, prefetchPurchase } from '../purchases/rows.ts'
import { type PurchaseRow, purchases } from '../purchases/tables.ts'

const decision = z.object({
  purchaseId: field.purchaseId,
  approve: z.boolean(),
  note: field.message,
})

export const screeningCalls = {
  decideReview: command('decideReview', {
    since: 7,
    callers: [],
    refusals: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    shape: decision,
    prefetch: prefetchPurchase,
    apply: decideReview,
    reply: purchaseReply,
  }),
}

/**
 * Ends a review, and leaves the purchase to the next server that looks. It takes the claim, so a
 * server that is applying the time limit right now finds out.
 */
async function decideReview(
  { purchaseId: id, approve, note }: z.output<typeof decision>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<PurchaseView>> {
  const purchase = await tables.get(purchases, { id })
  if (!purchase) return refuse('PURCHASE_NOT_FOUND', { message: `There is no purchase ${id}` })
  if (purchase.state !== 'review') {
    const message = `Purchase ${id} is not under review. Its state is: ${purchase.state}`
    return refuse('ILLEGAL_TRANSITION', { message })
  }
  assert(purchase.screening !== null, 'a rule has asked for the review')
  const decided: PurchaseRow = {
    ...inState(purchase, approve ? 'approved' : 'releasing', groupTimeMs),
    failure_code: approve ? null : 'PURCHASE_REFUSED',
    failure_message: approve ? null : refusedMessage,
    screening: { ...purchase.screening, decidedBy: 'operator', note },
    claim: purchase.claim + 1,
    claimed_by: '',
    claim_expires_at_ms: groupTimeMs,
  }
  tables.put(purchases, decided)
  return succeed(purchaseView(decided))
}
