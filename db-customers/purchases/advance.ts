/**
 * Records the steps of a purchase. This code decides which steps are legal, and which server may
 * take them: the one that holds the current claim.
 */
import { z } from 'zod'
import { assert, unreachable } from '../../common/assert.ts'
import { type ErrorCode, isErrorCode, type Outcome, refuse, succeed } from '../../common/errors.ts'
import { placeOf } from '../../common/fair-queue.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { isAtPickup } from '../../common/ledger/modes.ts'
import { type Money, totalOf, unitsIn } from '../../common/money.ts'
import { isLegalTransition, isOpen, isWaiting } from '../../common/purchase-states.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { accountAt, accounts } from '../accounts/tables.ts'
import { savedAfter } from '../carts/copies.ts'
import { withoutUnits } from '../carts/lines.ts'
import { getSavedLines, putCart, putSavedLines } from '../carts/rows.ts'
import { carts } from '../carts/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { emailKey, mailAccount } from '../mail/rows.ts'
import { emails } from '../mail/tables.ts'
import { addToSales } from '../office/overview.ts'
import { getQueue, joinQueue } from '../queue/rows.ts'
import { countDecline } from '../screening/activity.ts'
import { prefetchAccount } from '../sessions/rows.ts'
import { purchaseReply } from './messages.ts'
import { reservedPostage, withPostage } from './postage.ts'
import { purchaseView, type PurchaseView } from './outcomes.ts'
import { inState, prefetchPurchase, staleClaim } from './rows.ts'
import { refuseIfSuspended } from './suspended.ts'
import { type PurchaseLine, type PurchaseRow, purchases } from './tables.ts'

/** A line as the products group reserved it. `price` is what the buyer will pay. */
const reservedLine = z.object({
  itemId: field.itemId,
  sellerId: z.union([field.accountId, z.literal(HOUSE_SELLER)]),
  price: field.money,
  name: field.itemName,
  soldBy: unlessEmpty(field.ascii(1, 32)),
})

/** Other commands lead to `pending` and `admitted`. */
const nextStates = [
  'QUEUED',
  'RESERVED',
  'UNPAID',
  'REVIEW',
  'APPROVED',
  'PAID',
  'COMPLETED',
  'RELEASING',
  'FAILED',
] as const

const nextState = z
  .enum(nextStates, { error: `must be one of ${nextStates.join(', ')}` })
  .transform((wire) => wire.toLowerCase() as Lowercase<typeof wire>)

const screening = z.object({
  verdict: z.enum(['allow', 'decline', 'review']),
  rule: field.message,
  lackedFacts: z.boolean(),
  approvesAtLimit: z.boolean(),
  decidedBy: field.message,
  note: field.message,
})

const suggestion = z.object({ itemId: field.itemId, name: field.itemName })

const failureCode = z
  .string()
  .refine((code) => code === '' || isErrorCode(code), { error: 'must be an error code or empty' })
  .transform((code) => code as ErrorCode | '')

const purchaseStep = z
  .object({
    purchaseId: field.purchaseId,
    claim: integer(1, Number.MAX_SAFE_INTEGER),
    to: nextState,
    lines: z.array(reservedLine).max(field.CART_LINES_MAX),
    authorizationId: field.ascii(0, 128),
    failureCode,
    failureMessage: field.message,
    claimSeconds: field.claimSeconds,
    queueMax: unlessEmpty(integer(1, 1_000_000)),
    screening: unlessEmpty(screening),
    boughtTogether: unlessEmpty(z.array(suggestion).max(3)),
    postage: unlessEmpty(reservedPostage),
    checkout: unlessEmpty(z.object({ id: field.ascii(1, 255), url: field.webAddress })),
  })
  .superRefine(({ to, lines, queueMax, screening, checkout }, context) => {
    const problem = (path: string, message: string) =>
      context.addIssue({ code: 'custom', path: [path], message })
    if (to === 'reserved' && lines.length === 0) problem('lines', 'are required for RESERVED')
    if (to !== 'reserved' && lines.length > 0) problem('lines', 'are only allowed for RESERVED')
    if (to === 'queued' && !queueMax) problem('queueMax', 'is required for QUEUED')
    if ((to === 'unpaid') !== (checkout !== undefined))
      problem('checkout', 'is required for UNPAID, and only allowed there')
    if (to === 'review' && !screening) problem('screening', 'is required for REVIEW')
  })
