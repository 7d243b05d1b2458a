/** Writes into the row of an order what the buyer's bank has decided about a dispute. It is pure. */
import { orderLimits, unusedOf } from '../../../common/orders/orders.ts'
import {
  BANK_REASON,
  FOREIGN_REASON,
  isForeignRefund,
  lateWinId,
  noRebate,
} from '../../../common/orders/refunds.ts'
import type { Dispute, LineRebate, OrderRefund, SellerOrderRow } from '../tables.ts'
import {
  addRebates,
  amountsBy,
  isEmpty,
  leftOf,
  noDebt,
  rebateOf,
  reductionsOf,
  takenByBank,
} from './amounts.ts'
import { granting, type NewRefund, restOfSetOff, withDue, withRebate } from './due.ts'

/** The news from the bank that an order follows. A bank can take its own decision back. */
const disputeTransitions: Readonly<Record<Dispute['state'], readonly Dispute['state'][]>> = {
  open: ['won', 'lost'],
  won: ['open', 'lost'],
  lost: ['won'],
  settled: ['won'],
}

export type News = {
  readonly disputeId: string
  readonly state: 'open' | 'won' | 'lost'
  /** This order's share of it. */
  readonly amount: number
  /** When the provider said so. Log entries from before 0.5.0 do not tell. */
  readonly seenAtUnixMs?: number | undefined
  /** What a release before 0.5.0 has charged to the seller for it. */
  readonly charged?: number | undefined
  readonly isGuess?: true | undefined
}

/** `no news`: the order knows that, or something later. `too early`: refunds must end first. */
export function withNews(
  order: SellerOrderRow,
  { disputeId: id, state, amount, seenAtUnixMs = 0, isGuess }: News,
): SellerOrderRow | 'no news' | 'too early' {
  const all = order.disputes ?? []
  const known = all.find((one) => one.id === id)
  const overtaken =
    isForeignRefund(id) && state === 'lost' ? order.refunds.map((due) => due.id) : []
  const taken = {
    amount: state === 'lost' ? amount : 0,
    setOff: 0,
    ...(overtaken.length > 0 && { overtaken }),
    ...(isGuess && { isGuess }),
  }
  const now: Dispute = { id, state, ...taken, ...(seenAtUnixMs > 0 && { seenAtUnixMs }) }
  if (known === undefined) {
    const isNews = state !== 'won' && all.length < orderLimits.disputes
    return isNews ? { ...order, disputes: [...all, now] } : 'no news'
  }
  const age = (known.seenAtUnixMs ?? 0) - seenAtUnixMs
  const isLater = age < 0 || (known.state === 'open' && (age === 0 || seenAtUnixMs === 0))
  if (!isLater || !disputeTransitions[known.state].includes(state)) return 'no news'
  const place = all.indexOf(known)
  const hasPaid = known.setOff > 0
  // After a restore, an open dispute may have paid for refunds. Then `amount` is the unused rest.
  if (hasPaid && state === 'lost') {
    const lost = { ...known, ...now, amount: known.amount + amount, setOff: known.setOff }
    return { ...order, disputes: all.with(place, lost) }
  }
  const reversals = (known.reversals ?? 0) + Number(hasPaid)
  const disputes = all.with(place, { ...now, ...(reversals > 0 && { reversals }) })
  if (!hasPaid) return { ...order, disputes }
  if (order.refunds.length > 0) return 'too early'
  return withReversal({ ...order, disputes }, known, place)
}

/** The refund with which the seller bears what the bank has taken, and no other refund has used. */
export function chargeForSeller(order: SellerOrderRow): NewRefund {
  const amount = Math.max(0, Math.min(takenByBank(order), leftOf(order)))
  const lost = order.disputes?.find((one) => unusedOf(one) > 0)
  const reason = lost && isForeignRefund(lost.id) ? FOREIGN_REASON : BANK_REASON
  return { kind: 'amount', isRestocked: false, reason, lines: [], postage: 0, amount }
}

/**
 * Ends the lost disputes. `before` is the order without the seller's charge. Each dispute keeps its
 * part of that charge, because a late win gives it back.
 */
