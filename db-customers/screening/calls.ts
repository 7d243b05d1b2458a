/** The operator's decision about a purchase under review, and the declines on a provider's page. */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { refusedMessage } from '../../common/purchase-states.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { purchaseReply } from '../purchases/messages.ts'
import { purchaseView, type PurchaseView } from '../purchases/outcomes.ts'
import { inState, prefetchPurchase } from '../purchases/rows.ts'
import { type PurchaseRow, purchases } from '../purchases/tables.ts'
import { CARDS_MAX, countDeclinesOnPage } from './activity.ts'

const decision = z.object({
  purchaseId: field.purchaseId,
  approve: z.boolean(),
  note: field.message,
})

const declines = z.object({
  purchaseId: field.purchaseId,
  count: integer(1, 1_000),
  cardTags: z.array(field.cardTag).max(CARDS_MAX),
})

export const screeningCalls = {
  decideReview: command('decideReview', {
    callers: [],
    refusals: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    shape: decision,
    prefetch: prefetchPurchase,
    apply: decideReview,
    reply: purchaseReply,
  }),

  /** It needs no claim, and takes a purchase in any state. Late and repeated calls do no harm. */
  countDeclines: command('countDeclines', {
    callers: ['buyers'],
    shape: declines,
    prefetch: prefetchPurchase,
    apply: countDeclines,
    reply: () => ({}),
  }),
}

async function countDeclines(
  { purchaseId: id, count, cardTags: tags }: z.output<typeof declines>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const purchase = await tables.get(purchases, { id })
  const more = count - (purchase?.checkout?.declines ?? 0)
  if (!purchase?.checkout || more <= 0) return succeed({})
  tables.put(purchases, { ...purchase, checkout: { ...purchase.checkout, declines: count } })
  await countDeclinesOnPage(purchase, { more, tags }, tables, groupTimeMs)
  return succeed({})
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
