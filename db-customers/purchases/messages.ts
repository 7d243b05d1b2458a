/**
 * Purchases as messages of customers.proto. What is null in the state is empty or 0 in a message.
 * The return types name every field, so a new one that is missing here does not compile.
 */
import type { PurchaseState } from '../../common/purchase-states.ts'
import { deliveryMessage } from '../carts/delivery.ts'
import type {
  Activity__Output,
  Purchase__Output,
  PurchaseLine__Output,
  PurchaseList__Output,
  PurchaseReply__Output,
} from '../gen/index.ts'
import { refundMessage } from '../refunds/messages.ts'
import type { RefundRow } from '../refunds/tables.ts'
import { factsOf } from '../screening/activity.ts'
import type { Activity } from '../screening/tables.ts'
import type { PurchaseView } from './outcomes.ts'
import type { PurchaseLine, PurchaseRow } from './tables.ts'

/** With its latest refunds, oldest first. */
export type ShownPurchase = PurchaseView & {
  readonly refunds?: readonly RefundRow[]
  readonly adjusted?: number
}

export function purchaseReply(purchase: ShownPurchase, replayed = false): PurchaseReply__Output {
  return { purchase: purchaseMessage(purchase), replayed }
}

export function purchaseList(
  page: readonly ShownPurchase[],
  nextCursor = '',
): PurchaseList__Output {
  return { purchases: page.map(purchaseMessage), nextCursor }
}

export function purchaseMessage(purchase: ShownPurchase): Purchase__Output {
  const facts = factsOf(purchase)
  return {
    id: purchase.id,
    buyerId: purchase.buyer_id,
    state: stateMessage(purchase.state),
    lines: purchase.lines.map(lineMessage),
    total: purchase.total,
    cardLast4: purchase.card_last4,
    authorizationId: purchase.authorization_id ?? '',
    failureCode: purchase.failure_code ?? '',
    failureMessage: purchase.failure_message ?? '',
    transitions: purchase.transitions.map(({ state, atMs }) => ({
      state: stateMessage(state),
      atMs,
    })),
    claim: purchase.claim,
    claimedBy: purchase.claimed_by,
    claimExpiresAtMs: purchase.claim_expires_at_ms,
    facts: facts && {
      ...facts,
      ofAccount: activityMessage(facts.ofAccount),
      ofAddress: facts.ofAddress && activityMessage(facts.ofAddress),
    },
    screening: purchase.screening ?? null,
    place: purchase.place ?? 0,
    boughtTogether: [...(purchase.bought_together ?? [])],
    delivery: deliveryMessage(purchase.delivery),
    postage: [...(purchase.postage ?? [])],
    checkout: purchase.checkout ?? null,
    refunds: (purchase.refunds ?? []).map(refundMessage),
    adjusted: purchase.adjusted ?? 0,
  }
}

function lineMessage(line: PurchaseLine): PurchaseLine__Output {
  return {
    itemId: line.itemId,
    sellerId: line.sellerId ?? 0,
    quantity: line.quantity,
    ceiling: line.ceiling,
    price: line.price,
    name: line.name ?? '',
    refunded: line.refunded ?? 0,
    soldBy: line.soldBy ?? '',
    renames: line.renames ?? 0,
  }
}

function activityMessage(activity: Activity): Activity__Output {
  return { ...activity, cardTotals: [...activity.cardTotals] }
}

function stateMessage(state: PurchaseState): Uppercase<PurchaseState> {
  return state.toUpperCase() as Uppercase<PurchaseState>
}

/** With the longest names, this many lines of purchases are 3 MB. A message may have 4 MiB. */
export const MESSAGE_LINES_MAX = 3_000

/** How many of the purchases have at most `linesMax` lines together. */
export function countFitting(found: readonly PurchaseRow[], linesMax: number): number {
  let lines = 0
  const end = found.findIndex((purchase) => {
    lines += purchase.lines.length
    return lines > linesMax
  })
  return end === -1 ? found.length : end
}
