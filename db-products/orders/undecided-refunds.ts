/**
 * Works out what was meant by a refund that is paid, although its order does not know of it. A server
 * of 0.3.0 or a partner has made it, or a restore has lost the decision.
 */
import { answeringReturns } from './claims.ts'
import { withRefund } from './due-refunds.ts'
import { counting, keptOf, openOf, withCancellation } from './rows.ts'
import type { Return, SellerOrderRow, Units } from './tables.ts'
import { atMost, minus, unitsBy } from './units.ts'

/** A copy shows the refunds of which its owner has told nothing yet, or never will. */
export function followingRefunds(copy: SellerOrderRow): SellerOrderRow {
  const ahead = unitsBy(copy.lines, (line) => line.refunded - line.cancelled - line.returned)
  return following(copy, ahead)
}

/** The refund of a sale is for shipped units first. Nobody needs to ship the others. */
export function following(
  order: SellerOrderRow,
  repaid: readonly Units[],
  isUpgraded = false,
): SellerOrderRow {
  const back = atMost(repaid, keptOf(order))
  const answered = isUpgraded ? answeringReturns(order, back, 'operator') : order
  const returned = withoutMootReturns(counting(answered, 'returned', back))
  const lines = atMost(minus(repaid, back), openOf(order))
  if (lines.length === 0) return returned
  const reason = 'It was refunded before it was delivered.'
  const cancelled = withCancellation(returned, { lines, by: 'marketplace', reason })
  // A restored order may have been shipped since, and then its postage is spent.
  // Only its owner gives up the postage of a copy.
  if (order.is_restored || order.origin) return cancelled
  return withRefund(cancelled, {
    lines: [],
    isRestocked: false,
    reason,
    ...(isUpgraded && { kind: 'amount' }),
  })
}

const refunded = ({ stage: _, ...one }: Return): Return => ({ ...one, state: 'refunded' })

/** A return needs no answer once all its units are refunded. A copy hears that from its owner. */
function withoutMootReturns(order: SellerOrderRow): SellerOrderRow {
  if (order.origin) return order
  const returns = order.returns.map((one) => {
    const isMoot = one.state === 'requested' && atMost(one.lines, keptOf(order)).length === 0
    return isMoot ? refunded(one) : one
  })
  return { ...order, returns }
}

/** Repeats the cancellation or the return that a restore has lost. That has settled the postage. */
export function catchingUp(
  order: SellerOrderRow,
  repaid: readonly Units[],
  isReturn: boolean,
): SellerOrderRow {
  if (repaid.length === 0) return order
  const back = atMost(isReturn ? repaid : minus(repaid, openOf(order)), keptOf(order))
  const granted = order.returns.findIndex(
    ({ state, lines }) => state === 'requested' && minus(lines, back).length === 0,
  )
  const returns = order.returns.map((one, place) => (place === granted ? refunded(one) : one))
  const returned = counting({ ...order, returns }, 'returned', back)
  const lines = atMost(minus(repaid, back), openOf(order))
  if (lines.length === 0) return returned
  const reason = 'It was refunded after the backup from which this order comes.'
  return withCancellation(returned, { lines, by: 'marketplace', reason })
}
