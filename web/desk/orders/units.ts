/** Who has to deliver which units of an order, what cancelling refunds, and what has changed. */
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'

export type OrderLine = OrderBody['lines'][number]

export const countOf = (itemId: string, units: OrderUnits): number =>
  units.reduce((sum, one) => sum + (one.itemId === itemId ? one.quantity : 0), 0)

/** So many units of each line. Lines without any are left out. */
export function unitsBy({ lines }: OrderBody, quantityOf: (line: OrderLine) => number): OrderUnits {
  return lines
    .map((line) => ({ itemId: line.itemId, quantity: quantityOf(line) }))
    .filter(({ quantity }) => quantity > 0)
}

const acceptedOf = ({ parts }: OrderBody): OrderUnits =>
  parts.flatMap(({ state, lines }) => (state === 'accepted' ? lines : []))

export const openOf = (order: OrderBody): OrderUnits => unitsBy(order, ({ open }) => open)

/** The open units that are in no part of a store. */
export function toPack(order: OrderBody): OrderUnits {
  const inParts = order.parts.flatMap(({ lines }) => lines)
  return unitsBy(order, ({ itemId, open }) => open - countOf(itemId, inParts))
}

/** The seller may also ship what no store has accepted yet, if the warehouse has it. */
export function shippable(order: OrderBody): OrderUnits {
  return unitsBy(order, ({ itemId, open }) => open - countOf(itemId, acceptedOf(order)))
}

/** Those of `units` that a cancellation takes from a store that has accepted them. */
export function takenFromStores(order: OrderBody, units: OrderUnits): OrderUnits {
  return unitsBy(order, ({ itemId }) => countOf(itemId, units) - countOf(itemId, shippable(order)))
}

/** A restored order counts even if stores have it: only its seller can say how it goes on. */
export const needsSeller = (order: OrderBody): boolean =>
  toPack(order).length > 0 ||
  order.isRestored === true ||
  order.returns.some(({ state }) => state === 'requested')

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
    unitsBy(now, ({ itemId }) => countOf(itemId, unitsOf(now)) - countOf(itemId, unitsOf(before)))
  return {
    cancelled: more((order) => unitsBy(order, ({ cancelled }) => cancelled)),
    shipped: more((order) => unitsBy(order, ({ shipped }) => shipped)),
    accepted: more(acceptedOf),
    requested: more(requestedOf),
  }
}
