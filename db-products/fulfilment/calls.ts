/** The commands that ship and cancel the units of an order. */
import { z } from 'zod'
import { type Outcome, refuse } from '../../common/errors.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import type { Units } from '../items/tables.ts'
import { minus } from '../items/units.ts'
import {
  choose,
  estimateOrder,
  findOrder,
  numberInOrder,
  ownOrder,
  reason,
  sellersOrder,
  tracking,
  unlessOfHouse,
  untracked,
  wantedLines,
} from '../orders/access.ts'
import { mailChanges } from '../orders/mails.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import { tooManyRefunds } from '../orders/money/due.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { openOf, type Placed, unitsIn, withParts, withShipment } from '../orders/units.ts'
import { force } from '../stores/access.ts'
import { fateConflict } from './ask-stores.ts'
import { askOwner, cancelForBuyer, cancelNow, cancelOrAsk } from './cancel.ts'
import { askSeller, declineCancellation, declinedProblem } from './cancel-requests.ts'
import { notePickupChanged, putOrder } from './changes.ts'
import { sendable, sendUnits } from './units.ts'
import { writeOffProblem } from './write-off.ts'

const shipment = sellersOrder.extend({ lines: wantedLines, ...tracking })

/** `number`: what the next shipment would have got when the seller looked at the order. */
const numberedShipment = shipment.extend({ number: numberInOrder })

const cancellation = ownOrder
  .safeExtend({ lines: wantedLines, reason, writesOff: unlessEmpty(z.literal(true)), force })
  .refine(({ writesOff, sellerId }) => !writesOff || sellerId !== undefined, {
    path: ['writesOff'],
    error: 'is only for the seller',
  })
  .refine((named) => !named.force || named.sellerId !== undefined, {
    path: ['force'],
    error: 'is only for the seller',
  })

/** Without lines, a command takes all that is open. So it cannot be repeated. */
function costlyFor({ lines, sellerId, buyerId }: Omit<z.output<typeof cancellation>, 'reason'>) {
  return field.areManyLines(lines) ? (sellerId ?? `buyer ${buyerId}`) : undefined
}

const cancelling = command('cancelOrder', {
  callers: ['sellers', 'buyers'],
  callersWith: unlessOfHouse,
  route: 'order',
  refusals: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT'],
  shape: cancellation,
  costlyFor,
  weigh: estimateOrder,
  apply: cancelOrder,
  reply: orderReply,
})

export const orderCalls = {
  shipOrder: command('shipOrder', {
    callers: ['sellers'],
    callersWith: unlessOfHouse,
    route: 'order',
    refusals: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT'],
    shape: shipment,
    costlyFor,
    weigh: estimateOrder,
    apply: shipOrder,
    reply: orderReply,
  }),

  /** Repeats need no key, so they may come from another file, on another day. */
  shipOnce: command('shipOnce', {
    callers: ['sellers'],
    callersWith: unlessOfHouse,
    route: 'order',
    refusals: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT'],
    shape: numberedShipment,
    costlyFor,
    weigh: estimateOrder,
    apply: shipOnce,
    reply: orderReply,
  }),

  cancelOrder: cancelling,
  declineCancellation,
}

const notOpen = ({ state }: SellerOrderRow, message: string): Outcome<never> =>
  refuse('ORDER_NOT_OPEN', { message, details: { state } })

async function openOrder(
  named: z.output<typeof ownOrder>,
  tables: TableSession,
): Promise<Outcome<SellerOrderRow>> {
  const found = await findOrder(named, tables)
  if (!found.ok || found.value.state === 'open') return found
  return notOpen(found.value, `Order ${named.orderId} is already ${found.value.state}.`)
}

async function shipOrder(
  parcel: z.output<typeof shipment>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OrderView>> {
  const found = await openOrder(parcel, tables)
  if (!found.ok) return found
  const placed = await withParts(found.value, tables)
  const units = await sendable(placed, tables)
  return await send(parcel, { placed, units, groupTimeMs }, tables)
}

async function shipOnce(
  { number, ...parcel }: z.output<typeof numberedShipment>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OrderView>> {
  const found = await openOrder(parcel, tables)
  if (!found.ok) return found
  const order = found.value
  // Otherwise this shipment would get a lower number, and a repeat would not find it.
  if (number > order.shipments.length + 1) {
    return notOpen(order, `Order ${order.id} has no shipment ${number - 1} yet.`)
  }
  if (order.shipments.slice(number - 1).some(({ store }) => store === null)) {
    return notOpen(order, `You have shipped a parcel of order ${order.id} meanwhile.`)
  }
  const placed = await withParts(order, tables)
  const units = minus(openOf(order), unitsIn(placed, 'waiting', 'offered', 'accepted'))
  return await send(parcel, { placed, units, groupTimeMs }, tables)
}

/** `units`: those that the parcel may take. */
type Sending = { placed: Placed; units: readonly Units[]; groupTimeMs: number }

async function send(
  { lines: wanted, carrier, trackingNumber }: z.output<typeof shipment>,
  { placed, units, groupTimeMs }: Sending,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const { order } = placed
  if (units.length === 0) {
    return notOpen(order, `What is left of order ${order.id} is for a store to hand over.`)
  }
  const lines = choose(order, wanted, { units, verb: 'shipped by you' })
  if (typeof lines === 'string') return notOpen(order, lines)
  if (order.shipments.length >= orderLimits.shipments && minus(units, lines).length > 0) {
    const message = `Order ${order.id} has ${order.shipments.length} shipments. Ship all the rest at once.`
    return refuse('QUANTITY_LIMIT', { message })
  }
  await sendUnits(placed, lines, tables)
  const sent = { lines, carrier, trackingNumber, store: null, atMs: groupTimeMs }
  await notePickupChanged(order, tables)
  const shipped = await putOrder(withShipment(order, sent), tables)
  await mailChanges(order, shipped, tables)
  return await viewOf(shipped, tables)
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
