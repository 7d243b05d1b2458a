/**
 * A buyer withdraws from a trader's sale. The order records that with its date, and carries it out
 * as usual: open units are cancelled, and shipped ones become a return that needs no reason.
 */
import type { z } from 'zod'
import { type Outcome, refuse } from '../../common/errors.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { withdrawalEndsAtMs } from '../../common/orders/withdrawal.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import { cancelForBuyer } from '../fulfilment/cancel.ts'
import { putOrder } from '../fulfilment/changes.ts'
import type { Units } from '../items/tables.ts'
import { atMost, minus, plus } from '../items/units.ts'
import {
  buyersOrder,
  choose,
  estimateOrder,
  findOrder,
  ifManyLines,
  wantedLines,
} from '../orders/access.ts'
import { mailAbout } from '../orders/mails.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import { returnable } from '../orders/money/returns.ts'
import { tooManyRefunds } from '../orders/money/due.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { openOf, withoutExemption, withParts, withRightOfWithdrawal } from '../orders/units.ts'
import { addReturn, isSellerGone, sellerIsGone } from './returns.ts'

const statement = buyersOrder.extend({ lines: wantedLines })

export const withdrawFromOrder = command('withdrawFromOrder', {
  callers: ['buyers'],
  route: 'order',
  refusals: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE', 'QUANTITY_LIMIT'],
  shape: statement,
  costlyFor: ifManyLines,
  weigh: estimateOrder,
  apply: withdraw,
  reply: orderReply,
})

const no = (message: string): Outcome<never> => refuse('NOT_RETURNABLE', { message })

const otherwise = 'You can still ask the seller to cancel or take back items.'

async function withdraw(
  { lines: wanted, ...named }: z.output<typeof statement>,
  tables: TableSession,
  atMs: number,
): Promise<Outcome<OrderView>> {
  const found = await findOrder(named, tables)
  if (!found.ok) return found
  const before = found.value
  if (await isSellerGone(before, tables)) return no(sellerIsGone)
  const plan = planWithdrawal(before, wanted, atMs)
  if (typeof plan === 'string') return no(plan)
  const { lines, open, returns } = plan
  const tooMany = open.length > 0 && tooManyRefunds(before)
  if (tooMany) return refuse('QUANTITY_LIMIT', tooMany)
  const withdrawals = [...(before.withdrawals ?? []), { lines, atMs }]
  let order = await putOrder({ ...before, withdrawals }, tables)
  await mailAbout(order, { buyer: { kind: 'withdrawal', number: withdrawals.length } }, tables)
  for (const lines of returns) {
    const added = { state: 'requested', lines, reason: '', answer: '', atMs } as const
    order = await addReturn(order, { ...added, isWithdrawal: true }, tables)
  }
  if (open.length > 0) {
    const placed = await withParts(order, tables)
    order = await cancelForBuyer(placed, { lines: open, reason: '' }, tables)
  }
  return await viewOf(order, tables)
}

type Plan = {
  readonly lines: readonly Units[]
  readonly open: readonly Units[]
  /** Sealed units have a return of their own, because the seller may decline that one. */
  readonly returns: readonly (readonly Units[])[]
}

/** Open units go first, because nobody has to send them back. A sentence: it is not possible. */
function planWithdrawal(
  order: SellerOrderRow,
  wanted: z.output<typeof wantedLines>,
  atMs: number,
): Plan | string {
  const { id, withdrawals } = order
  if (!withdrawals) return `No trader of this marketplace has sold order ${id}. ${otherwise}`
  if (atMs > (withdrawalEndsAtMs(order) ?? atMs)) {
    return `The time to withdraw from order ${id} is over. You can still ask for a return.`
  }
  const { lines: asked = [], decided } = order.cancel_request ?? {}
  const unasked = minus(openOf(order), plus(asked, decided?.lines ?? []))
  const left = plus(unasked, returnable(order))
  const units = withRightOfWithdrawal(order, left)
  if (left.length === 0) return `All of order ${id} is refunded, or waits for the seller.`
  if (units.length === 0)
    return `What is left of order ${id} is exempt from withdrawal. ${otherwise}`
  const lines = choose(order, wanted, { units, verb: 'withdrawn' })
  if (typeof lines === 'string') return lines
  const open = atMost(lines, unasked)
  const shipped = minus(lines, open)
  const usual = withoutExemption(order, shipped)
  const returns = [usual, minus(shipped, usual)].filter(({ length }) => length > 0)
  const count = Math.max(withdrawals.length + 1, order.returns.length + returns.length)
  if (count <= orderLimits.returns) return { lines, open, returns }
  return `An order can have at most ${orderLimits.returns} withdrawals or returns. Write to the seller.`
}
