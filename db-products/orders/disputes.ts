/**
 * A buyer has disputed the payment at their bank. While that is open, the order's money is held. If
 * it is lost, the bank has paid the buyer: nothing more is shipped, refunds are set against that
 * money (due-refunds.ts), and the operator decides who bears the rest.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { disputeBearers, orderLimits } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import { mailAbout } from '../mail/orders.ts'
import { serialNumber } from '../stores/access.ts'
import { findDecidersOrder } from './access.ts'
import { askOwner } from './cancel.ts'
import { holdsFor } from './claims.ts'
import { takenByBank, withDebtDue, withRefund } from './due-refunds.ts'
import { orderReply, type OrderView, viewOf } from './messages.ts'
import { leftOf } from './money.ts'
import { freeUnits, withParts } from './parts.ts'
import { noteCancellation, openOf, putOwing } from './rows.ts'
import { decisionsSinceVersion, type Dispute, type SellerOrderRow } from './tables.ts'
import { minus } from './units.ts'

const seen = z.object({
  orderId: serialNumber,
  disputeId: z.string().regex(/^\w{1,255}$/),
  state: z.enum(['open', 'won', 'lost']),
  /** This order's share of it. */
  amount: integer(0, AMOUNT_MAX),
})

const decision = z.object({ orderId: serialNumber, borneBy: z.enum(disputeBearers) })

export const disputeCalls = {
  /** Only an open dispute changes, so late and repeated calls do no harm. */
  noteDispute: command('noteDispute', {
    since: decisionsSinceVersion,
    mustApply: true,
    callers: ['buyers'],
    route: 'order',
    refusals: ['ORDER_NOT_FOUND'],
    shape: seen,
    apply: noteDispute,
    reply: () => ({}),
  }),

  decideDispute: command('decideDispute', {
    since: decisionsSinceVersion,
    callers: onlyOperator,
    route: 'order',
    refusals: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE'],
    shape: decision,
    apply: decideDispute,
    reply: orderReply,
  }),
}

const reason = "The buyer's bank has taken the payment back."

async function noteDispute(
  { orderId, disputeId: id, state, amount }: z.output<typeof seen>,
  tables: TableSession,
): Promise<Outcome<object>> {
  const found = await findDecidersOrder({ orderId }, tables)
  if (!found.ok) return found
  const all = found.value.disputes ?? []
  const known = all.find((one) => one.id === id)
  const isNews = known ? known.state === 'open' && state !== 'open' : state !== 'won'
  if (!isNews || (!known && all.length >= orderLimits.disputes)) return succeed({})
  const dispute: Dispute = { id, state, amount: state === 'lost' ? amount : 0, setOff: 0 }
  const disputes = known ? all.with(all.indexOf(known), dispute) : [...all, dispute]
  const noted = { ...found.value, disputes }
  const order = state === 'lost' ? await stop(withDebtDue(noted), tables) : noted
  // If all of it was cancelled, there is nothing left to bear.
  const isOver = state === 'lost' && leftOf(order) === 0
  await putTelling(isOver ? settling(order, 'seller') : order, tables)
  await mailAbout(order, { seller: { kind: 'dispute', text: state } }, tables)
  return succeed({})
}

/** Cancels the open units. */
async function stop(order: SellerOrderRow, tables: TableSession): Promise<SellerOrderRow> {
  const { origin, sharing } = order
  const lines = openOf(order)
  if (lines.length === 0 || (origin && !sharing)) return order
  if (sharing?.side === 'buying') {
    const unasked = minus(lines, order.cancel_request?.lines ?? [])
    return await askOwner({ ...order, sharing }, { lines: unasked, reason }, tables)
  }
  // Those of a restored order may have been shipped since.
  const fate = order.is_restored ? 'restock in stores' : 'restock'
  await freeUnits(await withParts(order, tables), { units: lines, why: 'refunded', fate }, tables)
  const isRestocked = fate === 'restock'
  return await noteCancellation(order, { lines, by: 'marketplace', reason, isRestocked }, tables)
}

function settling(order: SellerOrderRow, borneBy: Dispute['borneBy']): SellerOrderRow {
  const disputes = (order.disputes ?? []).map((one) =>
    one.state === 'lost' ? { ...one, state: 'settled' as const, borneBy } : one,
  )
  return { ...order, disputes }
}

/** The owner of a copy has the seller's money. So it must hear when to hold that, and when not. */
function putTelling(order: SellerOrderRow, tables: TableSession): Promise<SellerOrderRow> {
  if (order.sharing?.side !== 'buying') return putOwing(order, tables)
  const holds = holdsFor(order, order.sharing.holds ?? 0)
  return putOwing({ ...order, sharing: { ...order.sharing, holds } }, tables)
}

async function decideDispute(
  { orderId, borneBy }: z.output<typeof decision>,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const no = (message: string): Outcome<never> => refuse('NOT_REFUNDABLE', { message })
  const found = await findDecidersOrder({ orderId }, tables)
  if (!found.ok) return found
  const order = found.value
  if (!order.disputes?.some(({ state }) => state === 'lost')) {
    return no(`No lost dispute of order ${orderId} waits for a decision.`)
  }
  if (order.origin && borneBy === 'seller') {
    return no(
      `The seller is at ${order.origin.partner}. Refund the units that it is to bear: the ` +
        'dispute pays for that. Then let the marketplace bear the rest.',
    )
  }
  const paid = withDebtDue(order)
  const amount = borneBy === 'seller' ? Math.min(takenByBank(paid), leftOf(paid)) : 0
  const refund = { kind: 'amount', isRestocked: false, reason, lines: [], postage: 0 } as const
  const decided = settling(withRefund(paid, { ...refund, amount: Math.max(0, amount) }), borneBy)
  await mailAbout(decided, { seller: { kind: 'dispute', text: 'settled', by: borneBy } }, tables)
  return await viewOf(await putTelling(decided, tables), tables)
}
