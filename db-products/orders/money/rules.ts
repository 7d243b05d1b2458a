/**
 * The rules of refunds and claims (J13 to J16, and R7 to R10): who may do what to a claim, what is left of
 * each line, what a refund takes from it, and what an order owes. All functions are pure, and all
 * amounts are minor units.
 */
import { fill, sumOf } from '../../../common/ledger/shares.ts'
import { type ReturnStage, stateOf, unusedOf } from '../../../common/orders/orders.ts'
import { noRebate } from '../../../common/orders/refunds.ts'
import type { Units } from '../../items/tables.ts'
import { atMost, minus, plus, unitsBy } from '../../items/units.ts'
import type {
  Dispute,
  LineAmount,
  LineRebate,
  OrderRefund,
  Repayment,
  Return,
  SellerOrderRow,
} from '../tables.ts'
import { keptOf } from '../units.ts'
import {
  addRebates,
  amountsBy,
  byLine,
  isEmpty,
  priceOf,
  pricesOf,
  rebateOf,
  sumOfAmounts,
  unspreadIn,
} from './amounts.ts'

/** The columns that say what is left of an order. A stored result has them, too. */
export type Paid = Pick<SellerOrderRow, 'lines' | 'postage' | 'postage_state' | 'returns'> &
  Partial<Pick<SellerOrderRow, 'rebates'>>

// Who may do what to a claim.

/**
 * `reduced`: the seller has paid only an amount, or has kept the postage that the claim asks for.
 * `ruled`: the operator has declined it, or paid a part.
 */
export type Standing = ReturnStage | 'reduced' | 'ruled'

export type Decider = 'seller' | 'operator'

export type Act =
  | `${Decider} ${'accepts' | 'declines' | 'pays a part' | 'pays all'}`
  | `buyer ${'appeals' | 'withdraws'}`

type Moves = Readonly<Partial<Record<Act, Standing>>>

const operatorPays: Moves = { 'operator pays a part': 'ruled', 'operator pays all': 'refunded' }

const whileOpen: Moves = {
  'seller pays all': 'refunded',
  'buyer withdraws': 'withdrawn',
  'operator declines': 'ruled',
  ...operatorPays,
}

const sellerRefuses: Moves = { 'seller declines': 'declined', 'seller pays a part': 'reduced' }

/** An act that a row lacks is refused. A seller ends an appeal only by paying all. */
export const claimTransitions: Readonly<Record<Standing, Moves>> = {
  requested: { ...whileOpen, ...sellerRefuses, 'seller accepts': 'accepted' },
  accepted: { ...whileOpen, ...sellerRefuses },
  appealed: { ...whileOpen, 'seller pays a part': 'appealed' },
  declined: { ...operatorPays, 'buyer appeals': 'appealed' },
  reduced: { ...operatorPays, 'buyer appeals': 'appealed' },
  ruled: operatorPays,
  refunded: {},
  withdrawn: {},
}

/** The news from the bank that an order follows. A bank can take its own decision back. */
export const disputeTransitions: Readonly<Record<Dispute['state'], readonly Dispute['state'][]>> = {
  open: ['won', 'lost'],
  won: ['open', 'lost'],
  lost: ['won'],
  settled: ['won'],
}

/** As programs and partners see it. */
export const stageOf = ({ state, stage }: Return): ReturnStage => stage ?? state

export const isOpen = ({ state }: Return): boolean => state === 'requested'

export function standingOf(order: Paid, claim: Return): Standing {
  const stage = stageOf(claim)
  const isPartial =
    stage === 'refunded' &&
    ((claim.amount && worthOfClaim(order, claim).length > 0) || postageOfClaim(order, claim) > 0)
  if (stage !== 'declined' && !isPartial) return stage
  if (claim.byOperator) return 'ruled'
  return isPartial ? 'reduced' : 'declined'
}

/** Its units that no other refund has. */
export const claimedIn = ({ lines, answered = [] }: Return): Units[] => minus(lines, answered)

const claimedInAll = (claims: readonly Return[]): Units[] => plus(...claims.map(claimedIn))

/** What the buyer has, and no open claim asks for. */
export const unclaimed = (order: Paid): Units[] =>
  minus(keptOf(order), claimedInAll(order.returns.filter(isOpen)))

/** What a new claim or an appeal can ask for. The operator's ruling is final. */
export function returnable(order: Paid): Units[] {
  const ruled = order.returns.filter((one) => standingOf(order, one) === 'ruled')
  return minus(unclaimed(order), claimedInAll(ruled))
}

/** The units that a refund of this claim would take. Other refunds or claims may have some. */
export const unitsOfClaim = (order: Paid, claim: Return): Units[] =>
  atMost(claimedIn(claim), isOpen(claim) ? keptOf(order) : unclaimed(order))

