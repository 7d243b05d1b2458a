/**
 * Ends the wait of an unpaid purchase before its time limit: the provider has an update, or the
 * buyer cancels. Both take the claim, so only the first of them counts.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { refuseRestricted } from '../accounts/restriction.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { countCard } from '../screening/activity.ts'
import { takeOver } from './claims.ts'
import { purchaseReply } from './messages.ts'
import { type PurchaseView, purchaseView } from './outcomes.ts'
import { inState, prefetchPurchase, staleClaim, withNextClaim } from './rows.ts'
import { type PurchaseRow, purchases } from './tables.ts'

const seenPayment = z.object({
  authorizationId: field.ascii(1, 128),
  last4: z.string().regex(/^(\d{4})?$/, { error: 'must be 4 digits, or empty' }),
  tag: unlessEmpty(field.cardTag),
})

const earlyClaim = takeOver.extend({ payment: unlessEmpty(seenPayment) })

const cancellation = takeOver.omit({ expected: true }).extend({ buyerId: field.accountId })

export const unpaidCalls = {
  claimUnpaidPurchase: command('claimUnpaidPurchase', {
    mustApply: true,
    callers: ['buyers'],
    refusals: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION', 'STALE_CLAIM'],
    shape: earlyClaim,
    prefetch: prefetchPurchase,
    apply: claimUnpaidPurchase,
    reply: purchaseReply,
  }),

  cancelPurchase: command('cancelPurchase', {
    callers: ['buyers'],
    refusals: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    shape: cancellation,
    prefetch: prefetchPurchase,
    apply: cancelPurchase,
    reply: purchaseReply,
  }),
}

/** Records the payment with the claim, so that its card counts for screening. */
async function claimUnpaidPurchase(
  body: z.output<typeof earlyClaim>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<PurchaseView>> {
  const purchase = await tables.get(purchases, { id: body.purchaseId })
  if (!purchase) return refuse('PURCHASE_NOT_FOUND')
  if (purchase.state !== 'unpaid') {
    const message = `Purchase ${purchase.id} is ${purchase.state}, not unpaid`
    return refuse('ILLEGAL_TRANSITION', { message })
  }
  const isFree = purchase.claimed_by === '' || purchase.claim_expires_at_ms <= groupTimeMs
  if (body.expected !== purchase.claim || !isFree) return staleClaim(purchase)
  const claimed = withNextClaim(purchase, body, groupTimeMs)
  const { payment } = body
  const noted = payment ? await withPayment(claimed, payment, tables, groupTimeMs) : claimed
  tables.put(purchases, noted)
  return succeed(purchaseView(noted))
}

async function withPayment(
  purchase: PurchaseRow,
  { authorizationId, last4, tag }: z.output<typeof seenPayment>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<PurchaseRow> {
  const facts = tag ? await countCard(purchase, tag, tables, groupTimeMs) : purchase.facts
  const noted = { ...purchase, facts, authorization_id: authorizationId, card_last4: last4 }
  if (!(await refuseRestricted({ role: 'buyer', account_id: purchase.buyer_id }, tables))) {
    return noted
  }
  // The account was suspended, or is to be deleted, since the purchase was opened.
  return {
    ...inState(noted, 'releasing', groupTimeMs),
    failure_code: 'ACCOUNT_RESTRICTED',
    failure_message: 'This account cannot buy now. The payment is cancelled, and you pay nothing.',
  }
}

/** One that is given up already stays as it is. */
async function cancelPurchase(
  body: z.output<typeof cancellation>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<PurchaseView>> {
  const purchase = await tables.get(purchases, { id: body.purchaseId })
  if (purchase?.buyer_id !== body.buyerId) return refuse('PURCHASE_NOT_FOUND')
  const { id, state } = purchase
  if (state === 'releasing' || state === 'failed') return succeed(purchaseView(purchase))
  if (state !== 'unpaid' || purchase.authorization_id !== null) {
    const why = purchase.authorization_id === null ? `is still ${state}` : 'has its payment already'
    const message = `Only a purchase that waits for its payment can be cancelled. ${id} ${why}`
    return refuse('ILLEGAL_TRANSITION', { message })
  }
  const cancelled: PurchaseRow = {
    ...inState(withNextClaim(purchase, body, groupTimeMs), 'releasing', groupTimeMs),
    failure_code: 'PURCHASE_CANCELLED',
    failure_message: 'You have cancelled the purchase, and pay nothing for it.',
  }
  tables.put(purchases, cancelled)
  return succeed(purchaseView(cancelled))
}
