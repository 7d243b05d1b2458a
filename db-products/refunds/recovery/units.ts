/**
 * Works out what was meant by a refund that is paid, although its order does not know of it. A server
 * of 0.3.0 or a partner has made it, or a restore has lost the decision.
 */
import type { Units } from '../../items/tables.ts'
import { atMost, minus, unitsBy } from '../../items/units.ts'
import { answeringClaims, withoutAmount } from '../../orders/money/claims.ts'
import type { Rules } from '../../orders/money/versions.ts'
import type { Return, SellerOrderRow } from '../../orders/tables.ts'
import { counting, keptOf, openOf, withCancellation } from '../../orders/units.ts'

/** A copy shows the refunds of which its owner has told nothing yet, or never will. */
export function followingRefunds(copy: SellerOrderRow): SellerOrderRow {
  const ahead = unitsBy(copy.lines, (line) => line.refunded - line.cancelled - line.returned)
  return ending(copy, ahead)
}

const reason = 'It was refunded before it was delivered.'

/** Such a refund is for shipped units first. Nobody needs to ship the others. */
function ending(order: SellerOrderRow, repaid: readonly Units[]): SellerOrderRow {
  const back = atMost(repaid, keptOf(order))
  const returned = withoutMootReturns(counting(order, 'returned', back))
  const lines = atMost(minus(repaid, back), openOf(order))
  if (lines.length === 0) return returned
  return withCancellation(returned, { lines, by: 'marketplace', reason })
}

/** For the refund of a sale that its order has not decided. */
export function following(
  order: SellerOrderRow,
  repaid: readonly Units[],
  { rules, answersClaims }: { readonly rules: Rules; readonly answersClaims: boolean },
): SellerOrderRow {
  const back = atMost(repaid, keptOf(order))
  const answered = answersClaims
    ? answeringClaims(order, back, { by: 'operator', postage: 0 }).order
    : order
  const ended = ending(answered, repaid)
  const hasCancelled = atMost(minus(repaid, back), openOf(order)).length > 0
  // A restored order may have been shipped since, and then its postage is spent.
  if (!hasCancelled || order.is_restored) return ended
  return rules.withRefund(ended, { lines: [], isRestocked: false, reason, kind: 'amount' })
}

const refunded = ({ stage: _, ...one }: Return): Return => ({
  ...withoutAmount(one),
  state: 'refunded',
})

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
  const lost = 'It was refunded after the backup from which this order comes.'
  return withCancellation(returned, { lines, by: 'marketplace', reason: lost })
}
