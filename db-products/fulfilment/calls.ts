/**
 * The commands with which a seller delivers an order: as parcels, or at a place of pickup. A
 * store's till reports its own deliveries (tills/reports.ts), and cancel.ts has the other way to
 * end.
 */
import type { z } from 'zod'
import { type Outcome, refuse } from '../../common/errors.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { keptUntilMs } from '../../common/orders/pickups.ts'
import { minuteText } from '../../common/time.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import type { Units } from '../items/tables.ts'
import { minus } from '../items/units.ts'
import {
  choose,
  estimateOrder,
  findOrder,
  ifManyLines,
  notOpen,
  numberInOrder,
  openOrder,
  sellersOrder,
  tracking,
  unlessOfHouse,
  wantedLines,
} from '../orders/access.ts'
import { mailAbout, mailChanges } from '../orders/mails.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import { tooManyRefunds } from '../orders/money/due.ts'
import { waitOf } from '../orders/pickup-wait.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { openOf, type Placed, unitsIn, withParts, withShipment } from '../orders/units.ts'
import { askStores } from './ask-stores.ts'
import { notePickupChanged, putOrder } from './changes.ts'
import { endUncollected, isAllThere, notCollected, withReadiness } from './pickups.ts'
import { sendable, sendUnits } from './units.ts'

const shipment = sellersOrder.extend({ lines: wantedLines, ...tracking })

/** `number`: what the next shipment would have got when the seller looked at the order. */
const numberedShipment = shipment.extend({ number: numberInOrder })

const correction = sellersOrder.extend({ number: numberInOrder, ...tracking })

const declared = {
  callers: ['sellers'],
  callersWith: unlessOfHouse,
  route: 'order',
  weigh: estimateOrder,
  reply: orderReply,
} as const

const shipping = {
  ...declared,
  refusals: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT'],
  costlyFor: ifManyLines,
} as const

/** These can be repeated at will, and store the whole order each time. */
const updating = {
  ...declared,
  refusals: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  costlyFor: ({ sellerId }: z.output<typeof sellersOrder>): number => sellerId,
} as const

export const orderCalls = {
  shipOrder: command('shipOrder', { ...shipping, shape: shipment, apply: shipOrder }),

  /** Repeats need no key, so they may come from another file, on another day. */
  shipOnce: command('shipOnce', { ...shipping, shape: numberedShipment, apply: shipOnce }),

  /** Gives a shipment another carrier or tracking number. */
  correctShipment: command('correctShipment', {
    ...updating,
    shape: correction,
    apply: correctShipment,
  }),

  /** The seller has brought its units to the place of pickup. */
  markReady: command('markReady', { ...updating, shape: sellersOrder, apply: markReady }),

  /** Ends a pickup for which nobody came. */
  endPickup: command('endPickup', {
    ...updating,
    refusals: [...updating.refusals, 'QUANTITY_LIMIT'],
    shape: sellersOrder,
    apply: endPickup,
  }),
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

const no = (message: string): Outcome<never> => refuse('ILLEGAL_TRANSITION', { message })

async function correctShipment(
  { number, carrier, trackingNumber, ...named }: z.output<typeof correction>,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const found = await unsharedOrder(named, tables)
  if (!found.ok) return found
  const order = found.value
  const shipment = order.shipments[number - 1]
  if (shipment === undefined) {
    return refuse('ORDER_NOT_FOUND', { message: `Order ${order.id} has no shipment ${number}.` })
  }
  if (shipment.store !== null) return no('A store has handed this over, without a carrier.')
  if (shipment.carrier === carrier && shipment.trackingNumber === trackingNumber) {
    return await viewOf(order, tables)
  }
  const corrections = order.shipments.flatMap(({ former = [] }) => former).length
  if (corrections >= orderLimits.corrections) {
    return no(`The shipments of an order can be corrected ${orderLimits.corrections} times.`)
  }
  const was = { carrier: shipment.carrier, trackingNumber: shipment.trackingNumber }
  const corrected = {
    ...shipment,
    carrier,
    trackingNumber,
    former: [...(shipment.former ?? []), was],
  }
  await mailAbout(order, { buyer: { kind: 'tracking', number } }, tables)
  const shipments = order.shipments.with(number - 1, corrected)
  return await viewOf(await putOrder({ ...order, shipments }, tables), tables)
}

async function markReady(
  named: z.output<typeof sellersOrder>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OrderView>> {
  const found = await unsharedOrder(named, tables)
  if (!found.ok) return found
  const order = found.value
  if (order.pickup === null) return no(`Order ${order.id} is not collected.`)
  const atStores = unitsIn(await withParts(order, tables), 'waiting', 'offered', 'accepted')
  if (minus(openOf(order), atStores).length === 0) {
    return no(`You have nothing to bring for order ${order.id}.`)
  }
  if (order.ready_at_ms !== null) return await viewOf(order, tables)
  await mailAbout(order, { buyer: { kind: 'ready' } }, tables)
  const ready = await withReadiness({ ...order, ready_at_ms: groupTimeMs }, tables, groupTimeMs)
  return await viewOf(await putOrder(ready, tables), tables)
}

/** The copy at a partner could not show the change. */
async function unsharedOrder(
  named: z.output<typeof sellersOrder>,
  tables: TableSession,
): Promise<Outcome<SellerOrderRow>> {
  const found = await findOrder(named, tables)
  if (!found.ok || found.value.sharing === null) return found
  return no(`The buyer is at ${found.value.sharing.partner}, which cannot be told of this.`)
}

/** What a till has accepted ends when that gives it up, because it may have handed it over. */
async function endPickup(
  named: z.output<typeof sellersOrder>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OrderView>> {
  const found = await findOrder(named, tables)
  if (!found.ok) return found
  const placed = await withParts(found.value, tables)
  const message = endProblem(placed)
  if (message !== undefined) return refuse('ILLEGAL_TRANSITION', { message })
  const tooMany = tooManyRefunds(placed.order)
  if (tooMany) return refuse('QUANTITY_LIMIT', tooMany)
  const atStore = unitsIn(placed, 'accepted')
  const own = { lines: minus(openOf(placed.order), atStore), atMs: groupTimeMs }
  const order = await endUncollected(placed.order, own, tables)
  const asked = { ...notCollected, lines: atStore, isRestocked: true }
  return await viewOf(await askStores({ ...placed, order }, asked, tables), tables)
}

/** A sentence, unless the order can be ended. */
function endProblem(placed: Placed): string | undefined {
  const { id, pickup, state, is_restored, cancel_request } = placed.order
  if (pickup === null) return `Order ${id} is no pickup.`
  if (state !== 'open') return `Order ${id} has ended already.`
  if (is_restored) {
    return `Order ${id} is from a backup, and may have been collected. Hand it over, or cancel it.`
  }
  if (cancel_request?.askedAtMs !== undefined) {
    return `The buyer has asked to cancel order ${id}. Agree or decline first.`
  }
  if (cancel_request !== null) return `Order ${id} waits for its till to agree to a cancellation.`
  const wait = waitOf(placed.order)
  if (wait === undefined || !isAllThere(placed)) return `Order ${id} is not ready for pickup yet.`
  if (wait.stage === 'overdue') return undefined
  const until = minuteText(keptUntilMs(wait.stage, wait.sinceMs))
  return `Order ${id} is kept for its buyer until ${until}, or up to an hour longer. Before that, you can only cancel it.`
}
