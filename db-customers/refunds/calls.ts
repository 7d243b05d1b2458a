/**
 * The records of refunds. An order has decided each, unless its sale has none. Opening one sets its
 * units aside in the purchase, so no unit is refunded twice. The buyer servers do the rest
 * (purchases/drive-refund.ts).
 */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { isAtPickup } from '../../common/ledger/modes.ts'
import { unitsIn } from '../../common/money.ts'
import { refundDecision } from '../../platform/rpc/refund-decision.ts'
import { noRebate } from '../../common/orders/refunds.ts'
import { type Postage, sumOfPostage } from '../../common/orders/shipping.ts'
import { refundTransitions } from '../../common/purchase-states.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { accountAt, accounts } from '../accounts/tables.ts'
import { sender } from '../addresses/fields.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { mailAccount } from '../mail/rows.ts'
import { mailedBefore } from '../mail/tables.ts'
import { addToSales } from '../office/overview.ts'
import { markingRefunded, postageLeft } from '../purchases/postage.ts'
import { prefetchPurchase } from '../purchases/rows.ts'
import { type PurchaseLine, type PurchaseRow, purchases } from '../purchases/tables.ts'
import { refundReply } from './messages.ts'
import { refundView, type RefundView } from './outcomes.ts'
import { type RefundRow, refunds } from './tables.ts'

/**
 * Without lines and postage: all that is left of the purchase. sellerId 0: the operator. With a
 * `reason`, such as for what an owner has cancelled or taken back, the lines and the postage count
 * as far as they are left, unless it `isExact`.
 */
const newRefund = z
  .object({
    refundId: field.purchaseId,
    purchaseId: field.purchaseId,
    sellerId: integer(0, Number.MAX_SAFE_INTEGER),
    lines: z
      .array(z.object({ itemId: field.itemId, quantity: field.quantity }))
      .max(field.CART_LINES_MAX),
    restock: z.boolean(),
    reason: unlessEmpty(field.message),
    postageOf: unlessEmpty(z.array(sender).max(field.CART_LINES_MAX)),
    isExact: unlessEmpty(z.literal(true)),
    isLost: unlessEmpty(z.literal(true)),
    decision: unlessEmpty(refundDecision),
  })
  .refine(({ postageOf, reason }) => postageOf === undefined || reason !== undefined, {
    path: ['postageOf'],
    error: 'needs a reason',
  })
  .refine(({ lines, reason }) => lines.length <= 1 || reason !== undefined, {
    path: ['lines'],
    error: 'must be at most one without a reason',
  })
  .refine(({ sellerId, lines }) => sellerId === 0 || lines.length > 0, {
    path: ['lines'],
    error: 'are required for a seller',
  })
type NewRefund = z.output<typeof newRefund>

const refundStep = z.object({
  refundId: field.purchaseId,
  to: z.enum(['repaid', 'completed', 'failed']),
  failure: unlessEmpty(field.message),
})

const opening = command('openRefund', {
  mustApply: ({ sellerId }) => sellerId === 0,
  callers: ['sellers', 'buyers'],
  // A seller refunds its own sales, and a buyer server what an order owes.
  callersWith({ sellerId, reason, ...what }) {
    if (isForAll(what)) return onlyOperator
    return sellerId === 0 || reason !== undefined ? ['buyers'] : ['sellers', 'buyers']
  },
  refusals: ['PURCHASE_NOT_FOUND', 'NOT_REFUNDABLE'],
  shape: newRefund,
  prefetch: prefetchPurchase,
  apply: openRefund,
  reply: refundReply,
})

export const refundCalls = {
  openRefund: opening,

  advanceRefund: command('advanceRefund', {
    mustApply: true,
    callers: ['buyers'],
    refusals: ['REFUND_NOT_FOUND'],
    shape: refundStep,
    apply: advanceRefund,
    reply: refundReply,
  }),
}

