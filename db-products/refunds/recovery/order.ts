/**
 * Brings the row of an order up to date with a refund that is paid, although the order does not
 * list it (count.ts). It works out what the refund must have meant: for the amounts, for the
 * disputes, and for the units.
 */
import { itemId } from '../../../common/ids.ts'
import { fill, sumOf } from '../../../common/ledger/shares.ts'
import {
  lateWinId,
  noRebate,
  orderRefundId,
  parseOrderRefundId,
  type RefundDecision,
  type RefundKind,
} from '../../../common/orders/refunds.ts'
import type { TableSession } from '../../../platform/postgres/tables/tables.ts'
import type { Units } from '../../items/tables.ts'
import { atMost, minus, plus, unitsBy } from '../../items/units.ts'
import {
  addRebates,
  amountsBy,
  byLine,
  type Debt,
  debtOf,
  grantedOf,
  isEmpty,
  leftOfLines,
  owedOf,
  pricesOf,
  rebateOf,
  reductionsOf,
} from '../../orders/money/amounts.ts'
import { withoutGrant } from '../../orders/money/bank.ts'
import { answeringReturns, withoutAmount } from '../../orders/money/returns.ts'
import { paying, type Repaid, without, withRebate } from '../../orders/money/due.ts'
import type { Rules } from '../../orders/money/versions.ts'
import type {
  Dispute,
  LineRebate,
  OrderRefund,
  Return,
  SellerOrderRow,
} from '../../orders/tables.ts'
import { counting, keptOf, openOf, senderOfOrder, withCancellation } from '../../orders/units.ts'
import { refunds } from '../../sales/tables.ts'

/** `moved`: the units that the order had cancelled or taken back for this refund already. */
export type Counted = { readonly order: SellerOrderRow; readonly moved: readonly Units[] }

/** What the group's data version knows. */
type Knowledge = {
  readonly rules: Rules
  readonly hasDecisions: boolean
  readonly isByLine: boolean
}

export function countedIn(
  order: SellerOrderRow,
  repaid: Repaid & { readonly isItsOwn: boolean; readonly isSetOff: boolean },
  knowledge: Knowledge,
): Counted {
  const { refundId, decision } = repaid
  const due = knowledge.hasDecisions ? order.refunds.find(({ id }) => id === refundId) : undefined
  const lines = atMost(repaid.lines, order.lines)
  const own = repaid.isItsOwn ? decision : undefined
  const told = (own ?? due)?.rebate ?? noRebate
  const amounts = own?.amounts
  const rebate = knowledge.isByLine ? rebateByLine(order, { lines, told, amounts, due }) : told
  const hasPostage =
    repaid.postageOf.includes(senderOfOrder(order)) ||
    (due ? due.withPostage : !decision && owesPostageIn(order, refundId))
  if (lines.length === 0 && !hasPostage && isEmpty({ ...rebate, postage: 0 })) {
    return { order, moved: [] }
  }

  const made = parseOrderRefundId(refundId)
  const moved = atMost(lines, made ? owedOf(order) : plus(debtOf(order).lines, due?.lines ?? []))
  // After a restore, the order may not know its own refund. It must not use that id again.
  const refund_count = Math.max(order.refund_count, made?.orderId === order.id ? made.number : 0)
  const withPostage = hasPostage && rebate.postage === 0
  const noted =
    own && repaid.isSetOff && !due
      ? withLostSetOff(order, { lines, withPostage, rebate }, own)
      : withoutReversed(order, own)
  const known = due ? without(refundId, order) : withLostRebate(noted, rebate, decision?.kind)
  const paid = counting(withRebate(known, 'refunded', rebate), 'refunded', lines)
  const postage_state = postageStateOf(paid, withPostage)
  const counted = { ...paid, postage_state, refund_count }

  const rest = minus(lines, moved)
  if (order.origin) return { order: followingRefunds(counted), moved }
  if (!made && decision?.kind !== 'cancellation') {
    const { rules, hasDecisions: answersReturns } = knowledge
    return { order: following(counted, rest, { rules, answersReturns }), moved }
  }
  const isReturn = decision ? decision.kind === 'return' : repaid.isReturn === true
  return { order: catchingUp(counted, rest, isReturn), moved }
}

