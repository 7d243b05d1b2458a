/**
 * The rules of returns (J13 to J16). A *return* is a buyer's request to return shipped units, and
 * is stored in the order's `returns`. All functions are pure.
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

// Who may do what to a return, and what it is worth.

/**
 * `reduced`: the seller has paid only an amount, or has kept the postage that the return asks for.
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
const returnTransitions: Readonly<Record<Standing, Moves>> = {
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

export function standingOf(order: Paid, orderReturn: Return): Standing {
  const stage = stageOf(orderReturn)
  const isPartial =
    stage === 'refunded' &&
    ((orderReturn.amount && worthOfReturn(order, orderReturn).length > 0) ||
      postageOfReturn(order, orderReturn) > 0)
  if (stage !== 'declined' && !isPartial) return stage
  if (orderReturn.byOperator) return 'ruled'
  return isPartial ? 'reduced' : 'declined'
}

/** Its units that no other refund has. */
export const requestedIn = ({ lines, answered = [] }: Return): Units[] => minus(lines, answered)

const requestedInAll = (returns: readonly Return[]): Units[] => plus(...returns.map(requestedIn))

/** What the buyer has, and no open return asks for. */
export const unrequested = (order: Paid): Units[] =>
  minus(keptOf(order), requestedInAll(order.returns.filter(isOpen)))

/** What a new return or an appeal can ask for. The operator's ruling is final. */
export function returnable(order: Paid): Units[] {
  const ruled = order.returns.filter((one) => standingOf(order, one) === 'ruled')
  return minus(unrequested(order), requestedInAll(ruled))
}

/** The units that a refund of this return would take. Other refunds or returns may have some. */
export const unitsOfReturn = (order: Paid, orderReturn: Return): Units[] =>
  atMost(requestedIn(orderReturn), isOpen(orderReturn) ? keptOf(order) : unrequested(order))

/** What the return can still get from each line: the price of its units, less what it has got. */
export function worthOfReturn(order: Paid, orderReturn: Return): LineAmount[] {
  const price = byLine(pricesOf(order, unitsOfReturn(order, orderReturn)))
  const [got, reduced] = [byLine(orderReturn.amounts), reductionsOf(order)]
  const most = leftOfKept(order)
  return amountsBy(order.lines, (line) =>
    Math.max(0, Math.min(most(line), price(line) - Math.min(got(line), reduced(line)))),
  )
}

/** The postage that the return asks for, and no refund has yet. */
export const postageOfReturn = (order: Paid, { withPostage }: Return): number =>
  withPostage ? postageLeft(order) : 0

/** These units with the postage, or all of an order. */
export type Held = readonly Units[] | 'all'

/** What returns and disputes keep from being paid out. */
export function heldOf(order: SellerOrderRow): Held | null {
  if (isDisputed(order) || isReversing(order)) return 'all'
  const open = order.returns.filter(isOpen)
  const requested = requestedInAll(open)
  return requested.length > 0 || open.some((one) => one.withPostage) ? requested : null
}

// The buyer requests a return.

export function withNewReturn(order: SellerOrderRow, added: Return): SellerOrderRow {
  const units = isOpen(added) ? added.lines : []
  const earlier = replacingRefused(order.returns, units, (one) => !one.byOperator)
  // The new return replaces what the earlier ones have said about the postage.
  return { ...order, returns: [...earlier.map(({ withPostage: _, ...one }) => one), added] }
}

/**
 * A later refund or return is taken to mean the units of returns that have got nothing. Otherwise
 * an appeal would get the same unit refunded again.
 */
function replacingRefused(
  returns: readonly Return[],
  units: readonly Units[],
  isMeant: (refused: Return) => boolean,
): Return[] {
  let left = units
  return returns.map((one) => {
    const isRefused = stageOf(one) === 'declined' && !one.amount
    const taken = isRefused && isMeant(one) ? atMost(requestedIn(one), left) : []
    left = minus(left, taken)
    return taken.length === 0 ? one : { ...one, answered: plus(one.answered ?? [], taken) }
  })
}

/**
 * While nothing of an order has come, one of its returns asks for the postage, too: the latest that
 * is open, or else the latest that is refunded, which can then be appealed.
 */
export function withPostageRequested<Order extends Paid>(order: Order): Order {
  const { lines, returns } = order
  const missing = returns.filter((one) => neverCame(one) && one.state !== 'declined')
  if (missing.length === 0 || postageLeft(order) === 0) return order
  const replacing = (orderReturn: Return, now: Return): Order => ({
    ...order,
    returns: returns.with(returns.indexOf(orderReturn), now),
  })
  const marked = missing.find(({ withPostage }) => withPostage)
  if (isAllMissing(lines, missing, ({ serial }: Units) => serial)) {
    const orderReturn = missing.findLast(isOpen) ?? missing.at(-1)
    return marked || !orderReturn
      ? order
      : replacing(orderReturn, { ...orderReturn, withPostage: true })
  }
  // A part has turned up. An answer or an appeal that was about the postage stays as it is.
  if (!marked || !isOpen(marked) || marked.stage === 'appealed') return order
  const { withPostage: _, ...unmarked } = marked
  return replacing(marked, unmarked)
}

