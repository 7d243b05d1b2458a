/** The commands with which a buyer requests a return, and the seller or the operator answers it. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { orderLimits, returnStages } from '../../common/orders/orders.ts'
import { RETURN_REASON } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { putOrder, putOwing } from '../fulfilment/changes.ts'
import { putBack } from '../fulfilment/units.ts'
import { stateOfSeller } from '../items/hidden.ts'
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
} from '../orders/access.ts'
import { handedBack } from '../orders/at-pickup.ts'
import { mailChanges } from '../orders/mails.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import { type FoundReturn, stageOf, unrequested } from '../orders/money/returns.ts'
import { rulesOf } from '../orders/money/versions.ts'
import type { Return, SellerOrderRow } from '../orders/tables.ts'
import { moneyProblem } from './decide.ts'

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
  keepsPostage: unlessEmpty(z.boolean()),
  /** Instead of the price of its units, which the buyer keeps. */
  amount: integer(0, AMOUNT_MAX),
})

const change = buyersOrder.extend({
  number: numberInOrder,
  stage: stage.extract(['withdrawn', 'appealed']),
  words: reason,
})

const refusals = ['ORDER_NOT_FOUND', 'NOT_RETURNABLE'] as const
const declared = { route: 'order', refusals, reply: orderReply } as const

export const returnCalls = {
  requestReturn: command('requestReturn', {
    ...declared,
    callers: ['buyers'],
    shape: request,
    apply: requestReturn,
  }),

  /** A part of answerReturn. No server sends it any more, but stored logs have it. */
  decideReturn: command('decideReturn', {
    ...declared,
    callers: ['sellers'],
    callersWith: unlessOfHouse,
    shape: decision,
    apply({ refund, answer: words, ...fields }, tables, groupTimeMs) {
      const stage = refund ? 'refunded' : 'declined'
      const plain = { ...fields, stage, words, withPostage: false, amount: 0 } as const
      return answerReturn(plain, tables, groupTimeMs)
    },
  }),

  answerReturn: command('answerReturn', {
    ...declared,
    callers: ['sellers'],
    callersWith: unlessByOperator,
    shape: answer,
    apply: answerReturn,
  }),

  changeReturn: command('changeReturn', {
    ...declared,
    callers: ['buyers'],
    shape: change,
    apply: changeReturn,
  }),
}

const no = (message: string): Outcome<never> => refuse('NOT_RETURNABLE', { message })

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
  const units = (await rulesOf(tables)).returnable(order)
  if (order.shipments.length === 0) return no(`Nothing of order ${order.id} has been shipped.`)
  if (units.length === 0 && unrequested(order).length > 0) {
    const isDeclined = order.returns.some((one) => one.byOperator && stageOf(one) === 'declined')
    const verb = isDeclined ? 'declined' : 'decided'
    return no(`The marketplace's operator has ${verb} the return of these units.`)
  }
  if (units.length === 0)
    return no(`All of order ${order.id} is refunded, or waits for the seller.`)
  if (order.returns.length >= orderLimits.returns) {
    return no(`An order can have at most ${orderLimits.returns} returns.`)
  }
  const lines = choose(order, wanted, { units, verb: 'returned' })
  if (typeof lines === 'string') return no(lines)
  const added = { state: 'requested', lines, reason, answer: '', atMs: groupTimeMs } as const
  return await viewOf(await addReturn(order, added, tables), tables)
}

export async function addReturn(
  order: SellerOrderRow,
  added: Return,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const updated = await putOrder((await rulesOf(tables)).withNewReturn(order, added), tables)
  await mailChanges(order, updated, tables)
  return updated
}

function returnIn(found: Outcome<SellerOrderRow>, number: number): Outcome<FoundReturn> {
  if (!found.ok) return found
  const { value: order } = found
  const orderReturn = order.returns[number - 1]
  if (orderReturn === undefined) {
    return refuse('ORDER_NOT_FOUND', { message: `Order ${order.id} has no return ${number}.` })
  }
  if (order.origin === null) return succeed({ order, orderReturn, number })
  return no(
    `Only ${order.origin.partner} can change this return. Our operator can refund its units.`,
  )
}

async function putChanged(before: SellerOrderRow, order: SellerOrderRow, tables: TableSession) {
  await mailChanges(before, order, tables)
  return await viewOf(await putOwing(order, tables), tables)
}

async function answerReturn(
  { number, sellerId, orderId, ...fields }: z.output<typeof answer>,
  tables: TableSession,
  atMs: number,
): Promise<Outcome<OrderView>> {
  const found = returnIn(await findDecidersOrder({ orderId, sellerId }, tables), number)
  if (!found.ok) return found
  const rules = await rulesOf(tables)
  const by = sellerId === undefined ? 'operator' : 'seller'
  const answered = rules.applyAnswer(found.value, { ...fields, by, atMs })
  if (typeof answered === 'string') return no(answered)
  const [{ order: before }, { order, refund }] = [found.value, answered]
  if (refund === undefined) return await putChanged(before, order, tables)
  const problem = moneyProblem(order, refund, rules)
  if (problem !== undefined) return no(problem)
  if (fields.restock) await putBack(before, refund.lines, tables)
  const labels = {
    kind: refund.lines.length > 0 ? 'return' : 'amount',
    isRestocked: fields.restock && fields.amount === 0,
    reason: by === 'seller' ? RETURN_REASON : 'The marketplace has accepted a return.',
    ...handedBack(order, by),
  } as const
  return await putChanged(before, rules.withRefund(order, { ...labels, ...refund }), tables)
}

async function changeReturn(
  { number, stage, words, ...named }: z.output<typeof change>,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const found = returnIn(await findOrder(named, tables), number)
  if (!found.ok) return found
  const changed = (await rulesOf(tables)).applyChange(found.value, { stage, words })
  if (typeof changed === 'string') return no(changed)
  return await putChanged(found.value.order, changed, tables)
}
