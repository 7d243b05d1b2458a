/**
 * Arithmetic on lists of units by item, and the units of an order. Results name each item once, and
 * none with 0 units.
 */
import { assert } from '../../common/assert.ts'
import { itemId } from '../../common/ids.ts'
import { type LineUnits, openUnits } from '../../common/orders/orders.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import type { OrderUnits__Output } from '../gen/index.ts'
import type { SellerOrderRow, Units } from './tables.ts'

export function countOf(serial: number, units: readonly Units[]): number {
  return units.reduce((sum, one) => sum + (one.serial === serial ? one.quantity : 0), 0)
}

/** So many units of the item of each line. */
export function unitsBy<Line extends { readonly serial: number }>(
  lines: readonly Line[],
  quantityOf: (line: Line) => number,
): Units[] {
  return lines
    .map((line) => ({ serial: line.serial, quantity: quantityOf(line) }))
    .filter(({ quantity }) => quantity > 0)
}

/** Like countOf(), for many items of one list. They keep the order in which they first appear. */
export function countsOf(units: readonly Units[]): Map<number, number> {
  const counts = new Map<number, number>()
  for (const { serial, quantity } of units) counts.set(serial, (counts.get(serial) ?? 0) + quantity)
  return counts
}

export function plus(...lists: readonly (readonly Units[])[]): Units[] {
  const sums = [...countsOf(lists.flat())].map(([serial, quantity]) => ({ serial, quantity }))
  return sums.filter(({ quantity }) => quantity > 0)
}

export function minus(units: readonly Units[], taken: readonly Units[]): Units[] {
  const counts = countsOf(taken)
  return unitsBy(units, ({ serial, quantity }) => quantity - (counts.get(serial) ?? 0))
}

/** What both have. */
export function atMost(units: readonly Units[], limit: readonly Units[]): Units[] {
  const counts = countsOf(limit)
  return unitsBy(units, ({ serial, quantity }) => Math.min(quantity, counts.get(serial) ?? 0))
}

type Lines = Pick<SellerOrderRow, 'lines'>

export const openOf = ({ lines }: Lines): Units[] => unitsBy(lines, openUnits)

/** The units that the buyer has, and has paid for. */
export const keptOf = ({ lines }: Lines): Units[] =>
  unitsBy(lines, ({ shipped, returned }) => shipped - returned)

type Count = Exclude<keyof LineUnits, 'quantity'> | 'refunded'

export function counting(
  order: SellerOrderRow,
  as: Count,
  units: readonly Units[],
): SellerOrderRow {
  const lines = order.lines.map((line) => ({
    ...line,
    [as]: line[as] + countOf(line.serial, units),
  }))
  return { ...order, lines }
}

export function unitsMessage(order: Lines, units: readonly Units[]): OrderUnits__Output[] {
  return units.map(({ serial, quantity }) => {
    const line = order.lines.find((one) => one.serial === serial)
    assert(line !== undefined, 'an order names only units of its lines')
    return { itemId: itemId(line.category, serial), quantity }
  })
}

/** Who sends its units, as its purchase names them with the postage. */
export const senderOfOrder = ({
  origin,
  seller_id,
}: Pick<SellerOrderRow, 'origin' | 'seller_id'>): string =>
  origin?.sender ?? senderOf(seller_id ?? 0)
