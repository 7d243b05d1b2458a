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
import { minus } from '../items/units.ts'
import { mailAbout } from '../orders/mails.ts'
import { waitOf } from '../orders/pickup-wait.ts'
import { orderAt } from '../orders/access.ts'
import { type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import { openOf, type Placed, unitsIn, withParts } from '../orders/units.ts'
import type { StoreOrderRow } from '../stores/tables.ts'

export const pickupMail = (text: PickupEvent) => ({ kind: 'pickup', text }) as const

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
