/**
 * Drives a purchase through its states (common/purchase-states.ts) until it has ended, or waits.
 *
 * Two rules keep this safe, whichever process dies and however late a message arrives:
 * - *Decide first.* The record decides between `paid` and `releasing`, once, under the current
 *   claim. Only then does the server do what cannot be undone: the sale after `paid`, the void and
 *   the release after `releasing`. So a server that has lost its claim cannot undo what its
 *   successor completes.
 * - *Charge only after `reserved` is recorded.* Before that, a card is at most authorized.
 *
 * Before a purchase waits in the queue or for a review, its card is authorized and its server gives
 * up the claim. So any server can go on with it, and capture the payment.
 */
import { assert } from '../common/assert.ts'
import type { Deadline } from '../common/deadline.ts'
import { AppError, type ErrorCode } from '../common/errors.ts'
import { isAtPickup } from '../common/ledger/modes.ts'
import { isOpen, isWaiting, type OpenState } from '../common/purchase-states.ts'
import {
  type Action,
  abandonAfter,
  type Context,
  type DriveOptions,
  interrupted,
  leftToOperator,
  watched,
} from './action.ts'
import { endWait, openPage } from './hosted/actions.ts'
import { accepted, capture, endReview, joinQueue, screenAndAccept, screenAndPay } from './pay.ts'
import type { Purchase, PurchaseFailure, ReservedLine, Step } from './ports.ts'
import { paymentsOf } from './payments/providers.ts'
import { withRetry } from './retry.ts'

const actions: Readonly<Record<Exclude<OpenState, 'queued'>, Action>> = {
  pending: begin,
  admitted: reserve,
  reserved: pay,
  unpaid: endWait,
  review: endReview,
  approved: async (purchase, context) =>
    isAtPickup(purchase.checkout) ? accepted : await capture(purchase, context),
  paid: confirm,
  releasing: compensate,
}

/**
 * The caller must hold the purchase's claim. Returns the purchase once it is recorded as
 * `completed`, `failed` or waiting, or 'lost' when another server has taken the claim
 * and drives on. When the deadline passes, it throws the last AppError; the purchase then stalls
 * until a server claims it.
 */
export async function drive(purchase: Purchase, options: DriveOptions): Promise<Purchase | 'lost'> {
  const { ports, deadline } = options
  const retry: Context['retry'] = (call) => withRetry(call, ports, deadline, options.onOutage)
  // So that they are known by the end.
  ports.boughtTogether(purchase)
  for (let current = purchase; isOpen(current.state);) {
    assert(current.state !== 'queued', 'nobody has the claim on a queued purchase')
    const context = { ...options, retry, isFirstStep: current === purchase }
    const step = await actions[current.state](current, context)
    if (step === 'lost') return 'lost'
    const advanced = await record(current, step, context)
    if (advanced === 'lost' || !isOpen(advanced.state) || isWaiting(advanced.state)) return advanced
    current = advanced
  }
  return purchase
}

const noRoom: PurchaseFailure = {
  code: 'PURCHASE_ABANDONED',
  message: 'Too many purchases are waiting; nothing was charged. Try again in a few minutes.',
}

async function record(
  purchase: Purchase,
  step: Step,
  context: Context,
): Promise<Purchase | 'lost'> {
  const { ports, retry } = context
  try {
    const advanced = await retry((attempt) => ports.records.advance(purchase, step, attempt))
    assert(advanced.state === step.to, `a recorded step leads to its state: ${step.to}`)
    // Not before: a server that has lost its claim may have met the void of its successor.
    if (step.forOperator)
      ports.tellOperator(purchase.id, `A purchase is given up: ${step.forOperator}`)
    return advanced
  } catch (error) {
    if (isClaimLost(error)) return 'lost'
    const code = error instanceof AppError ? error.code : undefined
    // Under the next claim, the same step would halt the group again.
    if (code === 'REQUEST_REFUSED' && step.to !== 'releasing')
      return await record(purchase, abandonAfter(error), context)
    if (code !== 'QUANTITY_LIMIT') throw error
    return await record(purchase, { to: 'releasing', failure: noRoom }, context)
  }
}

/** Another server holds the claim, or has moved the purchase on under a claim of its own. */
export function isClaimLost(error: unknown): boolean {
  if (!(error instanceof AppError)) return false
  return error.code === 'STALE_CLAIM' || error.code === 'ILLEGAL_TRANSITION'
}

const outOfReach: PurchaseFailure = {
  code: 'PURCHASE_ABANDONED',
  message: 'Some of these items cannot be reached at the moment; nothing was charged.',
}

const noPayments: PurchaseFailure = {
  code: 'PURCHASE_ABANDONED',
  message:
    'Payments do not work at the moment. Nothing was charged, and your cart is kept. Try again later.',
}

function atOwners<T>(context: Context, call: (attempt: Deadline) => Promise<T>): Promise<T> {
  const work = context.retry(call)
  // If the only owner is slow, more purchases at once would not help.
  return context.ports.reservations.hasSeveralOwners ? watched(work, context) : work
}