/** What the claim can still get from each line: the price of its units, less what it has got. */
export function worthOfClaim(order: Paid, claim: Return): LineAmount[] {
  const price = byLine(pricesOf(order, unitsOfClaim(order, claim)))
  const [got, reduced] = [byLine(claim.amounts), reductionsOf(order)]
  const most = leftOfKept(order)
  return amountsBy(order.lines, (line) =>
    Math.max(0, Math.min(most(line), price(line) - Math.min(got(line), reduced(line)))),
  )
}

/** The postage that the claim asks for, and no refund has yet. */
export const postageOfClaim = (order: Paid, { withPostage }: Return): number =>
  withPostage ? postageLeft(order) : 0

export const isOdd = (holds = 0): boolean => holds % 2 === 1

/** A lost one counts until the operator has decided who bears it. */
export function isDisputed({ disputes, sharing }: SellerOrderRow): boolean {
  if (sharing?.side === 'selling') return isOdd(sharing.holds)
  return (disputes ?? []).some(({ state }) => state === 'open' || state === 'lost')
}

/** These units with the postage, or all of an order. */
export type Held = readonly Units[] | 'all'

/** What claims and disputes keep from being paid out. */
export function heldOf(order: SellerOrderRow): Held | null {
  if (isDisputed(order) || isReversing(order)) return 'all'
  const open = order.returns.filter(isOpen)
  const claimed = claimedInAll(open)
  return claimed.length > 0 || open.some((one) => one.withPostage) ? claimed : null
}

// What is left of an order.

export const grantedOf = ({ rebates }: Paid): LineRebate => rebates?.granted ?? noRebate

/** For each line: what has been granted on the units that are neither cancelled nor returned. */
export const reductionsOf = (order: Paid): ReturnType<typeof byLine> =>
  byLine(grantedOf(order).lines, order.rebates?.earlier)

const unendedOf = ({ lines }: Paid): Units[] =>
  unitsBy(lines, ({ quantity, cancelled, returned }) => quantity - cancelled - returned)

/** What no refund has yet. */
export function leftOfLines(order: Paid): LineAmount[] {
  const [price, reduced] = [byLine(pricesOf(order, unendedOf(order))), reductionsOf(order)]
  return amountsBy(order.lines, (line) => price(line) - reduced(line))
}

/** What shipped units can still get. The amount of a claim never moves to units that have not left. */
export function leftOfKept(order: Paid): ReturnType<typeof byLine> {
  const [price, left] = [byLine(pricesOf(order, keptOf(order))), byLine(leftOfLines(order))]
  const [got, reduced] = [byLine(...order.returns.map((one) => one.amounts)), reductionsOf(order)]
  return (line) =>
    Math.max(0, Math.min(left(line), price(line) - Math.min(got(line), reduced(line))))
}

export const postageLeft = (order: Paid): number =>
  order.postage_state === 'paid' ? order.postage - grantedOf(order).postage : 0

export const leftOf = (order: Paid): number =>
  priceOf(order, unendedOf(order)) + postageLeft(order) - grantedOf(order).adjustment

/** Its buyer has withdrawn, and nothing is kept or open. Then the postage goes back, too (J42). */
export const isAllWithdrawn = (order: SellerOrderRow): boolean =>
  Boolean(order.withdrawals?.length) && unendedOf(order).length === 0

/** What the postage is too high, now that units are cancelled. */
export function excessPostage(order: SellerOrderRow): number {
  if (stateOf(order.lines) === 'cancelled' || isAllWithdrawn(order)) return postageLeft(order)
  if (order.postage_rate === null) return 0
  const { first, further } = order.postage_rate
  const units = order.lines.reduce((sum, line) => sum + line.quantity - line.cancelled, 0)
  return Math.max(0, postageLeft(order) - (first + further * (units - 1)))
}

// What a refund takes from each line.

export type Wanted = {
  /** The order counts them as cancelled or returned already. */
  readonly lines: readonly Units[]
  readonly postage: number
  /** For the whole order. */
  readonly amount: number
  /** For single lines. Negative: a claim has got so much for these units already. */
  readonly amounts: readonly LineAmount[]
}

/** What a refund pays for. `withPostage`: all of it. A part is in the rebate. */
export type Debt = Pick<OrderRefund, 'lines' | 'withPostage'> & { readonly rebate: LineRebate }

/**
 * Units get their price, but never more than is left of their line. An amount for the whole order
 * is spread over what is then left of the lines, and only its excess is taken from the postage.
 */
export function priceRefund(order: Paid, { lines, amount, ...wanted }: Wanted): Debt {
  const [left, named] = [byLine(leftOfLines(order)), byLine(wanted.amounts)]
  const price = byLine(pricesOf(order, lines))
  const own = byLine(
    amountsBy(order.lines, (line) => Math.max(-price(line), Math.min(named(line), left(line)))),
  )
  const room = order.lines.map((line) => left(line) - own(line))
  const shares = fill(amount, room)
  const postage = Math.min(postageLeft(order), wanted.postage + amount - sumOf(shares))
  const taken = amountsBy(order.lines, (line, place) => own(line) + (shares[place] ?? 0))
  const total = priceOf(order, lines) + sumOfAmounts(taken) + postage
  // An earlier amount may have taken more than the lines had, so the whole order has a cap, too.
  const cut = Math.min(total, Math.max(0, sumOfAmounts(taken) + postage - leftOf(order)))
  const withPostage = postage > 0 && postage === order.postage
  const rebate = rebateOf(taken, withPostage ? 0 : postage)
  return { lines, withPostage, rebate: { ...rebate, adjustment: rebate.adjustment - cut } }
}