/** Old log entries do not name the postage of a refund. Owed postage is in the order's last one. */
function owesPostageIn(order: SellerOrderRow, refundId: string): boolean {
  return order.postage_state === 'owed' && refundId === orderRefundId(order.id, order.refund_count)
}

function postageStateOf(order: SellerOrderRow, isWhole: boolean): SellerOrderRow['postage_state'] {
  const isAll = (part = 0): boolean => part > 0 && part >= order.postage
  if (isWhole || isAll(order.rebates?.refunded.postage)) return 'refunded'
  const isOwed = order.postage_state === 'paid' && isAll(grantedOf(order).postage)
  return isOwed ? 'owed' : order.postage_state
}

type Known = {
  readonly lines: readonly Units[]
  readonly told: LineRebate
  /** What the customers group has kept of the decision, and what the order has. */
  readonly amounts: RefundDecision['amounts']
  readonly due: OrderRefund | undefined
}

/** Says which lines the adjustment is for. After a salvage, nobody knows, so it is spread anew. */
function rebateByLine(order: SellerOrderRow, known: Known): LineRebate {
  const { lines, told, amounts, due } = known
  if (due) return due.rebate ?? noRebate
  const price = byLine(pricesOf(order, lines))
  if (amounts) {
    const taken = new Map(amounts.map((one) => [one.itemId, one.amount]))
    const adjusted = amountsBy(
      order.lines,
      (line) => (taken.get(itemId(line.category, line.serial)) ?? 0) - price(line),
    )
    return { ...rebateOf(adjusted), ...told }
  }
  const failed = debtOf(order).rebate
  if (told.adjustment === failed.adjustment) return { ...failed, ...told }
  const [left, reduced, owed] = [
    byLine(leftOfLines(order)),
    reductionsOf(order),
    byLine(failed.lines),
  ]
  const each = (limitOf: (line: { readonly serial: number }) => number): number[] =>
    order.lines.map(limitOf)
  // A capped refund and the amount that has capped it can arrive here in either order.
  const shares =
    told.adjustment > 0
      ? fill(
          told.adjustment,
          each((line) => Math.max(owed(line), -reduced(line))),
          each((line) => Math.max(0, owed(line)) + left(line) - price(line)),
        )
      : fill(
          -told.adjustment,
          each((line) => Math.min(price(line), Math.max(reduced(line), -owed(line)))),
          each(reduced),
          each(price),
        ).map((share) => 0 - share)
  if (sumOf(shares) === 0) return told
  return { ...rebateOf(amountsBy(order.lines, (_, place) => shares[place] ?? 0)), ...told }
}

/** Grants it again, as far as the order does not owe it anyway. */
function withLostRebate(
  order: SellerOrderRow,
  rebate: LineRebate,
  kind: RefundKind | undefined,
): SellerOrderRow {
  if (kind === 'reversal') return withoutGrant(order, addRebates(noRebate, rebate, -1))
  const failed = debtOf(order).rebate
  const owed = byLine(failed.lines)
  const beyond = (amount: number, debt: number): number =>
    amount - Math.min(Math.max(amount, Math.min(0, debt)), Math.max(0, debt))
  return withRebate(order, 'granted', {
    ...rebateOf(amountsBy(rebate.lines ?? [], (line) => beyond(line.amount, owed(line)))),
    postage: Math.max(0, rebate.postage - failed.postage),
    adjustment: beyond(rebate.adjustment, failed.adjustment),
  })
}

/**
 * A lost dispute has repaid the buyer already, so a later refund moves no money, and is only set
 * off against it. Say the backup is from 12:00, and a refund of 20.00 was set off at 12:05. When
 * the restored order hears of that refund, it adds the 20.00 to what the dispute has paid for, so
 * that the same money cannot pay for a second refund.
 *
 * The order may know nothing of the dispute. Then it is open, until a server tells its end again.
 */
