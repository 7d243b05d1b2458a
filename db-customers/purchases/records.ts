/**
 * The records of purchases. The buyer servers drive purchases (buyer/purchase/); this code decides
 * which steps are legal, and which server may take them: the one that holds the current claim.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import {
  isLegalTransition,
  isOpen,
  isWaiting,
  refusedMessage,
} from '../../common/purchase-states.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { getSavedLines, putSavedLines, totalOfLines, withoutUnits } from '../apply/cart-lines.ts'
import { putCart, unlockedCart } from '../apply/carts.ts'
import { type PurchaseView, purchaseView } from '../apply/outcomes.ts'
import { liveSession, recordActivity } from '../apply/sessions.ts'
import { cartVersion } from '../cart-version.ts'
import type {
  AdvancePurchase,
  ClaimPurchase,
  DecideReview,
  OpenPurchase,
} from '../commands/command.ts'
import { accounts, carts, type PurchaseRow, purchases } from '../tables.ts'
import { countDecline, countPurchase } from './activity.ts'
import { afterStep, joinQueue } from './queue.ts'
import { inState, recordedWith } from './steps.ts'

/**
 * Copies the cart's lines, with their prices as ceilings, and locks the cart. The caller gets
 * claim 1. UNAUTHENTICATED, SESSION_EXPIRED, PURCHASE_IN_PROGRESS, CART_EMPTY, CART_CHANGED.
 */
