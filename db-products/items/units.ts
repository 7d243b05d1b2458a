/** Arithmetic on lists of units by item. Results name each item once, and none with 0 units. */
import type { Units } from './tables.ts'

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
