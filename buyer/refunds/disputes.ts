/**
 * Tells the orders of the disputes at Stripe (db-products/refunds/disputes.ts). The buyer servers
 * do that in turns, and the office does it before each run of payouts.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { shareOf } from '../../common/ledger/rates.ts'
import { BANK_REASON } from '../../common/orders/refunds.ts'
import type { Refund__Output } from '../../db-customers/api.ts'
import type { Order__Output } from '../../db-products/api.ts'
import type { SeenDispute } from '../../integrations/stripe/disputes.ts'
import { type Groups, unkeyedContext } from '../../roles/server/groups.ts'
import { amountsOf } from '../../roles/server/order-bodies.ts'
import { noteBounce } from './bounces.ts'
import type { HostedPayments } from '../purchase/ports.ts'

/** A purchase has at most as many lines, and so as many orders. */
const ORDERS_MAX = 100

/** False: an order must first finish its refunds, so the caller has to tell it again later. */
export async function noteDispute(
  { id: disputeId, purchaseId, state, amount, seenAtUnixMs }: SeenDispute,
  { customers, products }: Pick<Groups, 'customers' | 'products'>,
  deadline: Deadline,
): Promise<boolean> {
  const { purchase } = await customers
    .getPurchase({ context: {}, purchaseId }, { deadline })
    .catch((error: unknown) => {
      if (error instanceof AppError && error.code === 'PURCHASE_NOT_FOUND')
        return { purchase: null }
      throw error
    })
  if (purchase === null || purchase.state === 'FAILED') return true
  if (purchase.state !== 'COMPLETED') {
    throw new AppError('UNAVAILABLE', {
      message: `The disputed purchase ${purchaseId} is under way`,
    })
  }
  const wanted = { context: {}, buyerId: purchase.buyerId, purchaseId, limit: ORDERS_MAX }
  const { orders } = await products.listBuyerOrders(wanted, { deadline })
  const known = (order: Order__Output) => order.disputes.find(({ id }) => id === disputeId)
  const behind = orders.filter((order) => isNews(state, known(order)?.state))
  const shared = orders.reduce((sum, order) => sum + (known(order)?.amount ?? 0), 0)
  let isDone = true
  for (const [{ id: orderId }, share] of sharesOf(amount.amount - shared, behind)) {
    const news = { orderId, disputeId, state, amount: share, seenAtUnixMs }
    const noted = { context: unkeyedContext(), ...news, charged: chargedIn(purchase, orderId) }
    await products.noteDispute(noted, { deadline }).catch((error) => {
      if (!(error instanceof AppError && error.code === 'NOT_REFUNDABLE')) throw error
      isDone = false
    })
  }
  return isDone
}

/** An order that has never heard of a dispute is like one whose dispute is won. */
function isNews(state: SeenDispute['state'], known = 'won'): boolean {
  // While a lost dispute is appealed, the buyer keeps the money.
  return known === 'lost' || known === 'settled' ? state === 'won' : state !== known
}

/** What a release before 0.5.0 has charged to the seller. Only the refund's record says that. */
function chargedIn({ refunds }: { readonly refunds: Refund__Output[] }, orderId: number): number {
  const charges = refunds.filter(
    ({ decision, reason }) =>
      decision?.orderId === orderId && decision.kind === 'amount' && reason === BANK_REASON,
  )
  return charges.reduce((sum, { total }) => sum + (total?.amount ?? 0), 0)
}

/** In proportion to what the buyer has not got back of each order, and no more than that. */
function sharesOf(amount: number, orders: readonly Order__Output[]): [Order__Output, number][] {
  const keptOf = (order: Order__Output): number => {
    const { total, refunded } = amountsOf(order)
    return total.amount - refunded.amount
  }
  let whole = orders.reduce((sum, order) => sum + keptOf(order), 0)
  let left = Math.max(0, Math.min(amount, whole))
  return orders.map((order) => {
    const share = whole === 0 ? 0 : shareOf(left, keptOf(order), whole)
    left -= share
    whole -= keptOf(order)
    return [order, share]
  })
}

type Turn = { readonly index: number; readonly count: number }

type Watching = {
  readonly stripe: Pick<HostedPayments, 'listDisputes' | 'listBounces'>
  readonly groups: Pick<Groups, 'customers' | 'products'>
  readonly turn: Turn
  /** When this server has last captured a payment. */
  readonly capturedAtUnixMs: () => number
  readonly signal: AbortSignal
  readonly onError: (error: unknown) => void
}

const MINUTE_MS = 60_000
/** Between the turns of two servers. That is 2,880 reads a month, of a small account's 10,000. */
const TURN_MINUTES = 15
/** Each payment allows 500 reads, so after one a server can afford to look every minute. */
const AFTER_PAYMENT_MS = 30 * MINUTE_MS
const STEP_WITHIN_MS = 15_000
/** Then the orders are asked again: a restore may have lost what they were told. */
const REMEMBERED_MS = 3_600_000

/** Whether this server looks for disputes in this minute. */
export function isLookDue(nowUnixMs: number, turn: Turn, capturedAtUnixMs: number): boolean {
  const minute = Math.round(nowUnixMs / MINUTE_MS)
  const isItsTurn = minute % (turn.count * TURN_MINUTES) === turn.index * TURN_MINUTES
  return isItsTurn || nowUnixMs - capturedAtUnixMs < AFTER_PAYMENT_MS
}

/** It also tells orders of bounced refunds. Runs until `signal` is aborted. Never rejects. */
export async function watchDisputes({
  stripe,
  groups,
  turn,
  capturedAtUnixMs,
  signal,
  onError,
}: Watching): Promise<void> {
  const inTime = (): Deadline => ({ atUnixMs: Date.now() + STEP_WITHIN_MS })
  const report = (error: unknown): void => void (signal.aborted || onError(error))
  const noted = new Set<string>()
  for (let sinceMs = Date.now(); !signal.aborted;) {
    // A timer can fire a moment before the whole minute.
    const pauseMs = Math.ceil((Date.now() + 1_000) / MINUTE_MS) * MINUTE_MS - Date.now()
    const disputes = await sleep(pauseMs, undefined, { signal })
      .then(() =>
        isLookDue(Date.now(), turn, capturedAtUnixMs()) ? stripe.listDisputes(inTime()) : [],
      )
      .catch(report)
    if (Date.now() - sinceMs > REMEMBERED_MS) {
      noted.clear()
      sinceMs = Date.now()
    }
    for (const dispute of disputes ?? []) {
      const name = `${dispute.id} ${dispute.state}`
      if (noted.has(name) || signal.aborted) continue
      if (await noteDispute(dispute, groups, inTime()).catch(report)) noted.add(name)
    }
    for (const bounce of (await stripe.listBounces(noted, inTime()).catch(report)) ?? []) {
      if (signal.aborted) continue
      const noting = noteBounce(bounce, groups, { deadline: inTime() })
      await noting.then(() => noted.add(bounce.id), report)
    }
  }
}