// The seller or the operator answers it.

/** Returns are numbered from 1 in each order. */
export type FoundReturn = {
  readonly order: SellerOrderRow
  readonly orderReturn: Return
  readonly number: number
}

export type Answer = {
  readonly by: Decider
  readonly stage: 'accepted' | 'refunded' | 'declined'
  readonly words: string
  readonly withPostage: boolean
  /** Even if the return asks for the postage. */
  readonly keepsPostage?: boolean | undefined
  readonly restock: boolean
  /** Instead of the price of its units, which the buyer keeps. */
  readonly amount: number
  readonly atMs: number
}

/** The order has yet to make the refund due. */
export type Answered = { readonly order: SellerOrderRow; readonly refund?: Wanted }

/** Returns a sentence if this answer is not possible. */
export function applyAnswer(found: FoundReturn, answer: Answer): Answered | string {
  const { order, orderReturn } = found
  const { by, stage, words, amount } = answer
  const [from, worth] = [standingOf(order, orderReturn), worthOfReturn(order, orderReturn)]
  const act = actOf(answer, sumOfAmounts(worth))
  const to = returnTransitions[from][act]
  if (to === undefined) return refusalOf(act, from, orderReturn)
  const isRefusal = act === 'seller declines' || act === 'seller pays a part'
  if (isRefusal && isBinding(order, orderReturn)) return refusals.withdrawal
  if (stage === 'accepted') {
    const accepted = { ...orderReturn, stage, instructions: words, acceptedAtMs: answer.atMs }
    return { order: withReturn(found, accepted) }
  }
  const { stage: _, ...ended } = orderReturn
  const answered: Return = {
    ...(to === 'appealed' ? orderReturn : { ...ended, state: stage }),
    ...(by === 'seller'
      ? { answer: words || orderReturn.answer }
      : { verdict: words, byOperator: true }),
  }
  if (stage === 'declined') return { order: withReturn(found, answered) }
  if (amount > 0 && answer.restock) return refusals.keptUnits
  if (amount > sumOfAmounts(worth)) return 'That is more than is left of the items in this return.'
  const postage = postageFor(found, answer)
  const endsAppeal = from === 'appealed' && act === 'seller pays all'
  if (endsAppeal && postage < postageOfReturn(order, orderReturn)) return refusals.postage
  if (amount > 0) {
    // A seller can pay parts of an appeal again and again, but must not keep the operator from it.
    const busy = by === 'seller' ? tooManyRefunds(order) : undefined
    if (busy) return busy.message
    const weights = worth.map((one) => one.amount)
    const shares = divide(amount, weights)
    const amounts = amountsBy(worth, (_, place) => shares[place] ?? 0)
    const got = amountsBy(order.lines, byLine(orderReturn.amounts, amounts))
    const reduced = { ...answered, amount: sumOfAmounts(got), amounts: got }
    return { order: withReturn(found, reduced), refund: { lines: [], postage, amount: 0, amounts } }
  }
  const lines = unitsOfReturn(order, orderReturn)
  if (!isOpen(orderReturn) && lines.length + postage === 0) return refusals.noUnits
  const amounts = withinKept(order, lines, deductionFor(order, orderReturn, lines))
  return {
    order: counting(withReturn(found, withoutAmount(answered)), 'returned', lines),
    refund: { lines, postage, amount: 0, amounts },
  }
}

function actOf({ by, stage, amount }: Answer, worth: number): Act {
  if (stage === 'accepted') return `${by} accepts`
  if (stage === 'declined') return `${by} declines`
  return amount > 0 && amount < worth ? `${by} pays a part` : `${by} pays all`
}

/** Sealed units are in a return of their own, and the seller may find their seal broken. */
const isBinding = (order: Paid, orderReturn: Return): boolean =>
  orderReturn.isWithdrawal === true && withoutExemption(order, orderReturn.lines).length > 0

/** An amount is all that is paid, unless the answer adds the postage. */
function postageFor({ order, orderReturn }: FoundReturn, answer: Answer): number {
  if (answer.withPostage || takesAllBack(order, orderReturn)) return postageLeft(order)
  return answer.keepsPostage || answer.amount > 0 ? 0 : postageOfReturn(order, orderReturn)
}

