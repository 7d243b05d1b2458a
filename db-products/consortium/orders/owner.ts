/** The commands about our orders for the buyers of partners. Each can be repeated for ever. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../../common/errors.ts'
import { reservationIdOf } from '../../../common/trades.ts'
import type { TableSession } from '../../../platform/postgres/tables/tables.ts'
import { command } from '../../declare.ts'
import { cancelForBuyer } from '../../fulfilment/cancel.ts'
import { putOrder } from '../../fulfilment/changes.ts'
import type { TakenWishes__Output } from '../../gen/index.ts'
import { atMost, minus, plus, unitsBy } from '../../items/units.ts'
import { viewOf } from '../../orders/messages.ts'
import { rulesOf } from '../../orders/money/versions.ts'
import { orderAt, ordersOfPurchase } from '../../orders/access.ts'
import { type Return, type SellerOrderRow, sellerOrders } from '../../orders/tables.ts'
import { openOf, withParts } from '../../orders/units.ts'
import { addReturn, isSellerGone, sellerIsGone } from '../../refunds/returns.ts'
import { Step } from '../../step.ts'
import { serialNumber } from '../../stores/access.ts'
import { trades } from '../../trades/tables.ts'
import { ofTrade } from '../../trades/trades.ts'
import { count } from '../fields.ts'
import { unitsNamed, updateOf } from './messages.ts'
import { type OrderRequests, sharedOrderShapes as shape, SHIPMENTS_MAX } from './shapes.ts'

const requestsOfTrade = ofTrade.extend({ wishes: shape.wishes })
const received = z.object({ orderId: serialNumber, sentRevision: count, receipt: shape.receipt })

export const ERASED_AT_ONCE = 100

export const sharedOrderCalls = {
  takeWishes: command('takeWishes', {
    callers: ['buyers'],
    route: 'chosen',
    refusals: ['ILLEGAL_TRANSITION'],
    shape: requestsOfTrade,
    apply: takeWishes,
    // Without a count, the partner would take us for an owner that cannot hold money.
    reply: ({ news }) => ({ news: news && { holds: 0, ...news } }),
  }),

  noteReceipt: command('noteReceipt', {
    callers: ['buyers'],
    route: 'chosen',
    shape: received,
    apply: noteReceipt,
    reply: () => ({}),
  }),

  /** The customers group has erased their addresses. Those that it leaves out are listed again. */
  noteErasure: command('noteErasure', {
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({ orderIds: z.array(serialNumber).max(ERASED_AT_ONCE) }),
    async apply({ orderIds }, tables) {
      const step = await Step.begin(tables)
      const keys = orderIds.map((id) => ({ id }))
      for await (const key of step.through(sellerOrders, keys)) {
        const order = await step.get(sellerOrders, key)
        if (order?.sharing?.side !== 'selling') continue
        tables.put(sellerOrders, { ...order, sharing: { ...order.sharing, keepsAddress: false } })
      }
      return succeed({})
    },
    reply: () => ({}),
  }),
}

async function takeWishes(
  { partner, purchaseId, wishes: requests }: z.output<typeof requestsOfTrade>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<TakenWishes__Output>> {
  const trade = await tables.get(trades, { partner, side: 'selling', purchase_id: purchaseId })
  if (trade?.state === 'held') {
    return refuse('ILLEGAL_TRANSITION', { message: 'The outcome of the purchase must come first.' })
  }
  const orders = await ordersOfPurchase(reservationIdOf(partner, purchaseId), tables)
  const found = orders.find(({ seller_id }) => seller_id === requests.sellerId)
  if (!found?.sharing) return succeed({ news: null })
  const { holds = 0 } = requests
  const order =
    holds > (found.sharing.holds ?? 0)
      ? await putOrder({ ...found, sharing: { ...found.sharing, holds } }, tables)
      : found
  if (requests.cancellation) await takeCancellation(order, requests.cancellation, tables)
  if (requests.return) {
    await takeReturn(await orderAt(found.id, tables), requests.return, tables, groupTimeMs)
  }
  const view = await viewOf(await orderAt(found.id, tables), tables)
  if (!view.ok) return view
  const { sharing } = view.value
  return succeed({
    news: sharing?.side === 'selling' ? updateOf(view.value, sharing, requests.shipments) : null,
  })
}

async function takeCancellation(
  before: SellerOrderRow,
  { number, lines: named, reason }: NonNullable<OrderRequests['cancellation']>,
  tables: TableSession,
): Promise<void> {
  if (before.sharing === null || number <= before.sharing.heard) return
  const order = { ...before, sharing: { ...before.sharing, heard: number } }
  const requested = order.cancel_request?.lines ?? []
  const cancelled = unitsBy(order.lines, (line) => line.cancelled)
  const wanted = minus(unitsNamed(order, named), plus(cancelled, requested))
  const lines = atMost(wanted, minus(openOf(order), requested))
  if (lines.length > 0) {
    await cancelForBuyer(await withParts(order, tables), { lines, reason }, tables)
    return
  }
  const declined = { state: 'declined', by: 'buyer', reason } as const
  await putOrder(wanted.length > 0 ? { ...order, cancellation: declined } : order, tables)
}

/** Both sides number the returns alike. So one that is not possible is kept, as declined. */
async function takeReturn(
  order: SellerOrderRow,
  { number, lines: named, reason }: NonNullable<OrderRequests['return']>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  if (number !== order.returns.length + 1) return
  const wanted = unitsNamed(order, named)
  const isGone = await isSellerGone(order, tables)
  const lines = isGone ? [] : atMost(wanted, (await rulesOf(tables)).returnable(order))
  const decision: Pick<Return, 'state' | 'lines' | 'answer'> =
    lines.length > 0
      ? { state: 'requested', lines, answer: '' }
      : {
          state: 'declined',
          lines: wanted,
          answer: isGone ? sellerIsGone : 'These units are refunded, or were not shipped.',
        }
  await addReturn(order, { ...decision, reason, atMs: groupTimeMs }, tables)
}

async function noteReceipt(
  { orderId: id, sentRevision, receipt }: z.output<typeof received>,
  tables: TableSession,
): Promise<Outcome<object>> {
  const order = await tables.get(sellerOrders, { id })
  if (order?.sharing?.side !== 'selling' || order.untold_to === null) return succeed({})
  const { sharing, untold_to } = order
  // After a restore, the copy may be ahead. Our next update must count all the same.
  const revision = receipt.revision > sharing.revision ? receipt.revision + 1 : sharing.revision
  const isTold =
    sentRevision === revision &&
    receipt.shipments >= Math.min(order.shipments.length, SHIPMENTS_MAX)
  const fields = { ...sharing, revision, shipments: receipt.shipments }
  tables.put(sellerOrders, { ...order, sharing: fields, untold_to: isTold ? null : untold_to })
  return succeed({})
}
