/** Which orders wait for their seller, what cancelling refunds, and what has changed. */
import {
  acceptedOf,
  countOf,
  toPack,
  unitsBy,
  waitingReturns,
} from '../../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'

/** A restored order counts even if stores have it: only its seller can say how it goes on. */
export const needsSeller = (order: OrderBody): boolean =>
  toPack(order).length > 0 || order.isRestored === true || waitingReturns(order).length > 0

/** In minor units. */
export const worthOf = ({ lines }: OrderBody, units: OrderUnits): number =>
  lines.reduce((sum, { itemId, price }) => sum + price.amount * countOf(itemId, units), 0)

/** In minor units. The postage goes back only if nothing was shipped and nothing is left. */
export function refundOf(order: OrderBody, units: OrderUnits): { goods: number; postage: number } {
  const isAll = order.lines.every(
    ({ itemId, open, shipped }) => shipped === 0 && open === countOf(itemId, units),
  )
  return { goods: worthOf(order, units), postage: isAll ? order.postage.amount : 0 }
}

const requestedOf = ({ cancellation }: OrderBody): OrderUnits => cancellation?.lines ?? []

/** The units to which something has happened between two looks at an order. */
export function changesOf(before: OrderBody, now: OrderBody) {
  const more = (unitsOf: (order: OrderBody) => OrderUnits): OrderUnits =>
    unitsBy(now, ({ itemId }) => countOf(itemId, unitsOf(now)), unitsOf(before))
  return {
    cancelled: more((order) => unitsBy(order, ({ cancelled }) => cancelled)),
    shipped: more((order) => unitsBy(order, ({ shipped }) => shipped)),
    accepted: more(acceptedOf),
    requested: more(requestedOf),
  }
}