/** A buyer who withdraws from all of an order gets the postage back, too. */
const takesAllBack = (order: Paid, orderReturn: Return): boolean =>
  orderReturn.isWithdrawal === true &&
  minus(plus(keptOf(order), openOf(order)), unitsOfReturn(order, orderReturn)).length === 0

/**
 * A refund of these units of a return pays their price, less what the return has got for them. If a
 * return for a mug of 10.00 has got 3.00, and its appeal succeeds, the mug gets 7.00.
 */
function deductionFor(order: Paid, orderReturn: Return, units: readonly Units[]): LineAmount[] {
  const [got, reduced] = [byLine(orderReturn.amounts), reductionsOf(order)]
  const others = byLine(pricesOf(order, minus(unitsOfReturn(order, orderReturn), units)))
  const price = byLine(pricesOf(order, units))
  const paid = (line: Units): number => Math.min(got(line), reduced(line)) - others(line)
  return amountsBy(units, (line) => -Math.max(0, Math.min(paid(line), price(line))))
}

/**
 * Deducts more if the shipped units that stay cannot bear what other returns have got. If an
 * earlier return has got 15.00 for two mugs of 10.00, the next mug that comes back gets 5.00.
 */
function withinKept(
  order: Paid,
  units: readonly Units[],
  deducted: readonly LineAmount[],
): LineAmount[] {
  const [own, price, most] = [byLine(deducted), byLine(pricesOf(order, units)), leftOfKept(order)]
  return amountsBy(units, (line) => Math.min(own(line), most(line) - price(line)))
}

export const withReturn = (
  { order, number }: FoundReturn,
  orderReturn: Return,
): SellerOrderRow => ({
  ...order,
  returns: order.returns.with(number - 1, orderReturn),
})

/** `amount` says that the buyer has kept the units, so it goes once they are refunded. */
export const withoutAmount = ({ amount: _, amounts: __, ...orderReturn }: Return): Return =>
  orderReturn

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

function refusalOf(act: Act, from: Standing, orderReturn: Return): string {
  if (act === 'operator accepts') return refusals.notOperator
  if (from === 'appealed' && act.startsWith('seller')) return refusals.appealed
  if (orderReturn.byOperator && act.startsWith('buyer')) return refusals.ruled
  if (from === 'reduced') return refusals.reduced
  const stage = stageOf(orderReturn)
  if (act === 'buyer appeals' && stage === 'refunded' && orderReturn.amount) return refusals.noUnits
  return act === 'buyer appeals' && stage !== 'appealed'
    ? `This return is ${stage}, and not declined.`
    : `This return is already ${stage}.`
}

// The buyer withdraws or appeals it.

export type Change = { readonly stage: 'withdrawn' | 'appealed'; readonly words: string }

/** Returns a sentence if the buyer cannot do that. */
export function applyChange(found: FoundReturn, { stage, words }: Change): SellerOrderRow | string {
  const { order, orderReturn } = found
  const from = standingOf(order, orderReturn)
  const act = stage === 'withdrawn' ? 'buyer withdraws' : 'buyer appeals'
  if (returnTransitions[from][act] === undefined) return refusalOf(act, from, orderReturn)
  if (stage === 'withdrawn') return withReturn(found, { ...orderReturn, state: 'declined', stage })
  if (!mayAppeal(order, orderReturn)) return refusals.noUnits
  const answered = minus(orderReturn.lines, appealableIn(order, orderReturn))
  return withReturn(found, { ...orderReturn, state: 'requested', stage, appeal: words, answered })
}

export const mayAppeal = (order: Paid, orderReturn: Return): boolean =>
  returnTransitions[standingOf(order, orderReturn)]['buyer appeals'] !== undefined &&
  appealableIn(order, orderReturn).length + postageOfReturn(order, orderReturn) > 0

/** The units that an appeal of this return would be about. */
const appealableIn = (order: Paid, orderReturn: Return): Units[] =>
  atMost(requestedIn(orderReturn), returnable(order))

// A refund that names no return can answer some, too.

/**
 * A refund of shipped units answers the open returns that ask for them, the oldest first. `amounts`
 * deducts what those returns have got already.
 */
export function answeringReturns(
  order: SellerOrderRow,
  refunded: readonly Units[],
  { by, postage }: { readonly by: Decider; readonly postage: number },
): { readonly order: SellerOrderRow; readonly amounts: LineAmount[] } {
  let left = refunded
  const amounts: LineAmount[] = []
  const returns = order.returns.map((one): Return => {
    const taken = isOpen(one) ? atMost(requestedIn(one), left) : []
    const owed = isOpen(one) ? postageOfReturn(order, one) : 0
    // An appeal may be about the postage alone.
    const getsPostage = owed > 0 && postage >= owed && requestedIn(one).length === 0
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
