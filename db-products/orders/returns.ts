/**
 * Returns: the buyer asks for one, and the seller or the operator ends it. common/orders/orders.ts
 * has its stages.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { orderLimits, returnStages } from '../../common/orders/orders.ts'
import { RETURN_REASON } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { mailChanges } from '../mail/orders.ts'
import { stateOfSeller } from '../office/hidden.ts'
import {
  buyersOrder,
  choose,
  decidersOrder,
  findDecidersOrder,
  findOrder,
  numberInOrder,
  reason,
  sellersOrder,
  unlessByOperator,
  unlessOfHouse,
  untracked,
  wantedLines,
} from './access.ts'
import { claimedIn, claimedOf, refusedForGood, stageOf, withNewReturn } from './claims.ts'
import { type Decider, moneyProblem, putBack } from './decide-refund.ts'
import { withRefund } from './due-refunds.ts'
import { orderReply, type OrderView, viewOf } from './messages.ts'
import { postageLeft } from './money.ts'
import { counting, keptOf, knownKind, putOrder, putOwing } from './rows.ts'
import { decisionsSinceVersion, type Return, type SellerOrderRow, type Units } from './tables.ts'
import { atMost, minus } from './units.ts'

const request = buyersOrder.extend({ lines: wantedLines, reason: field.text(orderLimits.reason) })

const decision = sellersOrder.extend({
  number: numberInOrder,
  refund: z.boolean(),
  restock: z.boolean(),
  answer: reason,
})

const stage = z.enum(returnStages)

const answer = decidersOrder.extend({
  number: numberInOrder,
  stage: stage.extract(['accepted', 'refunded', 'declined']),
  words: reason,
  restock: z.boolean(),
  withPostage: z.boolean(),
  /** Instead of the price of its units, which the buyer keeps. */
  amount: integer(0, AMOUNT_MAX),
})

const change = buyersOrder.extend({
  number: numberInOrder,
  stage: stage.extract(['withdrawn', 'appealed']),
  words: reason,
})

const refusals = ['ORDER_NOT_FOUND', 'NOT_RETURNABLE'] as const
const declared = { route: 'order', refusals } as const

export const returnCalls = {
  requestReturn: command('requestReturn', {
    ...declared,
    since: 12,
    callers: ['buyers'],
    shape: request,
    apply: requestReturn,
    reply: orderReply,
  }),

  /** What answerReturn can do before the upgrade. */
  decideReturn: command('decideReturn', {
    ...declared,
    since: 12,
    callers: ['sellers'],
    callersWith: unlessOfHouse,
    shape: decision,
    apply({ refund, answer: words, ...fields }, tables, groupTimeMs) {
      const stage = refund ? 'refunded' : 'declined'
      const plain = { ...fields, stage, words, withPostage: false, amount: 0 } as const
      return answerReturn(plain, tables, groupTimeMs)
    },
    reply: orderReply,
  }),

  answerReturn: command('answerReturn', {
    ...declared,
    since: decisionsSinceVersion,
    callers: ['sellers'],
    callersWith: unlessByOperator,
    shape: answer,
    apply: answerReturn,
    reply: orderReply,
  }),

  changeReturn: command('changeReturn', {
    ...declared,
    since: decisionsSinceVersion,
    callers: ['buyers'],
    shape: change,
    apply: changeReturn,
    reply: orderReply,
  }),
}

const no = (message: string): Outcome<never> => refuse('NOT_RETURNABLE', { message })

/** What the buyer has, and has not asked to return yet. */
const unclaimed = (order: SellerOrderRow): Units[] => minus(keptOf(order), claimedOf(order))

export const returnable = (order: SellerOrderRow): Units[] =>
  minus(unclaimed(order), refusedForGood(order))

/** Nobody would answer a request. */
export async function isSellerGone(order: SellerOrderRow, tables: TableSession): Promise<boolean> {
  return order.seller_id !== null && (await stateOfSeller(order.seller_id, tables)) === 'closed'
}

export const sellerIsGone = "The seller has left. Ask the marketplace's operator for a refund."

