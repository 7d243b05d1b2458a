/**
 * Tells the orders of the disputes at Stripe, and of the refunds in its Dashboard
 * (db-products/refunds/disputes.ts). The buyer servers do that in turns (watch.ts), and the office
 * does it before each run of payouts.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { shareOf } from '../../common/ledger/rates.ts'
import { sumOf } from '../../common/ledger/shares.ts'
import { unusedOf } from '../../common/orders/orders.ts'
import { BANK_REASON, isForeignRefund } from '../../common/orders/refunds.ts'
import type { Refund__Output } from '../../db-customers/api.ts'
import type { Order__Output } from '../../db-products/api.ts'
import type { SeenDispute } from '../../integrations/stripe/disputes.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import { amountsOf } from '../../roles/server/order-bodies.ts'
import { findPurchase, type OrderGroups, ordersOf } from './orders.ts'

/** False: an order must first finish its refunds, so the caller has to tell it again later. */
export async function noteDispute(
  { id: disputeId, purchaseId, state, amount, seenAtUnixMs }: SeenDispute,
  groups: OrderGroups,
  deadline: Deadline,
): Promise<boolean> {
  const purchase = await findPurchase(purchaseId, groups, deadline)
  if (purchase === undefined || purchase.state === 'FAILED') return true
  if (purchase.state !== 'COMPLETED') {
    throw new AppError('UNAVAILABLE', {
      message: `The disputed purchase ${purchaseId} is under way`,
    })
  }
  const orders = await ordersOf(purchase, groups, deadline)
  const known = (order: Order__Output) => order.disputes.find(({ id }) => id === disputeId)
  const behind = orders.filter((order) => isNews(state, known(order)?.state))
  const shared = orders.reduce((sum, order) => sum + (known(order)?.amount ?? 0), 0)
  const left = amount.amount - shared
  const isRefund = isForeignRefund(disputeId) && state === 'lost'
  // Stripe does not know which order a refund is for. If only one has just that much left, it is that.
  const fitting = isRefund ? behind.filter((order) => keptOf(order) === left) : []
  const shares = sharesOf(left, fitting.length === 1 ? fitting : behind)
  const worthOf = (order: Order__Output): number => keptOf(order) + (known(order)?.amount ?? 0)
  const isGuess = isRefund && isAmbiguous(amount.amount, orders.map(worthOf))
  let isDone = true
  for (const order of behind) {
    const [orderId, share] = [order.id, shares.get(order) ?? 0]
    const mayBeMeant = share > 0 || (isGuess && worthOf(order) > amount.amount)
    if (isRefund && !mayBeMeant && known(order) === undefined) continue
    const news = { orderId, disputeId, state, amount: share, seenAtUnixMs, isGuess }
    const noted = { context: unkeyedContext(), ...news, charged: chargedIn(purchase, orderId) }
    await groups.products.noteDispute(noted, { deadline }).catch((error) => {
      if (!(error instanceof AppError && error.code === 'NOT_REFUNDABLE')) throw error
      isDone = false
    })
  }
  return isDone
}

/** `worths`: what each order had left. False if the refund is for all, or for all of the largest. */
function isAmbiguous(amount: number, worths: readonly number[]): boolean {
  const [largest = 0, second = 0] = worths.toSorted((a, b) => b - a)
  return second > 0 && amount < sumOf(worths) && (amount !== largest || second === largest)
}

/**
 * Before Agora refunds a payment that was also refunded in the Dashboard. False if that may have
 * paid this refund. It then fails, and the order sets it against what the buyer has got
 * (db-products/refunds/count.ts). The answer never changes once the order has heard, because
 * several servers may drive one refund, and one must not pay what another has given up.
 */
export async function mayRefundAfter(
  foreign: readonly SeenDispute[],
  refundId: string,
  groups: OrderGroups,
  deadline: Deadline,
): Promise<boolean> {
  for (const one of foreign) await noteDispute(one, groups, deadline)
  const purchase = foreign[0] && (await findPurchase(foreign[0].purchaseId, groups, deadline))
  const orders = purchase ? await ordersOf(purchase, groups, deadline) : []
  return !orders.some(({ disputes }) => disputes.some((one) => one.overtaken.includes(refundId)))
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

/** What the buyer has not got back of an order, by a refund or by another dispute. */
function keptOf(order: Order__Output): number {
  const { total, refunded } = amountsOf(order)
  const taken = sumOf(order.disputes.map(unusedOf))
  return Math.max(0, total.amount - refunded.amount - taken)
}

/** In proportion to what is kept of each order, and no more than that. */
function sharesOf(amount: number, orders: readonly Order__Output[]): Map<Order__Output, number> {
  let whole = orders.reduce((sum, order) => sum + keptOf(order), 0)
  let left = Math.max(0, Math.min(amount, whole))
  const shares = orders.map((order) => {
    const share = whole === 0 ? 0 : shareOf(left, keptOf(order), whole)
    left -= share
    whole -= keptOf(order)
    return [order, share] as const
  })
  return new Map(shares)
}