async function begin(purchase: Purchase, context: Context): Promise<Step | 'lost'> {
  const canPay = context.card !== undefined || purchase.checkout !== undefined
  if (!canPay) return { to: 'releasing', failure: interrupted }
  if (context.ports.reservations.needsSilentGroup(purchase)) {
    // Nothing is held yet, unless another server was here before. So the cart need not stay locked.
    return { to: purchase.claim === 1 ? 'failed' : 'releasing', failure: outOfReach }
  }
  // Under a later claim, another server may have used the card already.
  const isUntouched = context.card !== undefined && purchase.claim === 1
  if (isUntouched && (await context.ports.isPaymentDown?.()))
    return { to: 'failed', failure: noPayments }
  // Nobody should wait, with money held on the card, for what is sold out already.
  const mustWait =
    context.queue && (await context.ports.reservations.seemInStock(purchase, context.deadline))
  return await (mustWait ? joinQueue : reserve)(purchase, context)
}

/**
 * From a products group these are final: no late copy of the request can reserve anything there.
 */
const reservationRefusals: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'OUT_OF_STOCK',
  'PRICE_CHANGED',
  'ITEM_NOT_FOUND',
  'CURRENCY_MISMATCH',
  'PARTNER_UNAVAILABLE',
  'UNDELIVERABLE',
  'QUANTITY_LIMIT',
])

async function reserve(purchase: Purchase, context: Context): Promise<Step | 'lost'> {
  const { ports } = context
  const { id: purchaseId, buyerId, delivery } = purchase
  const lines = purchase.lines.map(({ itemId, quantity, ceiling, renames }) => ({
    itemId,
    quantity,
    ceiling,
    ...(renames && { renames }),
  }))
  const isPaidAtPickup = isAtPickup(purchase.checkout)
  const request = { purchaseId, buyerId, lines, delivery, isPaidAtPickup }
  try {
    const reserved = await atOwners(context, (attempt) =>
      ports.reservations.reserve(request, attempt),
    )
    const postage = delivery && reserved.postage
    return { to: 'reserved', lines: withTerms(purchase, reserved.lines), postage }
  } catch (error) {
    const code = error instanceof AppError ? error.code : undefined
    // Another server, with a later claim, has released the purchase already.
    if (code === 'PURCHASE_ABANDONED') return 'lost'
    if (code === undefined || !reservationRefusals.has(code)) return abandonAfter(error)
    const { message, details } = error as AppError
    // Under a later claim, an earlier holder may have authorized the card. That must be voided.
    const holdsNothing = purchase.claim === 1 && details.othersMayHold !== true
    return { to: holdsNothing ? 'failed' : 'releasing', failure: { code, message } }
  }
}

function withTerms(purchase: Purchase, reserved: readonly ReservedLine[]) {
  return purchase.lines.map((line) => {
    const found = reserved.find(({ itemId }) => itemId === line.itemId)
    assert(found !== undefined, `all lines are reserved: ${line.itemId}`)
    assert(found.price.amount <= line.ceiling.amount, 'no price is above the one seen in the cart')
    const { sellerId, name, price, soldBy } = found
    return { ...line, reserved: { sellerId, name, price, soldBy } }
  })
}

function pay(purchase: Purchase, context: Context): Promise<Step | 'lost'> {
  if (isAtPickup(purchase.checkout)) return screenAndAccept(purchase, context)
  return (purchase.checkout ? openPage : screenAndPay)(purchase, context)
}

async function confirm(purchase: Purchase, context: Context): Promise<Step> {
  const { ports } = context
  await atOwners(context, (attempt) => ports.reservations.confirm(purchase, attempt))
  return { to: 'completed', boughtTogether: ports.boughtTogether(purchase) }
}

/**
 * Voids the payment, then releases the units: once units are for sale again, no charge for them
 * can succeed. Both also refuse a charge or a reservation that is still on its way.
 */
async function compensate(purchase: Purchase, context: Context): Promise<Step> {
  const { ports, retry } = context
  const { id, failure, claim } = purchase
  assert(failure !== undefined, 'a purchase that is released has a reason')
  if (purchase.checkout) return await compensateHosted(purchase, failure, context)
  // A reservation that is refused under the first claim comes before any use of the card.
  const isCardUnused = claim === 1 && reservationRefusals.has(failure.code)
  // Only a decline is final. After any other failure a charge may still be on its way.
  if (
    !isCardUnused &&
    failure.code !== 'PAYMENT_DECLINED' &&
    failure.code !== leftToOperator.code
  ) {
    const { status } = await retry((attempt) => ports.payments.voidPayment(id, attempt))
    assert(status === 'VOIDED' || status === 'DECLINED', `a voided payment is not ${status}`)
  }
  await atOwners(context, (attempt) => ports.reservations.release(purchase, attempt))
  return { to: 'failed', failure }
}

/**
 * A buyer can only authorize, and no server captures before `approved`. So until then the units go
 * first, and do not wait for a provider that is down. The void also closes the page.
 */
async function compensateHosted(
  purchase: Purchase,
  failure: PurchaseFailure,
  context: Context,
): Promise<Step> {
  const { ports, retry } = context
  const release = () =>
    atOwners(context, (attempt) => ports.reservations.release(purchase, attempt))
  const mayBeCaptured = purchase.transitions.some(({ state }) => state === 'approved')
  if (!mayBeCaptured) await release()
  const payments = paymentsOf(ports, purchase.checkout)
  const voided =
    failure.code === leftToOperator.code
      ? undefined
      : await retry((attempt) => payments.voidPayment(purchase.id, attempt))
  if (mayBeCaptured) await release()
  if (voided?.status !== 'UNKNOWN') return { to: 'failed', failure }
  const forOperator = `the provider does not know its checkout ${purchase.checkout?.id}`
  return { to: 'failed', failure, forOperator }
}