async function requestReturn(
  { lines: wanted, reason, ...named }: z.output<typeof request>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OrderView>> {
  const found = await findOrder(named, tables)
  if (!found.ok) return found
  const order = found.value
  if (order.origin && !order.sharing) return no(untracked(order.origin.partner, 'returns'))
  if (await isSellerGone(order, tables)) return no(sellerIsGone)
  const units = returnable(order)
  if (order.shipments.length === 0) return no(`Nothing of order ${order.id} has been shipped.`)
  if (units.length === 0 && unclaimed(order).length > 0) {
    return no("The marketplace's operator has declined the return of these units.")
  }
  if (units.length === 0)
    return no(`All of order ${order.id} is refunded, or waits for the seller.`)
  if (order.returns.length >= orderLimits.returns) {
    return no(`An order can have at most ${orderLimits.returns} returns.`)
  }
  const lines = choose(order, wanted, { units, verb: 'returned' })
  if (typeof lines === 'string') return no(lines)
  const added = { state: 'requested', lines, reason, answer: '', atMs: groupTimeMs } as const
  const updated = await addReturn(order, added, tables)
  return await viewOf(updated, tables)
}

export async function addReturn(
  order: SellerOrderRow,
  added: Return,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const isUpgraded = await isGroupAt(decisionsSinceVersion, tables)
  const updated = await putOrder(withNewReturn(order, added, isUpgraded), tables)
  await mailChanges(order, updated, tables)
  return updated
}

type Claim = { readonly order: SellerOrderRow; readonly claim: Return; readonly number: number }

function claimIn(found: Outcome<SellerOrderRow>, number: number): Outcome<Claim> {
  if (!found.ok) return found
  const { value: order } = found
  const claim = order.returns[number - 1]
  if (claim === undefined) {
    return refuse('ORDER_NOT_FOUND', { message: `Order ${order.id} has no return ${number}.` })
  }
  if (order.origin === null) return succeed({ order, claim, number })
  return no(
    `Only ${order.origin.partner} can change this return. Our operator can refund its units.`,
  )
}

function withClaim({ order, number }: Claim, claim: Return): SellerOrderRow {
  return { ...order, returns: order.returns.with(number - 1, claim) }
}

async function putChanged(before: SellerOrderRow, order: SellerOrderRow, tables: TableSession) {
  await mailChanges(before, order, tables)
  return await viewOf(await putOwing(order, tables), tables)
}

/** Why it cannot go on to this stage. Undefined: it can. */
function answerProblem(claim: Return, to: Answer['stage'], by: Decider): string | undefined {
  const from = stageOf(claim)
  if (from === 'appealed' && by === 'seller' && to !== 'refunded') {
    return "The buyer has asked the marketplace's operator. You can still refund it."
  }
  const isOverruled = by === 'operator' && from === 'declined' && to === 'refunded'
  const isOpen = claim.state === 'requested' && from !== to
  return isOpen || isOverruled ? undefined : `This return is already ${from}.`
}

type Answer = z.output<typeof answer>

async function answerReturn(
  answer: Answer,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OrderView>> {
  const { stage, words, sellerId } = answer
  const found = claimIn(await findDecidersOrder(answer, tables), answer.number)
  if (!found.ok) return found
  const { order, claim } = found.value
  const by = sellerId === undefined ? 'operator' : 'seller'
  const problem = answerProblem(claim, stage, by)
  if (problem !== undefined) return no(problem)
  if (stage === 'accepted') {
    if (by === 'operator') return no('Only the seller can say where the goods are to go.')
    const accepted = { ...claim, stage, instructions: words, acceptedAtMs: groupTimeMs }
    return await putChanged(order, withClaim(found.value, accepted), tables)
  }
  const { stage: _, ...open } = claim
  const said =
    by === 'operator'
      ? { verdict: words, byOperator: true as const }
      : { answer: words || claim.answer }
  const ended: Return = { ...open, ...said, state: stage }
  if (stage === 'declined') return await putChanged(order, withClaim(found.value, ended), tables)
  return await refundReturn(found.value, { ...answer, ended, by }, tables)
}

async function refundReturn(
  found: Claim,
  { ended, by, restock, withPostage, amount }: Answer & { ended: Return; by: Decider },
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const { order, claim } = found
  // Other refunds or returns may have some of its units by now.
  const free = claim.state === 'requested' ? keptOf(order) : unclaimed(order)
  const lines = amount > 0 ? [] : atMost(claimedIn(claim), free)
  const postage = withPostage ? postageLeft(order) : 0
  if (claim.state === 'declined' && lines.length + postage + amount === 0) {
    return no('Its units are refunded, or in another return.')
  }
  const problem = moneyProblem(order, { shipped: lines, open: [], postage, amount })
  if (problem !== undefined) return no(problem)
  if (restock) await putBack(order, lines, tables)
  const decided = counting(
    withClaim(found, { ...ended, ...(amount > 0 && { amount }) }),
    'returned',
    lines,
  )
  const labels = {
    isRestocked: restock && amount === 0,
    reason: by === 'seller' ? RETURN_REASON : 'The marketplace has accepted a return.',
    ...(await knownKind(lines.length > 0 ? 'return' : 'amount', tables)),
  }
  return await putChanged(order, withRefund(decided, { ...labels, lines, postage, amount }), tables)
}

async function changeReturn(
  { number, stage, words, ...named }: z.output<typeof change>,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const found = claimIn(await findOrder(named, tables), number)
  if (!found.ok) return found
  const { order, claim } = found.value
  const from = stageOf(claim)
  if (claim.byOperator) return no("The marketplace's operator has decided this return.")
  if (stage === 'withdrawn') {
    if (claim.state !== 'requested') return no(`This return is already ${from}.`)
    const withdrawn: Return = { ...claim, state: 'declined', stage }
    return await putChanged(order, withClaim(found.value, withdrawn), tables)
  }
  if (from !== 'declined') return no(`This return is ${from}, and not declined.`)
  const lines = atMost(claimedIn(claim), returnable(order))
  if (lines.length === 0) return no('Its units are refunded, or in another return.')
  const answered = minus(claim.lines, lines)
  const appealed: Return = { ...claim, state: 'requested', stage, appeal: words, answered }
  return await putChanged(order, withClaim(found.value, appealed), tables)
}