type Step = z.output<typeof purchaseStep>

export const advanceCalls = {
  advancePurchase: command('advancePurchase', {
    mustApply: ({ to }) => to !== 'reserved' && to !== 'unpaid',
    callers: ['sellers', 'buyers'],
    refusals: [
      'PURCHASE_NOT_FOUND',
      'STALE_CLAIM',
      'ILLEGAL_TRANSITION',
      'PRICE_CHANGED',
      'QUANTITY_LIMIT',
    ],
    shape: purchaseStep,
    prefetch: prefetchPurchase,
    async prefetchFound({ purchaseId, to }, keys, tables) {
      const purchase = await tables.get(purchases, { id: purchaseId })
      if (purchase === undefined) return
      prefetchAccount('buyer', purchase.buyer_id, keys)
      keys.add(carts, { token_hash: purchase.token_hash })
      if (to === 'completed') keys.add(emails, emailKey({ role: 'buyer', id: purchase.buyer_id }))
    },
    apply: advancePurchase,
    reply: purchaseReply,
  }),
}

/**
 * Records one transition. Repeating the step that led to the current state only renews the claim.
 * The claim is checked first, so that a server that has lost it always finds out.
 */
async function advancePurchase(
  body: Step,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<PurchaseView>> {
  const purchase = await tables.get(purchases, { id: body.purchaseId })
  if (!purchase) return refuse('PURCHASE_NOT_FOUND')
  if (body.claim !== purchase.claim) return staleClaim(purchase)
  // For a state that waits this is its time limit: until then, no server can claim the purchase.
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
  const refusal = body.to === 'paid' && (await refuseIfSuspended(purchase, tables))
  if (refusal) return refusal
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
  if (stepped.state === 'completed') await recordSale(stepped, tables, groupTimeMs)
  if (stepped.state === 'failed') await mailFailure(stepped, tables, groupTimeMs)
  if (!isOpen(stepped.state)) await unlockCart(stepped, tables)
  return succeed(await afterStep(stepped, tables))
}

/** What a step returns. Results are stored, so it leaves out the facts, which the caller has. */
async function afterStep(purchase: PurchaseRow, tables: TableSession): Promise<PurchaseView> {
  const { ticket } = purchase
  const view = purchaseView({ ...purchase, facts: null })
  return ticket === null ? view : { ...view, place: placeOf(await getQueue(tables), ticket) }
}

type Recorded = Partial<PurchaseRow>

/** What a step records besides the state. INVALID_ARGUMENT or PRICE_CHANGED if it does not fit. */
function recordedWith(step: Step, purchase: PurchaseRow): Outcome<Recorded> {
  const recorded = ownPartOf(step, purchase)
  const { screening } = step
  return recorded.ok && screening ? succeed({ ...recorded.value, screening }) : recorded
}

function ownPartOf(step: Step, purchase: PurchaseRow): Outcome<Recorded> {
  switch (step.to) {
    case 'reserved':
      return reservedAt(step, purchase)
    case 'queued':
      if (purchase.checkout !== null) return succeed({})
      return step.authorizationId === ''
        ? refuse('INVALID_ARGUMENT', { message: 'A purchase with a card waits authorized' })
        : succeed({ authorization_id: step.authorizationId })
    case 'unpaid':
      return purchase.checkout === null || isAtPickup(purchase.checkout)
        ? refuse('INVALID_ARGUMENT', {
            message: purchase.checkout
              ? 'This purchase is paid at pickup'
              : 'This purchase is paid with a card',
          })
        : succeed({ checkout: { ...purchase.checkout, ...step.checkout } })
    case 'review':
    case 'paid':
      if (isAtPickup(purchase.checkout)) return succeed({})
      return step.authorizationId === ''
        ? refuse('INVALID_ARGUMENT', { message: `An authorization is needed for ${step.to}` })
        : succeed({ authorization_id: step.authorizationId })
    case 'approved':
      return succeed({})
    case 'completed':
      return succeed({ bought_together: step.boughtTogether ?? null })
    case 'releasing':
    case 'failed':
      return failedBecause(step, purchase)
    default:
      return unreachable(step.to)
  }
}

/** The reserved lines must be exactly the purchase's items, none of them above its ceiling. */
function reservedAt({ lines: reserved, postage }: Step, purchase: PurchaseRow): Outcome<Recorded> {
  const reservedOf = new Map(reserved.map((line) => [line.itemId as string, line]))
  if (reserved.length !== purchase.lines.length || reservedOf.size !== purchase.lines.length) {
    return refuse('INVALID_ARGUMENT', { message: 'These are not the lines of the purchase' })
  }
  const lines: (PurchaseLine & { readonly price: Money })[] = []
  for (const line of purchase.lines) {
    const match = reservedOf.get(line.itemId)
    if (!match || match.price.currency !== line.ceiling.currency) {
      return refuse('INVALID_ARGUMENT', {
        message: `Item ${line.itemId} of the purchase is missing or has another currency`,
      })
    }
    if (match.price.amount > line.ceiling.amount) {
      return refuse('PRICE_CHANGED', {
        message: `The price of item ${line.itemId} is above what was seen in the cart`,
        details: { itemId: line.itemId, price: match.price, ceiling: line.ceiling },
      })
    }
    const { sellerId, price, name, soldBy } = match
    lines.push({ ...line, sellerId, price, name, ...(soldBy && { soldBy }) })
  }
  const total = totalOf(lines, purchase.total.currency)
  assert(
    total !== undefined,
    'prices up to the ceilings have a total, because the ceilings have one',
  )
  const paid = withPostage(total, postage, purchase)
  return paid.ok ? succeed({ lines, ...paid.value }) : paid
}

/** A purchase that is being released already has its reason, and keeps it. */
function failedBecause(step: Step, purchase: PurchaseRow): Outcome<Recorded> {
  if (purchase.failure_code !== null) return succeed({})
  if (step.failureCode === '') {
    return refuse('INVALID_ARGUMENT', { message: `A reason is needed for ${step.to}` })
  }
  const message = step.failureMessage === '' ? null : step.failureMessage
  return succeed({ failure_code: step.failureCode, failure_message: message })
}

/** Counts it, tells the buyer, and takes its units out of the saved cart. */
async function recordSale(
  purchase: PurchaseRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const { id, buyer_id, lines, total } = purchase
  const buyer = await accountAt('buyer', buyer_id, tables)
  await addToSales(groupTimeMs, { purchases: 1, amount: total.amount }, tables)
  await mailAccount(buyer, { kind: 'purchase', about: id }, tables, groupTimeMs)
  tables.put(accounts, { ...buyer, items_purchased: buyer.items_purchased + unitsIn(lines) })
  const saved = await getSavedLines(buyer_id, tables)
  if (saved.length > 0) putSavedLines(buyer_id, savedAfter(purchase, saved), tables)
}

/** A buyer whose purchase was held has probably left the page, and still expects the goods. */
async function mailFailure(
  { id, buyer_id, transitions, failure_code }: PurchaseRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const wasHeld = transitions.some(({ state }) => ['queued', 'review', 'approved'].includes(state))
  const isGivenUp = failure_code === 'PURCHASE_CANCELLED' || failure_code === 'PURCHASE_EXPIRED'
  if (!wasHeld || isGivenUp || !(await isGroupAt('0.6.0', tables))) return
  const buyer = { role: 'buyer', id: buyer_id } as const
  await mailAccount(buyer, { kind: 'failure', about: id }, tables, groupTimeMs)
}

/** The units that were bought leave the cart. They leave its base, as they do the saved cart. */
async function unlockCart(purchase: PurchaseRow, tables: TableSession): Promise<void> {
  const cart = await tables.get(carts, { token_hash: purchase.token_hash })
  if (cart?.locked_by !== purchase.id) return
  const bought = purchase.state === 'completed' ? purchase.lines : []
  const base = cart.base && withoutUnits(cart.base, bought)
  const lines = withoutUnits(cart.lines, bought)
  const delivery = purchase.state === 'completed' ? null : cart.delivery
  putCart({ ...cart, lines, base, delivery, locked_by: null }, tables)
}
