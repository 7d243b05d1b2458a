/**
 * The records of purchases, over the client of the customers group. The request id of each step is
 * derived from the step, so a step that is repeated, on whichever server, takes effect once.
 */
import { hash, randomUUID } from 'node:crypto'
import { assert } from '../../common/assert.ts'
import { isErrorCode } from '../../common/errors.ts'
import { noneQueued, type Tier } from '../../common/fair-queue.ts'
import type { PurchaseState, RefundState } from '../../common/purchase-states.ts'
import type {
  Purchase__Output,
  PurchaseReply__Output,
  Refund__Output,
} from '../../db-customers/api.ts'
import type { Customers } from '../../roles/server/groups.ts'
import { openDueRefund } from '../../roles/server/refunds.ts'
import { moneyOf } from '../../roles/server/wire.ts'
import type { Purchase, PurchaseRecords, Refund, Screening, Step } from '../ports.ts'
import { CLAIM_SECONDS } from '../timing.ts'

/** Code points of a failure's message that the record has room for. */
const MESSAGE_LENGTH_MAX = 500

export function purchaseRecords(customers: Customers): PurchaseRecords {
  return {
    async advance({ id, claim, facts }, step, deadline) {
      const request = {
        context: idempotentStep('advance', id, String(claim), step.to),
        purchaseId: id,
        claim,
        to: step.to.toUpperCase() as Uppercase<Step['to']>,
        claimSeconds: CLAIM_SECONDS,
        screening: step.screening ?? null,
        ...recordedWith(step),
      }
      const advanced = purchaseIn(await customers.advancePurchase(request, { deadline }))
      return facts ? { ...advanced, facts } : advanced
    },
    async claim(claim, deadline) {
      // The group keeps refusals, too. So each attempt to claim is a request of its own.
      const context = contextOf('claim', claim.purchaseId, randomUUID())
      const request = { ...claim, context, claimSeconds: CLAIM_SECONDS }
      return purchaseIn(await customers.claimPurchase(request, { deadline }))
    },
    async claimUnpaid({ payment = null, ...claim }, deadline) {
      const context = contextOf('claim', claim.purchaseId, randomUUID())
      const request = { ...claim, payment, context, claimSeconds: CLAIM_SECONDS }
      return purchaseIn(await customers.claimUnpaidPurchase(request, { deadline }))
    },
    async cancel(cancellation, deadline) {
      const request = { ...cancellation, claimSeconds: CLAIM_SECONDS }
      return purchaseIn(await customers.cancelPurchase(request, { deadline }))
    },
    async get(purchaseId, deadline) {
      const request = { context: {}, purchaseId, buyerId: 0 }
      return purchaseIn(await customers.getPurchase(request, { deadline }))
    },
    async listEnded(ids, deadline) {
      return (await customers.listEndedPurchases({ context: {}, ids: [...ids] }, { deadline })).ids
    },
    async admit({ id, ...wanted }, deadline) {
      const request = { ...wanted, context: contextOf('admit', id), claimSeconds: CLAIM_SECONDS }
      const { purchases, queued } = await customers.admitPurchases(request, { deadline })
      return { purchases: purchases.map(purchaseOf), queued: queued ?? noneQueued }
    },
    async listStalled(request, deadline) {
      const list = await customers.listStalledPurchases({ context: {}, ...request }, { deadline })
      const { purchases, refunds, queued, unpaid } = list
      return {
        unpaid,
        purchases: purchases.map(purchaseOf),
        refunds: refunds.map(refundOf),
        queued: queued ?? noneQueued,
      }
    },
    async openRefund({ asOf, ...due }, deadline) {
      const isExact = asOf !== undefined
      const context = contextOf('open refund', due.id, ...(isExact ? [asOf] : []))
      const { refund } = await openDueRefund(customers, { ...due, context, isExact }, deadline)
      return refundOf(refund)
    },
    async advanceRefund({ id: refundId }, step, deadline) {
      const request = { context: contextOf('advance refund', refundId, step.to), refundId, ...step }
      return refundOf((await customers.advanceRefund(request, { deadline })).refund)
    },
  }
}

