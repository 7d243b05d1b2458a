/**
 * Cancels units that a store has accepted. Its till works offline, so the cashier may have handed
 * them over without this group knowing. Refunding them at once could give the buyer both the goods
 * and the money. So they are cancelled only when the till gives them up (T21).
 *
 * Say a seller cancels three mugs of 10.00, and a store has accepted two of them:
 * 1. takenFromStores() finds these two. The third is cancelled at once, and 10.00 become due.
 * 2. askStores() notes the two in the order's `cancel_request.decided`, and tells the till.
 * 3. If the till gives them up, grantDecided() cancels them, and the other 20.00 become due.
 * 4. If it reports that it has handed them over, dropUnaccepted() forgets the request.
 *
 * The marketplace cancels in the same way. A buyer's request is in `cancel_request.lines`
 * (cancel.ts).
 */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { Units } from '../items/tables.ts'
import { atMost, minus, plus } from '../items/units.ts'
import { orderAt } from '../orders/access.ts'
import { leftOf } from '../orders/money/amounts.ts'
import { endingLostDisputes } from '../orders/money/bank.ts'
import type { DecidedCancellation, SellerOrderRow } from '../orders/tables.ts'
import {
  openOf,
  type Placed,
  unitsIn,
  withDecided,
  withParts,
  withRequest,
} from '../orders/units.ts'
import { updateStore } from '../stores/shelves.ts'
import { type StoreOrderRow, storeOrders } from '../stores/tables.ts'
import { noteCancellation, putOrder } from './changes.ts'
import { endUncollected } from './pickups.ts'
import { freeUnits } from './units.ts'

/**
 * Which of these open units must come from a store that has accepted them. A cancellation takes all
 * other open units first.
 */
export async function takenFromStores(
  placed: Placed,
  units: readonly Units[],
  tables: TableSession,
): Promise<Units[]> {
  const accepted = unitsIn(placed, 'accepted')
  // Before 0.6.0, only a buyer can ask a till to give units up.
  if (accepted.length === 0 || !(await isGroupAt('0.6.0', tables))) return []
  return minus(units, minus(openOf(placed.order), accepted))
}

/**
 * A sentence, if these units cannot join those that the order is waiting for already. The order has
 * one `isRestocked` for all of them. So if a mug waits to go back on sale, a broken teapot cannot
 * be added to be written off: that would write the mug off, too.
 */
export async function fateConflict(
  placed: Placed,
  { lines, isRestocked }: Pick<DecidedCancellation, 'lines' | 'isRestocked'>,
  tables: TableSession,
): Promise<string | undefined> {
  const { id, cancel_request } = placed.order
  const earlier = cancel_request?.decided
  if (!earlier || !(await isGroupAt('0.6.0', tables))) return undefined
  const asked = await takenFromStores(placed, lines, tables)
  const isSame = !earlier.isUncollected && isRestocked === earlier.isRestocked
  // The seller may change its mind, and write off all the units that wait.
  const writesOffAll = !isRestocked && minus(earlier.lines, asked).length === 0
  if (asked.length === 0 || isSame || writesOffAll) return undefined
  const waits = `Order ${id} waits for a till to give up units that`
  if (earlier.isUncollected) return `${waits} were not collected. Wait for it, or force this.`
  const fate = earlier.isRestocked ? 'go back on sale' : 'leave the stock'
  return `${waits} ${fate}. Give the same answer for these, wait for the till, or force this.`
}

/**
 * Adds units to those that wait for a till, and stores the order. Asking again for the same units
 * adds none. If the buyer has asked to cancel them, too, they leave the buyer's request.
 */
export async function askStores(
  placed: Placed,
  wanted: DecidedCancellation,
  tables: TableSession,
): Promise<SellerOrderRow> {
  const { order } = placed
  if (wanted.lines.length === 0) return order
  const earlier = order.cancel_request?.decided
  const before = earlier?.lines ?? []
  // All its units share one fate, and what may be broken or spoiled must not go back on sale.
  const isRestocked =
    wanted.isRestocked && earlier?.isRestocked !== false && !earlier?.isUncollected
  const added = minus(wanted.lines, before)
  const answered = withRequest(order, minus(order.cancel_request?.lines ?? [], added))
  await tellTills(placed, tables)
  return await putOrder(
    withDecided(answered, { ...wanted, isRestocked, lines: plus(before, added) }),
    tables,
  )
}

/** Makes the tills that have accepted parts of an order fetch its request. */
export async function tellTills({ parts }: Placed, tables: TableSession): Promise<void> {
  for (const { state, store_id } of parts) {
    if (state === 'accepted' && store_id !== null) await updateStore(store_id, () => ({}), tables)
  }
}

/**
 * A till gives up this part. Cancels those of its units that the order was waiting for, and returns
 * the rest of the part, if any. Call it while the part is still at its store, so that units which
 * are written off leave the right shelf.
 */
export async function grantDecided(
  part: StoreOrderRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<StoreOrderRow | undefined> {
  if (part.order_id === null) return part
  const order = await orderAt(part.order_id, tables)
  const { decided, lines: buyers = [], reason } = order.cancel_request ?? {}
  const lines = atMost(decided?.lines ?? [], part.lines)
  if (decided === undefined || lines.length === 0) return part
  // The seller has ended a pickup for which nobody came.
  if (decided.isUncollected) {
    const ended = { lines, partId: part.id, atMs: groupTimeMs }
    await endUncollected(withoutDecided(order, lines), ended, tables)
    return await restOf(part, tables)
  }
  const why = decided.by === 'seller' ? 'seller' : 'refunded'
  const fate = decided.isRestocked ? 'restock' : 'write off'
  await freeUnits(await withParts(order, tables), { units: lines, why, fate, from: part }, tables)
  const ended = await noteCancellation(withoutDecided(order, lines), { ...decided, lines }, tables)
  // The buyer's own request is about other units.
  const now = withRequest(ended, buyers, reason)
  // A lost dispute cancels the open units. If these were all that was left of the order, the operator
  // need not decide who bears the loss (refunds/disputes.ts).
  const isBorne = now.disputes?.some(({ state }) => state === 'lost') && leftOf(now) === 0
  await putOrder(isBorne ? endingLostDisputes(now, 'seller') : now, tables)
  return await restOf(part, tables)
}

async function restOf(
  { id }: StoreOrderRow,
  tables: TableSession,
): Promise<StoreOrderRow | undefined> {
  const rest = await tables.get(storeOrders, { id })
  return rest?.store_id === null ? undefined : rest
}

/**
 * After a part has ended, the order stops waiting for units that no store has any more. Otherwise
 * the request would pass on to other units of the same items, which nobody has meant to cancel.
 */
export async function dropUnaccepted(orderId: number, tables: TableSession): Promise<void> {
  // Reading the order could end the step of an old log entry earlier (step.ts).
  if (!(await isGroupAt('0.6.0', tables))) return
  const order = await orderAt(orderId, tables)
  const decided = order.cancel_request?.decided
  if (decided === undefined) return
  const gone = minus(decided.lines, unitsIn(await withParts(order, tables), 'accepted'))
  if (gone.length === 0) return
  await putOrder(withoutDecided(order, gone), tables)
}

/** Nobody waits for a till about these units any more. */
export function withoutDecided(order: SellerOrderRow, units: readonly Units[]): SellerOrderRow {
  const decided = order.cancel_request?.decided
  return decided ? withDecided(order, { ...decided, lines: minus(decided.lines, units) }) : order
}
