/** Moves a pickup through the stages of its wait (common/orders/pickups.ts), with their mails. */
import type { MailCause } from '../../common/office/mail.ts'
import {
  NOTICES_MAX,
  type PickupEvent,
  type PickupWait,
  stageMs,
} from '../../common/orders/pickups.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { Units } from '../items/tables.ts'
import { minus } from '../items/units.ts'
import { orderAt } from '../orders/access.ts'
import { isUnpaid } from '../orders/at-pickup.ts'
import { mailAbout } from '../orders/mails.ts'
import { waitOf } from '../orders/pickup-wait.ts'
import { type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import {
  openOf,
  perishableAmong,
  type Placed,
  unitsIn,
  unitsMessage,
  withParts,
  withShipment,
} from '../orders/units.ts'
import type { StoreOrderRow } from '../stores/tables.ts'
import { noteCancellation, notePickupChanged, putOrder } from './changes.ts'
import { freeUnits } from './units.ts'

const pickupMail = (text: PickupEvent) => ({ kind: 'pickup', text }) as const

/** Its store has accepted its parts, and its seller has brought all other open units. */
export function isAllThere(placed: Placed): boolean {
  if (unitsIn(placed, 'waiting', 'offered').length > 0) return false
  const { order } = placed
  return (
    order.ready_at_ms !== null || minus(openOf(order), unitsIn(placed, 'accepted')).length === 0
  )
}

const inStage = (
  order: SellerOrderRow,
  stage: PickupWait['stage'],
  sinceMs: number,
): SellerOrderRow => ({
  ...order,
  pickup_wait: { stage, sinceMs, notices: order.pickup_wait?.notices ?? 0 },
})

/** False before the upgrade, and for what is no open pickup. */
async function canWait(order: SellerOrderRow, tables: TableSession): Promise<boolean> {
  if (order.pickup === null || order.state !== 'open' || order.is_restored) return false
  return await isGroupAt('0.6.0', tables)
}

/** The wait begins when all units are at the place, and starts over if some go missing. */
export async function withReadiness(
  order: SellerOrderRow,
  tables: TableSession,
  nowMs: number,
): Promise<SellerOrderRow> {
  if (!(await canWait(order, tables))) return order
  const isReady = isAllThere(await withParts(order, tables))
  if (isReady === (waitOf(order) !== undefined)) return order
  return inStage(order, isReady ? 'ready' : 'preparing', nowMs)
}

/**
 * After a part was accepted or routed. `needsSeller`: it has fallen to the warehouse, so the seller
 * has more to bring, and must say again that the order is ready.
 */
export async function notePickupMoved(
  { order_id, needsSeller }: Pick<StoreOrderRow, 'order_id'> & { readonly needsSeller?: boolean },
  tables: TableSession,
  nowMs: number,
): Promise<void> {
  if (order_id === null || !(await isGroupAt('0.6.0', tables))) return
  const before = await orderAt(order_id, tables)
  if (!(await canWait(before, tables))) return
  const moved = needsSeller ? { ...before, ready_at_ms: null } : before
  const order = await withReadiness(moved, tables, nowMs)
  if (order === before) return
  const hasBegun = waitOf(order) && !waitOf(before)
  tables.put(sellerOrders, hasBegun ? await withNotice(order, { kind: 'ready' }, tables) : order)
}

/** The buyer hears of the new place, and has as long to get there as after a reminder. */
export async function withNewPlace(
  order: SellerOrderRow,
  tables: TableSession,
  nowMs: number,
): Promise<SellerOrderRow> {
  const stage = waitOf(order)?.stage ?? 'ready'
  const renewed = stage === 'ready' ? order : inStage(order, 'reminded', nowMs)
  return await withNotice(renewed, pickupMail('changed'), tables)
}

async function withNotice(
  order: SellerOrderRow,
  cause: Omit<MailCause, 'about'>,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const wait = order.pickup_wait ?? { stage: 'preparing', sinceMs: order.placed_at_ms, notices: 0 }
  if (wait.notices >= NOTICES_MAX) return order
  const number = wait.notices + 1
  await mailAbout(order, { buyer: { ...cause, number } }, tables)
  return { ...order, pickup_wait: { ...wait, notices: number } }
}

/**
 * For the hourly round. It takes one stage at a time, so an outage does not shorten the next. A
 * buyer who has asked to cancel waits for an answer, and is not urged to come.
 */
export async function withTimePassed(
  before: SellerOrderRow,
  tables: TableSession,
  nowMs: number,
): Promise<SellerOrderRow> {
  const order = await withReadiness(before, tables, nowMs)
  const wait = waitOf(order)
  if (wait === undefined || wait.stage === 'overdue' || order.cancel_request !== null) return order
  const endMs = wait.sinceMs + stageMs[wait.stage]
  if (nowMs < endMs) return order
  const [stage, role] =
    wait.stage === 'ready' ? (['reminded', 'buyer'] as const) : (['overdue', 'seller'] as const)
  await mailAbout(order, { [role]: pickupMail(stage) }, tables)
  // An overdue order keeps showing the time that its buyer was told.
  return inStage(order, stage, stage === 'overdue' ? endMs : nowMs)
}

export const notCollected = { by: 'seller', reason: '', isUncollected: true } as const

type Ended = {
  readonly lines: readonly Units[]
  /** The part that its till is giving up. Without it, the units are with the seller. */
  readonly partId?: number
  readonly atMs: number
}

/**
 * Ends the units of a pickup for which nobody came. They are cancelled and for sale again, unless
 * they are perishable. Perishable units that were paid count as delivered: the seller keeps their
 * money, their receipt stands, and the buyer can request a return and appeal as for any others.
 *
 * So if a mug of 10.00 and a cake of 25.00 were paid and not collected, the buyer gets 10.00 back.
 */
export async function endUncollected(
  before: SellerOrderRow,
  { lines, partId, atMs }: Ended,
  tables: TableSession,
): Promise<SellerOrderRow> {
  if (lines.length === 0) return before
  const spoiled = perishableAmong(before, lines)
  let order = before
  for (const [units, isRestocked] of [
    [minus(lines, spoiled), true],
    [spoiled, false],
  ] as const) {
    if (units.length === 0) continue
    // A shipment would record a payment at the pickup that nobody has made.
    const isDelivered = !isRestocked && !isUnpaid(order)
    const placed = await withParts(order, tables)
    const from = placed.parts.find(({ id }) => id === partId)
    const fate = isRestocked ? 'restock' : 'write off'
    await freeUnits(
      placed,
      { units, why: 'seller', fate, isDelivered, isSpoiled: !isRestocked, ...(from && { from }) },
      tables,
    )
    order = isDelivered
      ? await countAsDelivered(order, { lines: units, atMs }, tables)
      : await noteCancellation(order, { ...notCollected, lines: units, isRestocked }, tables)
  }
  const buyer = { ...pickupMail('ended'), lines: unitsMessage(order, lines) }
  await mailAbout(order, { buyer }, tables)
  return order
}

async function countAsDelivered(
  order: SellerOrderRow,
  { lines, atMs }: Ended,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const left = { lines, carrier: '', trackingNumber: '', store: null, atMs }
  await notePickupChanged(order, tables)
  return await putOrder(withShipment(order, { ...left, isUncollected: true }), tables)
}