function withLostSetOff(
  order: SellerOrderRow,
  debt: Debt,
  { disputeId: id, isCharge }: RefundDecision,
): SellerOrderRow {
  if (id === undefined) return order
  const all = order.disputes ?? []
  const known: Dispute = all[placeOf(id, order)] ?? { id, state: 'open', amount: 0, setOff: 0 }
  const paid = paying(order, known, debt)
  const charged = addRebates(addRebates(paid.paid, known.paid, -1), known.charged)
  const dispute: Dispute = {
    ...paid,
    state: known.state === 'won' ? 'open' : known.state,
    amount: Math.max(known.amount, paid.setOff),
    ...(isCharge && { charged }),
  }
  return { ...order, disputes: all.toSpliced(placeOf(id, order), 1, dispute) }
}

function placeOf(disputeId: string, { disputes }: SellerOrderRow): number {
  const place = (disputes ?? []).findIndex(({ id }) => id === disputeId)
  return place < 0 ? (disputes?.length ?? 0) : place
}

/** Whether a dispute has paid this refund, and no refund of its late win is counted yet. */
export async function isStillSetOff(
  order: SellerOrderRow,
  decision: RefundDecision | undefined,
  tables: TableSession,
): Promise<boolean> {
  if (decision?.disputeId === undefined) return false
  const place = placeOf(decision.disputeId, order)
  const named = [decision.orderId, place, order.disputes?.[place]?.reversals ?? 0]
  for (const step of ['back', 'again'] as const) {
    if (await tables.get(refunds, { refund_id: lateWinId(named, step) })) return false
  }
  return true
}

/**
 * An order that is booked anew would list a late win under new ids, and so pay it again. It
 * therefore forgets the dispute whose reversal it counts.
 */
function withoutReversed(
  order: SellerOrderRow,
  decision: RefundDecision | undefined,
): SellerOrderRow {
  if (decision?.kind !== 'reversal' || decision.orderId === order.id) return order
  const { postage, adjustment } = decision.rebate ?? noRebate
  const reversed = order.disputes?.find(({ setOff }) => setOff === -postage - adjustment)
  return { ...order, disputes: order.disputes?.filter((one) => one !== reversed) ?? null }
}

/** A copy shows the refunds of which its owner has told nothing yet, or never will. */
export function followingRefunds(copy: SellerOrderRow): SellerOrderRow {
  const ahead = unitsBy(copy.lines, (line) => line.refunded - line.cancelled - line.returned)
  return ending(copy, ahead)
}

/** For the refund of a sale that its order has not decided. */
function following(
  order: SellerOrderRow,
  repaid: readonly Units[],
  { rules, answersReturns }: { readonly rules: Rules; readonly answersReturns: boolean },
): SellerOrderRow {
  const back = atMost(repaid, keptOf(order))
  const answered = answersReturns
    ? answeringReturns(order, back, { by: 'operator', postage: 0 }).order
    : order
  const ended = ending(answered, repaid)
  const hasCancelled = atMost(minus(repaid, back), openOf(order)).length > 0
  // A restored order may have been shipped since, and then its postage is spent.
  if (!hasCancelled || order.is_restored) return ended
  return rules.withRefund(ended, { lines: [], isRestocked: false, reason, kind: 'amount' })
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

/** A return needs no answer once all its units are refunded. A copy hears that from its owner. */
function withoutMootReturns(order: SellerOrderRow): SellerOrderRow {
  if (order.origin) return order
  const returns = order.returns.map((one) => {
    const isMoot = one.state === 'requested' && atMost(one.lines, keptOf(order)).length === 0
    return isMoot ? refunded(one) : one
  })
  return { ...order, returns }
}

const refunded = ({ stage: _, ...one }: Return): Return => ({
  ...withoutAmount(one),
  state: 'refunded',
})

/** Repeats the cancellation or the return that a restore has lost. That has settled the postage. */
function catchingUp(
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
