/**
 * Cancels open units of an order. This group decides it before any money moves, so a shipment and
 * a cancellation cannot both get the same unit. The refund follows (orders/money/due.ts).
 */
import { z } from 'zod'
import { type Outcome, refuse } from '../../common/errors.ts'
import type { Canceller } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import { stateOfSeller } from '../items/hidden.ts'
import type { Units } from '../items/tables.ts'
import { atMost, minus, plus, unitsBy } from '../items/units.ts'
import {
  choose,
  estimateOrder,
  findOrder,
  ifManyLines,
  notOpen,
  openOrder,
  orderAt,
  ownOrder,
  reason,
  sellersOrder,
  unlessOfHouse,
  untracked,
  wantedLines,
} from '../orders/access.ts'
import { mailAbout } from '../orders/mails.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import { tooManyRefunds } from '../orders/money/due.ts'
import type {
  CancelRequest,
  DecidedCancellation,
  ReplicaSync,
  SellerOrderRow,
} from '../orders/tables.ts'
import {
  openOf,
  type Placed,
  unitsIn,
  withParts,
  withRequest,
  withRightOfWithdrawal,
} from '../orders/units.ts'
import { force } from '../stores/access.ts'
import {
  askStores,
  fateConflict,
  takenFromStores,
  tellTills,
  withoutDecided,
} from './ask-stores.ts'
import { noteCancellation, notePickupChanged, putOrder } from './changes.ts'
import { type Fate, freeUnits, writeOffProblem } from './units.ts'

export const cancellation = ownOrder
  .safeExtend({ lines: wantedLines, reason, writesOff: unlessEmpty(z.literal(true)), force })
  .refine(({ writesOff, sellerId }) => !writesOff || sellerId !== undefined, {
    path: ['writesOff'],
    error: 'is only for the seller',
  })
  .refine((named) => !named.force || named.sellerId !== undefined, {
    path: ['force'],
    error: 'is only for the seller',
  })

const refusal = sellersOrder.extend({ reason })

export const cancelCalls = {
  cancelOrder: command('cancelOrder', {
    callers: ['sellers', 'buyers'],
    callersWith: unlessOfHouse,
    route: 'order',
    refusals: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT'],
    shape: cancellation,
    costlyFor: ifManyLines,
    weigh: estimateOrder,
    apply: cancelOrder,
    reply: orderReply,
  }),

  declineCancellation: command('declineCancellation', {
    callers: ['sellers'],
    callersWith: unlessOfHouse,
    route: 'order',
    refusals: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    shape: refusal,
    costlyFor: ({ sellerId }) => sellerId,
    weigh: estimateOrder,
    apply: decline,
    reply: orderReply,
  }),
}

