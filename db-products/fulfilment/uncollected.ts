/**
 * Ends the units of a pickup for which nobody came. They are cancelled and for sale again, unless
 * they are perishable. Those that were paid then count as delivered: the seller keeps their money,
 * their receipt stands, and the buyer can claim and appeal as for any others.
 */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Units } from '../items/tables.ts'
import { minus } from '../items/units.ts'
import { isUnpaid } from '../orders/at-pickup.ts'
import { mailAbout } from '../orders/mails.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { perishableAmong, unitsMessage, withParts, withShipment } from '../orders/units.ts'
import { noteCancellation, notePickupChanged, putOrder } from './changes.ts'
import { pickupMail } from './pickups.ts'
import { freeUnits } from './units.ts'

export const notCollected = { by: 'seller', reason: '', isUncollected: true } as const

type Ended = {
  readonly lines: readonly Units[]
  /** The part that its till is giving up. Without it, the units are with the seller. */
  readonly partId?: number
  readonly atMs: number
}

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
