/** The model's own arithmetic, on lists with one number for each line. */
import type { Refund } from './deeds.ts'

export type PerLine = readonly number[]

export const sum = (all: PerLine): number => all.reduce((total, one) => total + one, 0)

const pairwise =
  (combine: (a: number, b: number) => number) =>
  (some: PerLine, others: PerLine): PerLine =>
    some.map((one, line) => combine(one, others[line] ?? 0))

export const plus = pairwise((a, b) => a + b)
export const minus = pairwise((a, b) => a - b)
export const times = pairwise((a, b) => a * b)
export const least = pairwise(Math.min)
/** Never less than 0. */
export const beyond = pairwise((a, b) => Math.max(0, a - b))
export const fits = (some: PerLine, limits: PerLine): boolean => sum(beyond(some, limits)) === 0

/** To the nearest integer, halves up. */
export const share = (amount: number, part: number, whole: number): number =>
  whole === 0 ? 0 : Math.floor((2 * amount * part + whole) / (2 * whole))

/** R8: in proportion to the weights. It is the running sum that is rounded. */
export function spread(amount: number, weights: PerLine): PerLine {
  const upTo = (end: number): number => share(amount, sum(weights.slice(0, end)), sum(weights))
  return weights.map((_, line) => upTo(line + 1) - upTo(line))
}

export const taxIn = (total: number, ppm: number): number => share(total, ppm, 1_000_000 + ppm)

export const totalOf = ({ money, postage }: Refund): number => sum(money) + postage

export const isEmpty = (refund: Refund): boolean => totalOf(refund) + sum(refund.units) === 0

export const together = (a: Refund, b: Refund): Refund => ({
  units: plus(a.units, b.units),
  money: plus(a.money, b.money),
  postage: a.postage + b.postage,
})

export const without = (a: Refund, b: Refund): Refund => ({
  units: minus(a.units, b.units),
  money: minus(a.money, b.money),
  postage: a.postage - b.postage,
})