function recordedWith(step: Step) {
  switch (step.to) {
    case 'reserved': {
      const lines = step.lines.map(({ itemId, quantity, reserved }) => ({
        itemId,
        quantity,
        ...reserved,
      }))
      return { lines, postage: step.postage ? { senders: [...step.postage] } : null }
    }
    case 'queued':
      return { authorizationId: step.authorizationId ?? '', queueMax: step.queueMax }
    case 'unpaid':
      return { checkout: step.checkout, claimSeconds: step.limitSeconds }
    case 'review':
      return { authorizationId: step.authorizationId, claimSeconds: step.limitSeconds }
    case 'approved':
      return {}
    case 'paid':
      return { authorizationId: step.authorizationId }
    case 'completed':
      return { boughtTogether: [...step.boughtTogether] }
    case 'releasing':
    case 'failed': {
      const { code, message } = step.failure
      // Cut between code points: half a surrogate pair would be refused.
      const failureMessage = [...message.normalize('NFC')].slice(0, MESSAGE_LENGTH_MAX).join('')
      return { failureCode: code, failureMessage }
    }
  }
}

/** Kept for minutes only. Later repeats are harmless, too: every step is idempotent by itself. */
export function contextOf(...step: string[]) {
  const requestId = hash('sha256', JSON.stringify(step), 'base64url')
  return { requestId, fingerprint: '', keepForADay: false }
}

/** For a step that finds in the rows that it is done (docs/internals/decisions/0067). */
export function idempotentStep(
  ...step: string[]
): ReturnType<typeof contextOf> & { readonly isIdempotent: true } {
  return { ...contextOf(...step), isIdempotent: true }
}

export function purchaseIn({ purchase }: PurchaseReply__Output): Purchase {
  assert(purchase !== null, 'a reply about a purchase contains it')
  return purchaseOf(purchase)
}

export function purchaseOf(purchase: Purchase__Output): Purchase {
  const { authorizationId, failureCode, failureMessage, facts, screening, place } = purchase
  assert(failureCode === '' || isErrorCode(failureCode), `a known code: ${failureCode}`)
  return {
    id: purchase.id,
    buyerId: purchase.buyerId,
    state: stateOf(purchase.state),
    lines: purchase.lines.map(
      ({ itemId, quantity, ceiling, sellerId, price, name, refunded, soldBy, renames }) => ({
        itemId,
        quantity,
        refunded,
        ceiling: moneyOf(ceiling),
        ...(renames > 0 && { renames }),
        ...(price === null ? {} : { reserved: { sellerId, name, soldBy, price: moneyOf(price) } }),
      }),
    ),
    ...(purchase.delivery && { delivery: purchase.delivery }),
    postage: purchase.postage,
    total: moneyOf(purchase.total),
    ...(purchase.checkout && { checkout: purchase.checkout }),
    cardLast4: purchase.cardLast4,
    ...(authorizationId === '' ? {} : { authorizationId }),
    ...(failureCode === '' ? {} : { failure: { code: failureCode, message: failureMessage } }),
    transitions: purchase.transitions.map(({ state, atMs }) => ({ state: stateOf(state), atMs })),
    claim: purchase.claim,
    claimedBy: purchase.claimedBy,
    claimExpiresAtMs: purchase.claimExpiresAtMs,
    ...(facts && { facts }),
    ...(screening && { screening: screening as Screening }),
    ...(place > 0 && { place }),
    boughtTogether: purchase.boughtTogether,
    refunds: purchase.refunds.map(refundOf),
    ...(purchase.adjusted !== 0 && { adjusted: purchase.adjusted }),
  }
}

function refundOf(refund: Refund__Output | null): Refund {
  assert(refund !== null, 'a reply about a refund contains it')
  return { ...refund, state: refund.state as RefundState, total: moneyOf(refund.total) }
}

/** Replicas of the version before do not tell. */
export function tierOf({ tier }: { readonly tier: string }): Tier {
  return (tier || 'standard') as Tier
}

function stateOf(state: Purchase__Output['state']): PurchaseState {
  assert(state !== 'PURCHASE_STATE_UNSPECIFIED', 'a purchase has a state')
  return state.toLowerCase() as Lowercase<typeof state>
}