export async function openPurchase(
  body: OpenPurchase,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<PurchaseView>> {
  const { tokenHash, purchaseId } = body
  const found = await liveSession({ role: 'buyer', tokenHash }, tables, groupTimeMs)
  if (!found.ok) return found
  const cart = await unlockedCart(tokenHash, tables)
  if (!cart.ok) return cart
  const { lines } = cart.value
  if (lines.length === 0) return refuse('CART_EMPTY')
  if (body.cartVersion !== undefined && body.cartVersion !== cartVersion(lines)) {
    return refuse('CART_CHANGED', {
      message: 'The cart has changed since you saw it. Nothing was bought. Look at it again first',
    })
  }
  if (await tables.get(purchases, { id: purchaseId })) {
    return refuse('INVALID_ARGUMENT', {
      message: 'This purchase id is in use; generate another one',
    })
  }

  const opened: PurchaseRow = {
    id: purchaseId,
    serial: await nextNumber('purchase', tables),
    buyer_id: found.value.account_id,
    token_hash: tokenHash,
    state: 'pending',
    lines: lines.map(({ itemId, quantity, price, renames }) => ({
      itemId,
      quantity,
      ceiling: price,
      ...(renames && { renames }),
      sellerId: null,
      price: null,
      name: null,
    })),
    total: totalOfLines(lines),
    card_last4: body.cardLast4,
    authorization_id: null,
    failure_code: null,
    failure_message: null,
    transitions: [{ state: 'pending', atMs: groupTimeMs }],
    stepped_at_ms: groupTimeMs,
    claim: 1,
    claimed_by: body.claimedBy,
    claim_expires_at_ms: groupTimeMs + body.claimSeconds * 1000,
    facts: null,
    screening: null,
    ticket: null,
    bought_together: null,
  }
  const purchase = { ...opened, facts: await countPurchase(opened, body, tables, groupTimeMs) }
  recordActivity(found.value, tables, groupTimeMs)
  tables.put(purchases, purchase)
  putCart({ ...cart.value, locked_by: purchaseId }, tables)
  return succeed(purchaseView(purchase))
}

/**
 * Records one transition. Repeating the step that led to the current state only renews the claim.
 * The claim is checked first, so that a server that has lost it always finds out.
 * PURCHASE_NOT_FOUND, STALE_CLAIM, ILLEGAL_TRANSITION, and the refusals of the step itself.
 */
export async function advancePurchase(
  body: AdvancePurchase,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<PurchaseView>> {
  const purchase = await tables.get(purchases, { id: body.purchaseId })
  if (!purchase) return refuse('PURCHASE_NOT_FOUND')
  if (body.claim !== purchase.claim) return staleClaim(purchase)
  // For a review this is its time limit: until then, no server can claim the purchase.
  const claim = { claim_expires_at_ms: groupTimeMs + body.claimSeconds * 1000 }
  if (body.to === purchase.state) {
    if (!isOpen(body.to) || isWaiting(body.to)) return succeed(await afterStep(purchase, tables))
    const renewed = { ...purchase, ...claim }
    tables.put(purchases, renewed)
    return succeed(await afterStep(renewed, tables))
  }
  if (!isLegalTransition(purchase.state, body.to)) {
    return refuse('ILLEGAL_TRANSITION', {
      message: `Purchase ${purchase.id} is ${purchase.state}; it cannot become ${body.to}`,
      details: { from: purchase.state, to: body.to },
    })
  }
  const recorded = recordedWith(body, purchase)
  if (!recorded.ok) return recorded
  const joined = body.to === 'queued' ? await joinQueue(purchase, body, tables) : succeed(null)
  if (!joined.ok) return joined

  const stepped: PurchaseRow = {
    ...inState(purchase, body.to, groupTimeMs),
    ...claim,
    ...recorded.value,
    ticket: joined.value,
    claimed_by: isWaiting(body.to) ? '' : purchase.claimed_by,
  }
  tables.put(purchases, stepped)
  if (stepped.state === 'releasing' && stepped.failure_code === 'PAYMENT_DECLINED') {
    await countDecline(stepped, tables, groupTimeMs)
  }
  if (stepped.state === 'completed') await recordBoughtUnits(stepped, tables)
  if (!isOpen(stepped.state)) await unlockCart(stepped, tables)
  return succeed(await afterStep(stepped, tables))
}

/**
 * Takes claim number `expected + 1`, if `expected` is the current claim and has expired on group
 * time. PURCHASE_NOT_FOUND, ILLEGAL_TRANSITION (the purchase has ended or is queued),
 * STALE_CLAIM.
 */
export async function claimPurchase(
  body: ClaimPurchase,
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
 * Ends a review, and leaves the purchase to the next server that looks. It takes the claim, so a
 * server that is applying the time limit right now finds out. PURCHASE_NOT_FOUND,
 * ILLEGAL_TRANSITION.
 */
export async function decideReview(
  { purchaseId: id, approve, note }: DecideReview,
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

function staleClaim(purchase: PurchaseRow): Outcome<never> {
  return refuse('STALE_CLAIM', {
    message: `Purchase ${purchase.id} is driven by ${purchase.claimed_by} (claim ${purchase.claim})`,
    details: { claim: purchase.claim, claimExpiresAtMs: purchase.claim_expires_at_ms },
  })
}

/** Counts the units for the buyer, and takes them out of the cart and of the saved cart. */
async function recordBoughtUnits(purchase: PurchaseRow, tables: TableSession): Promise<void> {
  const key = { role: 'buyer', id: purchase.buyer_id } as const
  const buyer = await tables.get(accounts, key)
  assert(buyer !== undefined, 'accounts are never removed, so a purchase has a buyer')
  const units = purchase.lines.reduce((sum, { quantity }) => sum + quantity, 0)
  tables.put(accounts, { ...buyer, items_purchased: buyer.items_purchased + units })

  const saved = await getSavedLines(purchase.buyer_id, tables)
  if (saved.length > 0)
    putSavedLines(purchase.buyer_id, withoutUnits(saved, purchase.lines), tables)
  const cart = await tables.get(carts, { token_hash: purchase.token_hash })
  if (cart?.locked_by !== purchase.id) return
  const lines = withoutUnits(cart.lines, purchase.lines)
  putCart({ ...cart, lines, locked_by: null }, tables)
}

async function unlockCart(purchase: PurchaseRow, tables: TableSession): Promise<void> {
  const cart = await tables.get(carts, { token_hash: purchase.token_hash })
  if (cart?.locked_by === purchase.id) putCart({ ...cart, locked_by: null }, tables)
}
