/**
 * Rows as messages of customers.proto. What is null in the state is empty or 0 in a message. The
 * return types name every field, so a new one that is missing here does not compile.
 */
import { AppError } from '../common/errors.ts'
import type { PurchaseState } from '../common/purchase-states.ts'
import type {
  AccountView,
  CartOutcome,
  SessionOutcome,
  SessionsEnded,
  TouchOutcome,
} from './apply/outcomes.ts'
import { needsTouch } from './apply/sessions.ts'
import type {
  Account__Output,
  AccountReply__Output,
  CartReply__Output,
  Credentials,
  Admitted__Output,
  Refund__Output,
  RefundReply__Output,
  Unattended__Output,
  Purchase__Output,
  PurchaseList__Output,
  PurchaseReply__Output,
  SessionList__Output,
  SessionReply__Output,
  SessionsEnded__Output,
  WriteReply__Output,
} from './gen/index.ts'
import { factsOf } from './purchases/activity.ts'
import type { PurchasePage, ShownPurchase, Unattended } from './purchases/queries.ts'
import type { Admitted } from './purchases/queue.ts'
import type { CartFound, CredentialsFound, SessionPage } from './queries.ts'
import type { RefundView } from './purchases/refunds.ts'
import type { Activity } from './tables.ts'

function accountMessage(account: AccountView): Account__Output {
  return {
    id: account.id,
    role: account.role === 'seller' ? 'SELLER' : 'BUYER',
    username: account.username,
    name: account.name,
    itemsPurchased: account.items_purchased,
    createdAtMs: account.created_at_ms,
    tier: account.tier ?? 'standard',
  }
}

export function accountReply(account: AccountView, replayed = false): AccountReply__Output {
  return { account: accountMessage(account), replayed }
}

export function credentialsMessage(found: CredentialsFound): Credentials {
  const { account, attemptsLeft, retryAfterMs, answered } = found
  const limits = { attemptsLeft, retryAfterMs, answered }
  if (!account) return { found: false, ...limits }
  const { password_hash: passwordHash } = account
  return { found: true, account: accountMessage(account), passwordHash, ...limits }
}

/** `groupTimeMs` is as this replica knows it, so `needsTouch` is a hint. */
export function sessionReply(
  { session, account }: SessionOutcome,
  groupTimeMs: number,
  replayed = false,
): SessionReply__Output {
  return {
    account: accountMessage(account),
    needsTouch: needsTouch(session, groupTimeMs),
    idleTimeoutSeconds: session.idle_timeout_seconds,
    lastActivityMs: session.last_activity_ms,
    replayed,
  }
}

/** Throws SESSION_EXPIRED if the command has found the session expired. */
export function touchReply(
  touched: TouchOutcome,
  groupTimeMs: number,
  replayed: boolean,
): SessionReply__Output {
  if (!('expired' in touched)) return sessionReply(touched, groupTimeMs, replayed)
  throw new AppError('SESSION_EXPIRED', { details: replayed ? { replayed } : {} })
}

export function sessionList({ sessions, nextCursor }: SessionPage): SessionList__Output {
  const listed = sessions.map(({ id, current, ...session }) => ({
    id,
    current,
    startedAtMs: session.started_at_ms,
    lastActivityMs: session.last_activity_ms,
    address: session.address,
    program: session.program,
  }))
  return { sessions: listed, nextCursor }
}

export function sessionsEnded({ ended }: SessionsEnded, replayed: boolean): SessionsEnded__Output {
  return { ended, replayed }
}

export function writeReply(_: unknown, replayed: boolean): WriteReply__Output {
  return { replayed }
}

export function cartReply(cart: CartOutcome, replayed = false): CartReply__Output {
  const lines = cart.lines.map(({ itemId, quantity, price, renames = 0 }) => ({
    itemId,
    quantity,
    price,
    renames,
  }))
  const lockedByPurchase = cart.lockedBy ?? ''
  // A change of the cart has recorded the activity itself.
  return { lines, saved: cart.saved, lockedByPurchase, replayed, needsTouch: false }
}

export function cartFound(found: CartFound, groupTimeMs: number): CartReply__Output {
  return { ...cartReply(found), needsTouch: needsTouch(found.session, groupTimeMs) }
}

export function purchaseReply(purchase: ShownPurchase, replayed = false): PurchaseReply__Output {
  return { purchase: purchaseMessage(purchase), replayed }
}

export function purchaseList({ purchases, nextCursor }: PurchasePage): PurchaseList__Output {
  return { purchases: purchases.map(purchaseMessage), nextCursor }
}

export function admitted({ purchases, queued }: Admitted): Admitted__Output {
  return { purchases: purchases.map(purchaseMessage), queued }
}

export function unattended({ purchases, refunds, queued }: Unattended): Unattended__Output {
  return { ...admitted({ purchases, queued }), refunds: refunds.map(refundMessage) }
}

export function refundReply(refund: RefundView, replayed = false): RefundReply__Output {
  return { refund: refundMessage(refund), replayed }
}

function refundMessage(refund: RefundView): Refund__Output {
  const { id, purchase_id: purchaseId, state, total, restock, opened_at_ms: openedAtMs } = refund
  const reason = refund.reason ?? ''
  return { id, purchaseId, state, lines: [...refund.lines], total, restock, openedAtMs, reason }
}

function activityMessage(activity: Activity) {
  return { ...activity, cardTotals: [...activity.cardTotals] }
}

function purchaseMessage(purchase: ShownPurchase): Purchase__Output {
  const facts = factsOf(purchase)
  return {
    id: purchase.id,
    buyerId: purchase.buyer_id,
    state: stateMessage(purchase.state),
    lines: purchase.lines.map(
      ({
        itemId,
        quantity,
        ceiling,
        sellerId,
        price,
        name,
        refunded,
        soldBy = '',
        renames = 0,
      }) => ({
        itemId,
        sellerId: sellerId ?? 0,
        quantity,
        ceiling,
        price,
        name: name ?? '',
        refunded: refunded ?? 0,
        soldBy,
        renames,
      }),
    ),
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
    refunds: (purchase.refunds ?? []).map(refundMessage),
  }
}

function stateMessage(state: PurchaseState): Uppercase<PurchaseState> {
  return state.toUpperCase() as Uppercase<PurchaseState>
}
