/**
 * The rules of claims (J13 to J16). A *claim* is a buyer's request to return shipped units, and is
 * stored in the order's `returns`. All functions are pure.
 */
import { divide } from '../../../common/ledger/shares.ts'
import { isAllMissing, neverCame } from '../../../common/orders/never-came.ts'
import type { ReturnStage } from '../../../common/orders/orders.ts'
import type { Decider } from '../../../common/orders/refunds.ts'
import type { Units } from '../../items/tables.ts'
import { atMost, minus, plus } from '../../items/units.ts'
import type { LineAmount, Return, SellerOrderRow } from '../tables.ts'
import { counting, keptOf, openOf, withoutExemption } from '../units.ts'
import {
  amountsBy,
  byLine,
  leftOfKept,
  type Paid,
  postageLeft,
  pricesOf,
  reductionsOf,
  sumOfAmounts,
} from './amounts.ts'
import { isDisputed } from './bank.ts'
import { isReversing, tooManyRefunds, type Wanted } from './due.ts'

// Who may do what to a claim, and what it is worth.

/**
 * `reduced`: the seller has paid only an amount, or has kept the postage that the claim asks for.
 * `ruled`: the operator has declined it, or paid a part.
 */
export type Standing = ReturnStage | 'reduced' | 'ruled'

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
const claimTransitions: Readonly<Record<Standing, Moves>> = {
  requested: { ...whileOpen, ...sellerRefuses, 'seller accepts': 'accepted' },
  accepted: { ...whileOpen, ...sellerRefuses },
  appealed: { ...whileOpen, 'seller pays a part': 'appealed' },
  declined: { ...operatorPays, 'buyer appeals': 'appealed' },
  reduced: { ...operatorPays, 'buyer appeals': 'appealed' },
  ruled: operatorPays,
  refunded: {},
  withdrawn: {},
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

/** These units with the postage, or all of an order. */
export type Held = readonly Units[] | 'all'

/** What claims and disputes keep from being paid out. */
export function heldOf(order: SellerOrderRow): Held | null {
  if (isDisputed(order) || isReversing(order)) return 'all'
  const open = order.returns.filter(isOpen)
  const claimed = claimedInAll(open)
  return claimed.length > 0 || open.some((one) => one.withPostage) ? claimed : null
}

// The buyer makes a claim.

export function withNewClaim(order: SellerOrderRow, added: Return): SellerOrderRow {
  const units = isOpen(added) ? added.lines : []
  const earlier = replacingRefused(order.returns, units, (one) => !one.byOperator)
  // The new claim replaces what the earlier ones have said about the postage.
  return { ...order, returns: [...earlier.map(({ withPostage: _, ...one }) => one), added] }
}

/**
 * A later refund or claim is taken to mean the units of claims that have got nothing. Otherwise an
 * appeal would get the same unit refunded again.
 */
function replacingRefused(
  returns: readonly Return[],
  units: readonly Units[],
  isMeant: (refused: Return) => boolean,
): Return[] {
  let left = units
  return returns.map((one) => {
    const isRefused = stageOf(one) === 'declined' && !one.amount
    const taken = isRefused && isMeant(one) ? atMost(claimedIn(one), left) : []
    left = minus(left, taken)
    return taken.length === 0 ? one : { ...one, answered: plus(one.answered ?? [], taken) }
  })
}

/**
 * While nothing of an order has come, one of its claims asks for the postage, too: the latest that is
 * open, or else the latest that is refunded, which can then be appealed.
 */
export function withPostageClaimed<Order extends Paid>(order: Order): Order {
  const { lines, returns } = order
  const claims = returns.filter((one) => neverCame(one) && one.state !== 'declined')
  if (claims.length === 0 || postageLeft(order) === 0) return order
  const replacing = (claim: Return, now: Return): Order => ({
    ...order,
    returns: returns.with(returns.indexOf(claim), now),
  })
  const marked = claims.find(({ withPostage }) => withPostage)
  if (isAllMissing(lines, claims, ({ serial }: Units) => serial)) {
    const claim = claims.findLast(isOpen) ?? claims.at(-1)
    return marked || !claim ? order : replacing(claim, { ...claim, withPostage: true })
  }
  // A part has turned up. An answer or an appeal that was about the postage stays as it is.
  if (!marked || !isOpen(marked) || marked.stage === 'appealed') return order
  const { withPostage: _, ...unmarked } = marked
  return replacing(marked, unmarked)
}

// The seller or the operator answers it.

/** Claims are numbered from 1 in each order. */
export type Claim = {
  readonly order: SellerOrderRow
  readonly claim: Return
  readonly number: number
}

export type Answer = {
  readonly by: Decider
  readonly stage: 'accepted' | 'refunded' | 'declined'
  readonly words: string
  readonly withPostage: boolean
  /** Even if the claim asks for the postage. */
  readonly keepsPostage?: boolean | undefined
  readonly restock: boolean
  /** Instead of the price of its units, which the buyer keeps. */
  readonly amount: number
  readonly atMs: number
}

/** The order has yet to make the refund due. */
export type Answered = { readonly order: SellerOrderRow; readonly refund?: Wanted }

/** Returns a sentence if this answer is not possible. */
export function answerClaim(found: Claim, answer: Answer): Answered | string {
  const { order, claim } = found
  const { by, stage, words, amount } = answer
  const [from, worth] = [standingOf(order, claim), worthOfClaim(order, claim)]
  const act = actOf(answer, sumOfAmounts(worth))
  const to = claimTransitions[from][act]
  if (to === undefined) return refusalOf(act, from, claim)
  const isRefusal = act === 'seller declines' || act === 'seller pays a part'
  if (isRefusal && isBinding(order, claim)) return refusals.withdrawal
  if (stage === 'accepted') {
    const accepted = { ...claim, stage, instructions: words, acceptedAtMs: answer.atMs }
    return { order: withClaim(found, accepted) }
  }
  const { stage: _, ...ended } = claim
  const answered: Return = {
    ...(to === 'appealed' ? claim : { ...ended, state: stage }),
    ...(by === 'seller' ? { answer: words || claim.answer } : { verdict: words, byOperator: true }),
  }
  if (stage === 'declined') return { order: withClaim(found, answered) }
  if (amount > 0 && answer.restock) return refusals.keptUnits
  if (amount > sumOfAmounts(worth)) return 'That is more than is left of the items in this return.'
  const postage = postageFor(found, answer)
  const endsAppeal = from === 'appealed' && act === 'seller pays all'
  if (endsAppeal && postage < postageOfClaim(order, claim)) return refusals.postage
  if (amount > 0) {
    // A seller can pay parts of an appeal again and again, but must not keep the operator from it.
    const busy = by === 'seller' ? tooManyRefunds(order) : undefined
    if (busy) return busy.message
    const weights = worth.map((one) => one.amount)
    const shares = divide(amount, weights)
    const amounts = amountsBy(worth, (_, place) => shares[place] ?? 0)
    const got = amountsBy(order.lines, byLine(claim.amounts, amounts))
    const reduced = { ...answered, amount: sumOfAmounts(got), amounts: got }
    return { order: withClaim(found, reduced), refund: { lines: [], postage, amount: 0, amounts } }
  }
  const lines = unitsOfClaim(order, claim)
  if (!isOpen(claim) && lines.length + postage === 0) return refusals.noUnits
  const amounts = withinKept(order, lines, deductionFor(order, claim, lines))
  return {
    order: counting(withClaim(found, withoutAmount(answered)), 'returned', lines),
    refund: { lines, postage, amount: 0, amounts },
  }
}

function actOf({ by, stage, amount }: Answer, worth: number): Act {
  if (stage === 'accepted') return `${by} accepts`
  if (stage === 'declined') return `${by} declines`
  return amount > 0 && amount < worth ? `${by} pays a part` : `${by} pays all`
}

/** Sealed units are in a return of their own, and the seller may find their seal broken. */
const isBinding = (order: Paid, claim: Return): boolean =>
  claim.isWithdrawal === true && withoutExemption(order, claim.lines).length > 0

/** An amount is all that is paid, unless the answer adds the postage. */
function postageFor({ order, claim }: Claim, answer: Answer): number {
  if (answer.withPostage || takesAllBack(order, claim)) return postageLeft(order)
  return answer.keepsPostage || answer.amount > 0 ? 0 : postageOfClaim(order, claim)
}

/** A buyer who withdraws from all of an order gets the postage back, too. */
const takesAllBack = (order: Paid, claim: Return): boolean =>
  claim.isWithdrawal === true &&
  minus(plus(keptOf(order), openOf(order)), unitsOfClaim(order, claim)).length === 0

/**
 * A refund of these units of a claim pays their price, less what the claim has got for them. If a
 * claim for a mug of 10.00 has got 3.00, and its appeal succeeds, the mug gets 7.00.
 */
function deductionFor(order: Paid, claim: Return, units: readonly Units[]): LineAmount[] {
  const [got, reduced] = [byLine(claim.amounts), reductionsOf(order)]
  const others = byLine(pricesOf(order, minus(unitsOfClaim(order, claim), units)))
  const price = byLine(pricesOf(order, units))
  const paid = (line: Units): number => Math.min(got(line), reduced(line)) - others(line)
  return amountsBy(units, (line) => -Math.max(0, Math.min(paid(line), price(line))))
}

/**
 * Deducts more if the shipped units that stay cannot bear what other claims have got. If an earlier
 * claim has got 15.00 for two mugs of 10.00, the next mug that comes back gets 5.00.
 */
function withinKept(
  order: Paid,
  units: readonly Units[],
  deducted: readonly LineAmount[],
): LineAmount[] {
  const [own, price, most] = [byLine(deducted), byLine(pricesOf(order, units)), leftOfKept(order)]
  return amountsBy(units, (line) => Math.min(own(line), most(line) - price(line)))
}

export const withClaim = ({ order, number }: Claim, claim: Return): SellerOrderRow => ({
  ...order,
  returns: order.returns.with(number - 1, claim),
})

/** `amount` says that the buyer has kept the units, so it goes once they are refunded. */
export const withoutAmount = ({ amount: _, amounts: __, ...claim }: Return): Return => claim

const refusals = {
  appealed: "The buyer has asked the marketplace's operator. You can still refund it.",
  ruled: "The marketplace's operator has decided this return.",
  reduced: 'This return is already answered with an amount. To pay more, refund the order.',
  withdrawal:
    "The buyer has withdrawn, so you owe the whole price once the items are back. If they are damaged or do not come, ask the marketplace's operator.",
  postage: 'The buyer has appealed. To end that, refund the shipping, too.',
  notOperator: 'Only the seller can say where the goods are to go.',
  keptUnits: 'With an amount, the buyer keeps the units. So they cannot be restocked.',
  noUnits: 'Its units are refunded, or in another return.',
} as const

function refusalOf(act: Act, from: Standing, claim: Return): string {
  if (act === 'operator accepts') return refusals.notOperator
  if (from === 'appealed' && act.startsWith('seller')) return refusals.appealed
  if (claim.byOperator && act.startsWith('buyer')) return refusals.ruled
  if (from === 'reduced') return refusals.reduced
  const stage = stageOf(claim)
  if (act === 'buyer appeals' && stage === 'refunded' && claim.amount) return refusals.noUnits
  return act === 'buyer appeals' && stage !== 'appealed'
    ? `This return is ${stage}, and not declined.`
    : `This return is already ${stage}.`
}

// The buyer withdraws or appeals it.

export type Change = { readonly stage: 'withdrawn' | 'appealed'; readonly words: string }

/** Returns a sentence if the buyer cannot do that. */
export function changeClaim(found: Claim, { stage, words }: Change): SellerOrderRow | string {
  const { order, claim } = found
  const from = standingOf(order, claim)
  const act = stage === 'withdrawn' ? 'buyer withdraws' : 'buyer appeals'
  if (claimTransitions[from][act] === undefined) return refusalOf(act, from, claim)
  if (stage === 'withdrawn') return withClaim(found, { ...claim, state: 'declined', stage })
  if (!mayAppeal(order, claim)) return refusals.noUnits
  const answered = minus(claim.lines, appealableIn(order, claim))
  return withClaim(found, { ...claim, state: 'requested', stage, appeal: words, answered })
}

export const mayAppeal = (order: Paid, claim: Return): boolean =>
  claimTransitions[standingOf(order, claim)]['buyer appeals'] !== undefined &&
  appealableIn(order, claim).length + postageOfClaim(order, claim) > 0

/** The units that an appeal of this claim would be about. */
const appealableIn = (order: Paid, claim: Return): Units[] =>
  atMost(claimedIn(claim), returnable(order))

// A refund that names no claim can answer some, too.

/**
 * A refund of shipped units answers the open claims that ask for them, the oldest first. `amounts`
 * deducts what those claims have got already.
 */
export function answeringClaims(
  order: SellerOrderRow,
  refunded: readonly Units[],
  { by, postage }: { readonly by: Decider; readonly postage: number },
): { readonly order: SellerOrderRow; readonly amounts: LineAmount[] } {
  let left = refunded
  const amounts: LineAmount[] = []
  const returns = order.returns.map((one): Return => {
    const taken = isOpen(one) ? atMost(claimedIn(one), left) : []
    const owed = isOpen(one) ? postageOfClaim(order, one) : 0
    // An appeal may be about the postage alone.
    const getsPostage = owed > 0 && postage >= owed && claimedIn(one).length === 0
    if (taken.length === 0 && !getsPostage) return one
    left = minus(left, taken)
    amounts.push(...deductionFor(order, one, taken))
    const answered = plus(one.answered ?? [], taken)
    if (minus(one.lines, answered).length > 0) return { ...one, answered }
    const { stage: _, answered: __, ...rest } = withoutAmount(one)
    return { ...rest, state: 'refunded', ...(by === 'operator' && { byOperator: true }) }
  })
  const answered = { ...order, returns: replacingRefused(returns, left, () => true) }
  return { order: answered, amounts: withinKept(order, refunded, amounts) }
}