/** Why the amounts of this refund do not fit. Undefined: they do. */
export function amountProblem(order: SellerOrderRow, wanted: Wanted): string | undefined {
  const [left, named] = [byLine(leftOfLines(order)), byLine(wanted.amounts)]
  // `named` may include a claim's deduction, which must not hide an amount that does not fit.
  const asked = byLine(wanted.amounts.filter(({ amount }) => amount > 0))
  const line = order.lines.find((one) => asked(one) > 0 && named(one) > left(one))
  if (line) return `That is more than is left of ${line.name}.`
  const totalWith = (more: Partial<Wanted>): number =>
    totalOf(order, priceRefund(order, { ...wanted, ...more }))
  const isCut = totalWith({}) - totalWith({ amount: 0 }) < wanted.amount
  return isCut ? `That is more than is left of order ${order.id}.` : undefined
}

export const postageIn = (order: Pick<Paid, 'postage'>, debt: Debt): number =>
  debt.withPostage ? order.postage : debt.rebate.postage

/** What this takes from each line: the price of its units, and its share of the adjustment. */
export function takenFromLines(order: Paid, { lines, rebate }: Debt): LineAmount[] {
  return amountsBy(order.lines, byLine(pricesOf(order, lines), rebate.lines))
}

export const totalOf = (order: Paid, debt: Debt): number =>
  priceOf(order, debt.lines) + postageIn(order, debt) + debt.rebate.adjustment

// What an order owes.

export const noDebt: Debt = { lines: [], withPostage: false, rebate: noRebate }

export const isNoDebt = ({ lines, withPostage, rebate }: Debt): boolean =>
  lines.length === 0 && !withPostage && isEmpty(rebate)

export const debtIn = ({ lines, withPostage, rebate = noRebate }: OrderRefund): Debt => ({
  lines,
  withPostage,
  rebate,
})

/** A reversal is the first in the list, and the refunds after it wait until it is counted. */
export const isReversing = ({ refunds }: SellerOrderRow): boolean => refunds[0]?.kind === 'reversal'

/** Cancelled or returned units whose money the buyer has yet to get. */
export const owedOf = ({ lines }: Paid): Units[] =>
  unitsBy(lines, ({ cancelled, returned, refunded }) => cancelled + returned - refunded)

/** What an order owes, although no refund of that is under way: that refund has failed. */
export function debtOf(order: SellerOrderRow): Debt {
  const { refunds, rebates, postage_state } = order
  const underWay = refunds.flatMap(({ lines }) => lines)
  const isWholeOwed = postage_state === 'owed' && grantedOf(order).postage === 0
  const unpaid = addRebates(grantedOf(order), rebates?.refunded, -1)
  const rebate = refunds.reduce((left, due) => addRebates(left, due.rebate, -1), unpaid)
  return {
    lines: minus(owedOf(order), underWay),
    withPostage: isWholeOwed && !refunds.some(({ withPostage }) => withPostage),
    // Once all of the postage is refunded, no part of it can be owed.
    rebate: postage_state === 'refunded' ? { ...rebate, postage: 0 } : rebate,
  }
}

/** The part of debtOf() that is for these units, and perhaps the postage. It keeps its cap. */
export function debtFor(order: SellerOrderRow, units: readonly Units[], hasPostage: boolean): Debt {
  const failed = debtOf(order)
  const lines = atMost(units, failed.lines)
  const [price, adjusted] = [byLine(pricesOf(order, lines)), byLine(failed.rebate.lines)]
  const cuts = amountsBy(order.lines, (line) => Math.max(-price(line), Math.min(0, adjusted(line))))
  const rebate = rebateOf(cuts, hasPostage ? failed.rebate.postage : 0)
  const part = { lines, withPostage: hasPostage && failed.withPostage, rebate }
  const cut = Math.min(Math.max(0, -unspreadIn(failed.rebate)), totalOf(order, part))
  return { ...part, rebate: { ...rebate, adjustment: rebate.adjustment - cut } }
}

/** What has come back of refunds that an order has counted, and the operator has yet to pay again. */
export function bouncedIn(repayments: readonly Repayment[]): number {
  const latest = new Map(repayments.map((one) => [one.bounceId, one]))
  return sumOf([...latest.values()].map((one) => (one.outcome === 'bounced' ? one.amount : 0)))
}

/** What the buyer's bank has taken back, and no refund has been set against yet. */
export const takenByBank = ({ disputes }: SellerOrderRow): number =>
  sumOf((disputes ?? []).map(unusedOf))
