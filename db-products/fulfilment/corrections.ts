/** What a seller can add to a delivery: another tracking number, and that a pickup is ready. */
import type { z } from 'zod'
import { type Outcome, refuse } from '../../common/errors.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import { minus } from '../items/units.ts'
import {
  estimateOrder,
  findOrder,
  numberInOrder,
  sellersOrder,
  tracking,
  unlessOfHouse,
} from '../orders/access.ts'
import { mailAbout } from '../orders/mails.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import { type SellerOrderRow } from '../orders/tables.ts'
import { openOf, unitsIn, withParts } from '../orders/units.ts'
import { putOrder } from './changes.ts'
import { withReadiness } from './pickups.ts'

const correction = sellersOrder.extend({ number: numberInOrder, ...tracking })

const declared = {
  callers: ['sellers'],
  callersWith: unlessOfHouse,
  route: 'order',
  refusals: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  costlyFor: ({ sellerId }: z.output<typeof sellersOrder>): number => sellerId,
  weigh: estimateOrder,
} as const

export const correctionCalls = {
  correctShipment: command('correctShipment', {
    ...declared,
    shape: correction,
    apply: correctShipment,
    reply: orderReply,
  }),

  markReady: command('markReady', {
    ...declared,
    shape: sellersOrder,
    apply: markReady,
    reply: orderReply,
  }),
}

const no = (message: string): Outcome<never> => refuse('ILLEGAL_TRANSITION', { message })

/** The copy at a partner could not show the change. */
async function unsharedOrder(
  named: z.output<typeof sellersOrder>,
  tables: TableSession,
): Promise<Outcome<SellerOrderRow>> {
  const found = await findOrder(named, tables)
  if (!found.ok || found.value.sharing === null) return found
  return no(`The buyer is at ${found.value.sharing.partner}, which cannot be told of this.`)
}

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
