/**
 * The money of an order that its buyer pays to the seller (docs/internals/decisions/0087). The first
 * hand-over pays for all units that are not cancelled. All functions are pure.
 */
import { sumOf } from '../../common/ledger/shares.ts'
import { countOf, unitsBy } from '../items/units.ts'
import type { Decider } from './money/claims.ts'
import type { SellerOrderRow } from './tables.ts'

/** A stored result lacks some columns. */
type Order = Pick<SellerOrderRow, 'lines'> & Partial<Pick<SellerOrderRow, 'at_pickup' | 'refunds'>>

export const isUnpaid = ({ at_pickup }: Pick<Order, 'at_pickup'>): boolean =>
  !!at_pickup && at_pickup.paidAtMs === undefined

/** Records the payment if something has just been handed over. */
export function withPayment(order: SellerOrderRow): SellerOrderRow {
  const [first] = order.shipments
  if (order.at_pickup === null || !isUnpaid(order) || first === undefined) return order
  const unpaid = unitsBy(order.lines, ({ cancelled }) => cancelled)
  return { ...order, at_pickup: { ...order.at_pickup, paidAtMs: first.atMs, unpaid } }
}

/**
 * The order as its receipt has it: without the units that were cancelled before the payment. Its
 * lines keep their places, so one may have no units. Any other order is returned as it is.
 */
export function asPaid<Given extends Order>(order: Given): Given {
  const { at_pickup } = order
  if (!at_pickup?.unpaid?.length) return order
  // A buyer server counts those units as refunded, a moment after their cancellation.
  const uncounted = (order.refunds ?? []).flatMap((due) => (due.kind === 'unpaid' ? due.lines : []))
  const lines = order.lines.map((line) => {
    const unpaid = countOf(line.serial, at_pickup.unpaid ?? [])
    const { quantity, cancelled, refunded } = line
    const less = { quantity: quantity - unpaid, cancelled: cancelled - unpaid }
    const counted = unpaid - countOf(line.serial, uncounted)
    return { ...line, ...less, refunded: Math.max(0, refunded - counted) }
  })
  return { ...order, lines, at_pickup: { ...at_pickup, unpaid: [] } }
}

/** What the buyer has to pay, or has paid. Pickup has no postage. */
export function amountAtPickup(order: Order): number {
  const isOpen = isUnpaid(order)
  const { lines } = asPaid(order)
  return sumOf(lines.map((line) => line.price * (line.quantity - (isOpen ? line.cancelled : 0))))
}

/** For the labels of a refund. A seller refunds at the counter, and so has handed the money back. */
export function handedBack(order: Order, by: Decider): { readonly isPaidElsewhere?: true } {
  return order.at_pickup && by === 'seller' ? { isPaidElsewhere: true } : {}
}
