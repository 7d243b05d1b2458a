/**
 * Cancels open units of an order. This group decides it before any money moves, so a shipment and
 * a cancellation cannot both get the same unit. The refund follows (orders/money/due.ts).
 */
import type { Canceller } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { stateOfSeller } from '../items/hidden.ts'
import type { Units } from '../items/tables.ts'
import { atMost, minus, plus, unitsBy } from '../items/units.ts'
import { orderAt } from '../orders/access.ts'
import {
  type CancelRequest,
  type DecidedCancellation,
  type ReplicaSync,
  type SellerOrderRow,
  sellerOrders,
} from '../orders/tables.ts'
import {
  openOf,
  type Placed,
  unitsIn,
  withParts,
  withRequest,
  withRightOfWithdrawal,
} from '../orders/units.ts'
import { askStores, takenFromStores, tellTills, withoutDecided } from './ask-stores.ts'
import { noteCancellation, putOrder } from './changes.ts'
import { type Fate, freeUnits } from './units.ts'

type Cancelling = CancelRequest & {
  readonly by: Canceller
  readonly isRestocked?: boolean
}

/** The units must be open. Even a store that has accepted them loses them. */
export async function cancelNow(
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

/** What has surely not left. A till may have handed over offline, and a backup is out of date. */
function surelyOpen(placed: Placed): Units[] {
  return placed.order.is_restored ? [] : minus(openOf(placed.order), unitsIn(placed, 'accepted'))
}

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

/** What a buyer can cancel without anybody's answer. */
async function freeToCancel(placed: Placed, tables: TableSession): Promise<Units[]> {
  const unheld = minus(openOf(placed.order), await heldForSeller(placed, tables))
  return atMost(surelyOpen(placed), unheld)
}

export const restoredOrdersSql =
  "SELECT * FROM state.seller_orders WHERE state = 'open' ORDER BY id"

/** For the rows of a backup. From now on, only its seller can cancel an order that is open. */
export async function restoreOrders(tables: TableSession): Promise<void> {
  const open = (await tables.select(restoredOrdersSql)).rows as SellerOrderRow[]
  const isBehind = (await isGroupAt('0.3.0', tables)) || undefined
  for (const order of open) {
    const { sharing } = order
    // The owner of a copy knows what has become of it.
    if (sharing?.side === 'buying')
      await putOrder({ ...order, sharing: { ...sharing, mustAsk: true, isBehind } }, tables)
    else tables.put(sellerOrders, { ...order, is_restored: order.origin === null })
  }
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

/** For an order of which a store has just given up a part. That is how a till agrees. */
export async function grantRequest(orderId: number, tables: TableSession): Promise<void> {
  const order = await orderAt(orderId, tables)
  if (order.cancel_request === null) return
  const placed = await withParts(order, tables)
  const lines = atMost(order.cancel_request.lines, await freeToCancel(placed, tables))
  await cancelNow(placed, { ...order.cancel_request, lines, by: 'buyer' }, tables)
}
