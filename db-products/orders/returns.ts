/** Returns: the buyer asks for one, and the seller refunds or declines it. */
import { z } from 'zod'
import { type Outcome, refuse } from '../../common/errors.ts'
import { openUnits, orderLimits, RETURN_REASON } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { mailChanges } from '../mail/orders.ts'
import { stateOfSeller } from '../office/hidden.ts'
import { restock } from '../sales/restock.ts'
import {
  buyersOrder,
  choose,
  findOrder,
  reason,
  sellersOrder,
  unlessOfHouse,
  untracked,
  wantedLines,
} from './access.ts'
import { orderReply, type OrderView, viewOf } from './messages.ts'
import { counting, keptOf, putOrder, putOwing, withRefund } from './rows.ts'
import type { SellerOrderRow, Units } from './tables.ts'
import { atMost, countOf, minus } from './units.ts'

const request = buyersOrder.extend({ lines: wantedLines, reason: field.text(orderLimits.reason) })

const decision = sellersOrder.extend({
  /** Returns are numbered from 1 in each order. */
  number: integer(1, Number.MAX_SAFE_INTEGER),
  refund: z.boolean(),
  restock: z.boolean(),
  answer: reason,
})

export const returnCalls = {
  requestReturn: command('requestReturn', {
    since: 12,
    callers: ['buyers'],
    route: 'order',
    refusals: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE'],
    shape: request,
    apply: requestReturn,
    reply: orderReply,
  }),

  decideReturn: command('decideReturn', {
    since: 12,
    callers: ['sellers'],
    callersWith: unlessOfHouse,
    route: 'order',
    refusals: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE'],
    shape: decision,
    apply: decideReturn,
    reply: orderReply,
  }),
}

const no = (message: string): Outcome<never> => refuse('NOT_RETURNABLE', { message })

/** What the buyer has, and has not asked to return yet. */
export function returnable(order: SellerOrderRow): Units[] {
  const requested = order.returns.flatMap(({ state, lines }) =>
    state === 'requested' ? lines : [],
  )
  return minus(keptOf(order), requested)
}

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
  if (units.length === 0)
    return no(`All of order ${order.id} is refunded, or waits for the seller.`)
  if (order.returns.length >= orderLimits.returns) {
    return no(`An order can have at most ${orderLimits.returns} returns.`)
  }
  const lines = choose(order, wanted, { units, verb: 'returned' })
  if (typeof lines === 'string') return no(lines)
  const added = { state: 'requested', lines, reason, answer: '', atMs: groupTimeMs } as const
  const updated = await putOrder({ ...order, returns: [...order.returns, added] }, tables)
  await mailChanges(order, updated, tables)
  return await viewOf(updated, tables)
}

async function decideReturn(
  { number, refund, restock: isRestocked, answer, ...named }: z.output<typeof decision>,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const found = await findOrder(named, tables)
  if (!found.ok) return found
  const order = found.value
  const requested = order.returns[number - 1]
  if (requested === undefined) {
    return refuse('ORDER_NOT_FOUND', { message: `Order ${order.id} has no return ${number}.` })
  }
  if (requested.state !== 'requested') return no(`This return is already ${requested.state}.`)
  const state = refund ? 'refunded' : 'declined'
  const returns = order.returns.with(number - 1, { ...requested, state, answer })
  // A refund of the sale may have covered some of these units meanwhile.
  const lines = refund ? atMost(requested.lines, keptOf(order)) : []
  if (isRestocked) await putBack(order, lines, tables)
  const decided = counting({ ...order, returns }, 'returned', lines)
  const due = { lines, isRestocked, reason: RETURN_REASON }
  return await viewOf(await putOwing(withRefund(decided, due), tables), tables)
}

async function putBack(
  { lines }: SellerOrderRow,
  units: readonly Units[],
  tables: TableSession,
): Promise<void> {
  for (const line of lines) {
    const counts = { units: countOf(line.serial, units), stillOpen: openUnits(line) }
    if (line.sale !== null) await restock(line.sale, counts, tables)
  }
}
