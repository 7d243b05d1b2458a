/** Arithmetic on money that belongs to the lines of an order. All amounts are minor units. */
import { sumOf } from '../../../common/ledger/shares.ts'
import { isNoRebate, noRebate } from '../../../common/orders/refunds.ts'
import type { Units } from '../../items/tables.ts'
import { countsOf } from '../../items/units.ts'
import type { LineAmount, LineRebate, OrderLine } from '../tables.ts'

type Lines = { readonly lines: readonly Pick<OrderLine, 'serial' | 'price'>[] }

export const sumOfAmounts = (amounts: readonly LineAmount[] = []): number =>
  sumOf(amounts.map(({ amount }) => amount))

/** Adds up the lists. The result looks up the sum of a line, which is 0 if no list names it. */
export function byLine(
  ...lists: readonly (readonly LineAmount[] | null | undefined)[]
): (line: { readonly serial: number }) => number {
  const sums = new Map<number, number>()
  for (const { serial, amount } of lists.flatMap((list) => list ?? [])) {
    sums.set(serial, (sums.get(serial) ?? 0) + amount)
  }
  return ({ serial }) => sums.get(serial) ?? 0
}

/** So much on each line. Like all lists of amounts, it leaves out the lines with 0. */
export function amountsBy<Line extends { readonly serial: number }>(
  lines: readonly Line[],
  amountOf: (line: Line, place: number) => number,
): LineAmount[] {
  return lines
    .map((line, place) => ({ serial: line.serial, amount: amountOf(line, place) }))
    .filter(({ amount }) => amount !== 0)
}

/** What these units have cost. */
export function pricesOf({ lines }: Lines, units: readonly Units[]): LineAmount[] {
  const counts = countsOf(units)
  return amountsBy(lines, ({ serial, price }) => price * (counts.get(serial) ?? 0))
}

export const priceOf = (order: Lines, units: readonly Units[]): number =>
  sumOfAmounts(pricesOf(order, units))

export function rebateOf(lines: readonly LineAmount[], postage = 0): LineRebate {
  return { postage, adjustment: sumOfAmounts(lines), ...(lines.length > 0 && { lines }) }
}

export const isEmpty = (rebate: LineRebate): boolean => isNoRebate(rebate) && !rebate.lines

/** With `sign` −1, it subtracts. */
export function addRebates(
  to: LineRebate,
  added: LineRebate = noRebate,
  sign: 1 | -1 = 1,
): LineRebate {
  const [ofFirst, ofSecond] = [byLine(to.lines), byLine(added.lines)]
  const serials = new Set([...(to.lines ?? []), ...(added.lines ?? [])].map((one) => one.serial))
  const named = [...serials].map((serial) => ({ serial }))
  return {
    ...rebateOf(amountsBy(named, (line) => ofFirst(line) + sign * ofSecond(line))),
    postage: to.postage + sign * added.postage,
    adjustment: to.adjustment + sign * added.adjustment,
  }
}

/** The part of an adjustment that names no line. It goes back to a release before 0.5.0. */
export const unspreadIn = ({ adjustment, lines }: LineRebate): number =>
  adjustment - sumOfAmounts(lines)
