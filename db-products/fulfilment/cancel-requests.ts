/**
 * At some places, a pickup that is ready is cancelled only by request (J21). The seller grants it
 * by cancelling the units, or declines it here.
 */
import type { z } from 'zod'
import { type Outcome, refuse } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import type { Units } from '../items/tables.ts'
import { atMost, minus } from '../items/units.ts'
import { estimateOrder, findOrder, reason, sellersOrder, unlessOfHouse } from '../orders/access.ts'
import { mailAbout } from '../orders/mails.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import {
  openOf,
  type Placed,
  withParts,
  withRequest,
  withRightOfWithdrawal,
} from '../orders/units.ts'
import { heldForSeller } from './cancel.ts'
import { notePickupChanged, putOrder } from './changes.ts'

const refusal = sellersOrder.extend({ reason })

export const declineCancellation = command('declineCancellation', {
  callers: ['sellers'],
  callersWith: unlessOfHouse,
  route: 'order',
  refusals: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  shape: refusal,
  costlyFor: ({ sellerId }) => sellerId,
  weigh: estimateOrder,
  apply: decline,
  reply: orderReply,
})

/** After a buyer's cancellation: hands its request to the seller, if that has to answer it. */
export async function askSeller(
  order: SellerOrderRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<SellerOrderRow> {
  const { cancel_request: request, pickup } = order
  if (!pickup?.cancelsByRequest || request === null || request.askedAtMs !== undefined) return order
  const held = await heldForSeller(await withParts(order, tables), tables)
  if (atMost(request.lines, held).length === 0) return order
  await mailAbout(order, { seller: { kind: 'cancelRequest', text: 'asked' } }, tables)
  const cancel_request = { ...request, askedAtMs: groupTimeMs }
  return await putOrder({ ...order, cancel_request, reminded_at_ms: null }, tables)
}

/** A sentence, if the buyer asks again for units that the seller would have to answer for. */
export async function declinedProblem(
  placed: Placed,
  wanted: readonly Units[],
  tables: TableSession,
): Promise<string | undefined> {
  const { id, cancellation } = placed.order
  if (cancellation?.state !== 'declined' || cancellation.by !== 'seller') return undefined
  const free = minus(openOf(placed.order), await heldForSeller(placed, tables))
  if (minus(wanted, free).length === 0) return undefined
  return `The seller has declined to cancel order ${id}, which is ready. Collect it, or write to the seller.`
}

async function decline(
  { reason, ...named }: z.output<typeof refusal>,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const found = await findOrder(named, tables)
  if (!found.ok) return found
  const order = found.value
  if (order.cancel_request?.askedAtMs === undefined) {
    const message = `Order ${order.id} has no request to cancel that you can decline.`
    return refuse('ILLEGAL_TRANSITION', { message })
  }
  await mailAbout(order, { buyer: { kind: 'cancelRequest', text: 'declined' } }, tables)
  const cancellation = { state: 'declined', by: 'seller', reason } as const
  // The seller cannot decline these. They still wait for the till.
  const lines = withRightOfWithdrawal(order, order.cancel_request.lines)
  const rest = withRequest(withRequest(order, []), lines, order.cancel_request.reason)
  if (lines.length > 0) await notePickupChanged(order, tables)
  return await viewOf(await putOrder({ ...rest, cancellation }, tables), tables)
}