async function cancelOrder(
  { lines: wanted, reason, writesOff, force: isForced, ...named }: z.output<typeof cancellation>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OrderView>> {
  const found = await openOrder(named, tables)
  if (!found.ok) return found
  const order = found.value
  const { origin, sharing } = order
  if (origin && !sharing) return notOpen(order, untracked(origin.partner, 'cancellations'))
  const lines = choose(order, wanted, { units: openOf(order), verb: 'cancelled' })
  if (typeof lines === 'string') return notOpen(order, lines)
  if (sharing?.side === 'buying') {
    return await viewOf(await askOwner({ ...order, sharing }, { lines, reason }, tables), tables)
  }
  const tooMany = tooManyRefunds(order)
  if (tooMany) return refuse('QUANTITY_LIMIT', tooMany)
  const placed = await withParts(order, tables)
  const problem = writesOff && (await writeOffProblem(placed, lines, tables))
  if (problem) return notOpen(order, problem)
  if (named.buyerId === undefined) {
    const bySeller = { lines, reason, by: 'seller', isRestocked: !writesOff } as const
    const conflict = !isForced && (await fateConflict(placed, bySeller, tables))
    if (conflict) return notOpen(order, conflict)
    const cancel = isForced ? cancelNow : cancelOrAsk
    return await viewOf(await cancel(placed, bySeller, tables), tables)
  }
  const declined = await declinedProblem(placed, lines, tables)
  if (declined) return notOpen(order, declined)
  const cancelled = await cancelForBuyer(placed, { lines, reason }, tables)
  return await viewOf(await askSeller(cancelled, tables, groupTimeMs), tables)
}

/** Cancels the units that no store has accepted, and asks the tills for the others. */
export async function cancelOrAsk(
  placed: Placed,
  wanted: DecidedCancellation,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const lines = await takenFromStores(placed, wanted.lines, tables)
  const order = await cancelNow(placed, { ...wanted, lines: minus(wanted.lines, lines) }, tables)
  return await askStores({ ...placed, order }, { ...wanted, lines }, tables)
}

type Cancelling = CancelRequest & {
  readonly by: Canceller
  readonly isRestocked?: boolean
}

/** The units must be open. Even a store that has accepted them loses them. */
async function cancelNow(
  placed: Placed,
  { lines, reason, by, isRestocked = true }: Cancelling,
  tables: TableSession,
): Promise<SellerOrderRow> {
  if (lines.length === 0) return placed.order
  const fate = isRestocked ? 'restock' : 'write off'
  const why = by === 'marketplace' ? 'refunded' : by
  const order = withoutDecided(placed.order, await takenFromStores(placed, lines, tables))
  await freeUnits(placed, { units: lines, why, fate }, tables)
  return await noteCancellation(order, { lines, reason, by, isRestocked }, tables)
}

/** Cancels all open units, or asks the owner of a copy to. Unless forced, it asks tills, too. */
export async function cancelForMarketplace(
  order: SellerOrderRow,
  { reason, fate, force }: { readonly reason: string; readonly fate: Fate; readonly force?: true },
  tables: TableSession,
): Promise<SellerOrderRow> {
  const { origin, sharing } = order
  const lines = openOf(order)
  if (lines.length === 0 || (origin && !sharing)) return order
  if (sharing?.side === 'buying') {
    const unasked = minus(lines, order.cancel_request?.lines ?? [])
    return await askOwner({ ...order, sharing }, { lines: unasked, reason }, tables)
  }
  const placed = await withParts(order, tables)
  const asked = force ? [] : await takenFromStores(placed, lines, tables)
  const units = minus(lines, asked)
  const said = { by: 'marketplace', reason } as const
  let rest = order
  if (units.length > 0) {
    await freeUnits(placed, { units, why: 'refunded', fate }, tables)
    const cancelled = { ...said, lines: units, isRestocked: fate === 'restock' }
    rest = await noteCancellation(order, cancelled, tables)
  }
  const decided = { ...said, lines: asked, isRestocked: fate !== 'write off' }
  return await askStores({ ...placed, order: rest }, decided, tables)
}

/** For a copy. Its owner decides, when it hears of this. */
export async function askOwner(
  copy: SellerOrderRow & { readonly sharing: ReplicaSync },
  { lines, reason }: CancelRequest,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const updated = withRequest(copy, plus(copy.cancel_request?.lines ?? [], lines), reason)
  const cancelled = unitsBy(copy.lines, (line) => line.cancelled)
  const wish = {
    number: copy.sharing.wish.number + 1,
    lines: plus(cancelled, updated.cancel_request?.lines ?? []),
    reason,
  }
  return await putOrder({ ...updated, sharing: { ...copy.sharing, wish } }, tables)
}

/** Cancels what has surely not left, and is not held for the seller. The rest becomes a request. */
export async function cancelForBuyer(
  placed: Placed,
  { lines: wanted, reason }: CancelRequest,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const lines = atMost(wanted, await freeToCancel(placed, tables))
  const order = await cancelNow(placed, { lines, reason, by: 'buyer' }, tables)
  const requested = plus(placed.order.cancel_request?.lines ?? [], minus(wanted, lines))
  if (requested.length > 0) await tellTills(placed, tables)
  return await putOrder(withRequest(order, requested, reason), tables)
}

/** What a buyer can cancel without anybody's answer. */
async function freeToCancel(placed: Placed, tables: TableSession): Promise<Units[]> {
  const unheld = minus(openOf(placed.order), await heldForSeller(placed, tables))
  return atMost(surelyOpen(placed), unheld)
}

/** What has surely not left. A till may have handed over offline, and a backup is out of date. */
function surelyOpen(placed: Placed): Units[] {
  return placed.order.is_restored ? [] : minus(openOf(placed.order), unitsIn(placed, 'accepted'))
}

/** For an order of which a store has just given up a part. That is how a till agrees. */
export async function grantRequest(orderId: number, tables: TableSession): Promise<void> {
  const order = await orderAt(orderId, tables)
  if (order.cancel_request === null) return
  const placed = await withParts(order, tables)
  const lines = atMost(order.cancel_request.lines, await freeToCancel(placed, tables))
  await cancelNow(placed, { ...order.cancel_request, lines, by: 'buyer' }, tables)
}

// At some places, a pickup that is ready is cancelled only by request (J21). The seller grants the
// request by cancelling the units, or declines it.

/** The units that only the seller may cancel (J21). A suspended seller has no such say. */
export async function heldForSeller(placed: Placed, tables: TableSession): Promise<Units[]> {
  const ready = await readyAtStrictPlace(placed, tables)
  return minus(ready, withRightOfWithdrawal(placed.order, ready))
}

async function readyAtStrictPlace(placed: Placed, tables: TableSession): Promise<Units[]> {
  const { pickup, seller_id, ready_at_ms, is_restored } = placed.order
  if (!pickup?.cancelsByRequest || seller_id === null) return []
  if ((await stateOfSeller(seller_id, tables)) !== 'active') return []
  // It may have become ready after the backup was made.
  if (is_restored) return openOf(placed.order)
  if (ready_at_ms === null) return unitsIn(placed, 'accepted')
  return minus(openOf(placed.order), unitsIn(placed, 'waiting', 'offered'))
}

/** After a buyer's cancellation: hands its request to the seller, if that has to answer it. */
async function askSeller(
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

/** A sentence, if the buyer asks again for units that the seller would have to answer for. */
async function declinedProblem(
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