async function openRefund(
  body: NewRefund,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<RefundView>> {
  const { refundId: id, purchaseId, sellerId, restock } = body
  // The stored result of the first request is kept for a day only.
  const earlier = await tables.get(refunds, { id })
  if (earlier !== undefined) return succeed(refundView(earlier))
  const purchase = await tables.get(purchases, { id: purchaseId })
  if (!purchase) {
    return refuse('PURCHASE_NOT_FOUND', { message: `There is no purchase ${purchaseId}` })
  }
  const requested = linesToRefund(body, purchase)
  if (!requested.ok) return requested
  const lines = requested.value
  const { postage: part, adjustment } = body.decision?.rebate ?? noRebate
  const postage = postageToRefund(body, purchase)
  const isReversal = body.decision?.kind === 'reversal'
  if (lines.length + postage.length === 0 && adjustment <= 0 && !isReversal) {
    const message = `All of purchase ${purchaseId} is refunded already`
    return refuse('NOT_REFUNDABLE', { message })
  }
  const lacksUnits = unitsIn(lines) < unitsIn(body.lines)
  const lacksPostage = postage.length < (body.postageOf?.length ?? 0)
  // An order counts a rebate in full, and an adjustment was worked out for all of the refund.
  const isExact = body.isExact || adjustment !== 0
  if ((isExact && lacksUnits) || ((isExact || part > 0) && lacksPostage)) {
    return refuse('NOT_REFUNDABLE', { message: 'Some of this has just been refunded. Look again' })
  }
  const amount = purchase.lines.reduce(
    (sum, { itemId, price }) => sum + (price?.amount ?? 0) * unitsOf(itemId, lines),
    sumOfPostage(postage) + adjustment,
  )
  if (amount < 0 && !isReversal) {
    return refuse('NOT_REFUNDABLE', { message: 'Its total would be negative' })
  }
  const refund: RefundRow = {
    id,
    serial: await nextNumber('refund', tables),
    purchase_id: purchaseId,
    seller_id: sellerId === 0 ? null : sellerId,
    state: 'pending',
    lines,
    postage: postage.length > 0 ? postage : null,
    total: { amount, currency: purchase.total.currency },
    restock,
    opened_at_ms: groupTimeMs,
    reason: body.reason ?? null,
    failure: null,
    checkout_id: purchase.checkout?.id ?? null,
    decision: body.decision ?? null,
  }
  tables.put(refunds, refund)
  if (body.isLost) tables.put(mailedBefore, { id })
  tables.put(purchases, withRefunded(purchase, refund, 1))
  return succeed(refundView(refund))
}

const leftOf = ({ quantity, refunded = 0 }: PurchaseLine): number => quantity - refunded

function isForAll({
  lines,
  postageOf,
  decision,
}: Pick<NewRefund, 'lines' | 'postageOf' | 'decision'>): boolean {
  return lines.length === 0 && postageOf === undefined && decision === undefined
}

/** A reversal has a negative part, which leaves more of the postage to be refunded. */
function postageToRefund(body: NewRefund, purchase: PurchaseRow): Postage[] {
  const { postageOf = [], decision } = body
  const part = decision?.rebate?.postage ?? 0
  if (part < 0) return postageOf.map((sender) => ({ sender, amount: part }))
  return postageLeft(purchase, isForAll(body) ? 'all' : postageOf).flatMap((left) =>
    part > left.amount ? [] : { ...left, amount: part || left.amount },
  )
}

function linesToRefund(
  body: NewRefund,
  { id, state, lines }: PurchaseRow,
): Outcome<RefundRow['lines']> {
  const { lines: named, sellerId, reason } = body
  const no = (message: string) => refuse('NOT_REFUNDABLE', { message })
  if (state !== 'completed') return no(`Purchase ${id} is not completed. Its state is: ${state}`)
  const [requested] = named
  // A seller may have refunded an order before it turned out that nobody can deliver it.
  if (requested === undefined || reason !== undefined) {
    const mostOf = (itemId: string) => (isForAll(body) ? Infinity : unitsOf(itemId, named))
    const rest = lines
      .map((line) => ({
        itemId: line.itemId,
        quantity: Math.min(leftOf(line), mostOf(line.itemId)),
      }))
      .filter(({ quantity }) => quantity > 0)
    return succeed(rest)
  }
  const line = lines.find(({ itemId }) => itemId === requested.itemId)
  if (line === undefined || (sellerId !== 0 && line.sellerId !== sellerId)) {
    return no(`You have not sold item ${requested.itemId} in purchase ${id}`)
  }
  const left = leftOf(line)
  if (left === 0) return no('All units of this sale are refunded already')
  if (left < requested.quantity) return no(`Only ${left} of the units of this sale can be refunded`)
  return succeed([requested])
}

/** A step that was taken before changes nothing. */
async function advanceRefund(
  { refundId: id, to, failure }: z.output<typeof refundStep>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<RefundView>> {
  const refund = await tables.get(refunds, { id })
  if (!refund) return refuse('REFUND_NOT_FOUND')
  if (!refundTransitions[refund.state].includes(to)) return succeed(refundView(refund))
  const purchase = await tables.get(purchases, { id: refund.purchase_id })
  assert(purchase !== undefined, 'purchases are never removed')
  if (to === 'failed') tables.put(purchases, withRefunded(purchase, refund, -1))
  if (to === 'completed') {
    const buyer = await accountAt('buyer', purchase.buyer_id, tables)
    const items_purchased = buyer.items_purchased - unitsIn(refund.lines)
    tables.put(accounts, { ...buyer, items_purchased })
    // Without an order, nobody knows whether a pickup was paid, and nobody hands anything back.
    const kind = refund.decision?.kind ?? (isAtPickup(purchase.checkout) ? 'unpaid' : undefined)
    const { amount } = refund.total
    // What was never paid has not been a sale, either.
    if (kind === 'unpaid') await addToSales(purchase.stepped_at_ms, { amount: -amount }, tables)
    else await addToSales(refund.opened_at_ms, { refunded: amount }, tables)
    if (amount > 0 && kind !== 'unpaid')
      await mailAccount(buyer, { kind: 'refund', about: id }, tables, groupTimeMs)
  }
  const advanced = { ...refund, state: to, failure: failure ?? null }
  tables.put(refunds, advanced)
  return succeed(refundView(advanced))
}

function withRefunded(purchase: PurchaseRow, given: RefundRow, sign: 1 | -1): PurchaseRow {
  const lines = purchase.lines.map((line) => ({
    ...line,
    refunded: (line.refunded ?? 0) + sign * unitsOf(line.itemId, given.lines),
  }))
  return { ...purchase, lines, postage: markingRefunded(purchase, given.postage ?? [], sign) }
}

function unitsOf(itemId: string, lines: RefundRow['lines']): number {
  return lines.find((line) => line.itemId === itemId)?.quantity ?? 0
}