export function endingLostDisputes(
  order: SellerOrderRow,
  borneBy: Dispute['borneBy'],
  before = order,
): SellerOrderRow {
  const disputes = (order.disputes ?? []).map((one, place): Dispute => {
    const more = addRebates(one.paid ?? noRebate, before.disputes?.[place]?.paid, -1)
    return {
      ...one,
      ...(!isEmpty(more) && { charged: addRebates(more, one.charged) }),
      ...(one.state === 'lost' && { state: 'settled', borneBy }),
    }
  })
  return { ...order, disputes }
}

/** A lost one counts until the operator has decided who bears it. */
export function isDisputed({ disputes, sharing }: SellerOrderRow): boolean {
  if (sharing?.side === 'selling') return isOdd(sharing.holds)
  return (disputes ?? []).some(({ state }) => state === 'open' || state === 'lost')
}

export const isOdd = (holds = 0): boolean => holds % 2 === 1

/** The first number from `least` on that says what a copy wants: see `holds` in orders/tables.ts. */
export function holdsFor(copy: SellerOrderRow, least: number): number {
  return least + Number(isDisputed(copy) !== isOdd(least))
}

const afterLateWin = {
  back: "The buyer's bank has taken back what it had paid for a dispute.",
  again: "The buyer's bank had paid this refund, and has taken it back.",
}

/** A refund in Stripe's Dashboard that fails later is taken back in the same way. */
const afterFailedRefund = {
  back: 'A refund that the marketplace had made at its payment service has failed.',
  again: 'The first try to pay this refund has failed.',
}

/**
 * A bank can turn a lost dispute into a won one, and take its money back from the buyer. The
 * refunds that the dispute had paid for have then paid nothing. A *reversal* takes them out of all
 * books: it is a refund with a negative total, for which no money moves.
 *
 * Say the bank had taken 50.00. Of that, 20.00 paid for cancelled units, and the operator charged
 * 30.00 to the seller. The reversal is of −50.00, the 20.00 become due to the buyer again, and the
 * 30.00 are the seller's again.
 *
 * No refund of the order may be due. `place` is the index of the dispute in the order.
 */
function withReversal(order: SellerOrderRow, dispute: Dispute, place: number): SellerOrderRow {
  const { setOff, paid: known = noRebate, reversals = 0 } = dispute
  const paid = { ...known, adjustment: setOff - known.postage }
  const owed = addRebates(paid, sellersPart(order, dispute), -1)
  const id = (step: 'back' | 'again'): string => lateWinId([order.id, place, reversals], step)
  const reasons = isForeignRefund(dispute.id) ? afterFailedRefund : afterLateWin
  const common = { ...noDebt, isRestocked: false }
  const reversal: OrderRefund = {
    ...common,
    id: id('back'),
    kind: 'reversal',
    rebate: addRebates(noRebate, paid, -1),
    isPaidElsewhere: true,
    reason: reasons.back,
  }
  const reason = reasons.again
  const again: OrderRefund = { ...common, id: id('again'), kind: 'amount', rebate: owed, reason }
  const debt = { ...noDebt, rebate: owed }
  const reversed = { ...granting(withoutGrant(order, paid), debt), refunds: [reversal] }
  // Another lost dispute pays first.
  if (takenByBank(order) > 0)
    return withDue(reversed, { ...restOfSetOff, id: again.id, reason }, debt)
  return owed.adjustment + owed.postage > 0 ? { ...reversed, refunds: [reversal, again] } : reversed
}

/**
 * What the operator has charged to the seller. A unit that was refunded since then has got less
 * because of that charge, so this part is the buyer's.
 */
function sellersPart(order: SellerOrderRow, { charged = noRebate }: Dispute): LineRebate {
  const reduced = reductionsOf(order)
  const used = amountsBy(charged.lines ?? [], (line) => Math.max(0, line.amount - reduced(line)))
  return addRebates(charged, rebateOf(used), -1)
}

/** Takes back the decision for money that the order has counted as refunded. */
export function withoutGrant(order: SellerOrderRow, paid: LineRebate): SellerOrderRow {
  const undone = addRebates(noRebate, paid, -1)
  if (paid.postage === 0) return withRebate(order, 'granted', undone)
  // Only its state says that a whole postage was refunded, so it is first counted in parts.
  const inParts = order.rebates?.refunded.postage ?? 0
  const whole = rebateOf([], order.postage_state === 'refunded' ? order.postage - inParts : 0)
  const counted = withRebate(withRebate(order, 'granted', whole), 'refunded', whole)
  return withRebate({ ...counted, postage_state: 'paid' }, 'granted', undone)
}
