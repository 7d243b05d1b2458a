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

export function plus(...lists: readonly (readonly Units[])[]): Units[] {
  const all = lists.flat()
  const serials = [...new Set(all.map(({ serial }) => serial))].map((serial) => ({ serial }))
  return unitsBy(serials, ({ serial }) => countOf(serial, all))
}

export function minus(units: readonly Units[], taken: readonly Units[]): Units[] {
  return unitsBy(units, ({ serial, quantity }) => quantity - countOf(serial, taken))
}

/** What both have. */
export function atMost(units: readonly Units[], limit: readonly Units[]): Units[] {
  return unitsBy(units, ({ serial, quantity }) => Math.min(quantity, countOf(serial, limit)))
}
