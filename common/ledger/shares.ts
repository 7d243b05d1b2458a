/** Divides an amount of minor units into shares that add up to it exactly. */
import { shareOf } from './rates.ts'

export const sumOf = (amounts: readonly number[]): number =>
  amounts.reduce((sum, one) => sum + one, 0)

/**
 * In proportion to `weights`. It rounds the running sum, so no share exceeds its weight unless
 * `amount` exceeds them all together.
 */
export function divide(amount: number, weights: readonly number[]): number[] {
  if (amount < 0) return divide(-amount, weights).map((share) => 0 - share)
  if (amount === 0) return weights.map(() => 0)
  const whole = sumOf(weights)
  let [weighed, given] = [0, 0]
  return weights.map((weight) => {
    weighed += weight
    const share = shareOf(amount, weighed, whole) - given
    given += share
    return share
  })
}

/**
 * Raises all shares in proportion towards the first list of limits, then towards the next, until
 * `amount` is used up. What fits under none of the lists is left out.
 */
export function fill(amount: number, ...limits: readonly (readonly number[])[]): number[] {
  return limits.reduce<number[]>((shares, most) => {
    const room = most.map((limit, place) => Math.max(0, limit - (shares[place] ?? 0)))
    const more = divide(Math.max(0, Math.min(amount - sumOf(shares), sumOf(room))), room)
    return more.map((share, place) => share + (shares[place] ?? 0))
  }, [])
}
