/** Changes a price by a percentage. The desk's preview and the server both use this. */

export const PERCENT_MIN = -99
export const PERCENT_MAX = 1_000

export const percentRule = `must be from ${PERCENT_MIN} to ${PERCENT_MAX}, with at most two decimals`

export function isPercent(percent: number): boolean {
  const isInRange = percent >= PERCENT_MIN && percent <= PERCENT_MAX
  return isInRange && Math.round(percent * 100) / 100 === percent
}

/**
 * In minor units, so it rounds to cents, yen or fils. A half goes up, and the result is at least 1.
 * It may be more than AMOUNT_MAX.
 */
export function changedBy(amount: number, percent: number): number {
  const tenThousandths = BigInt(amount) * BigInt(10_000 + Math.round(percent * 100))
  return Math.max(1, Number((tenThousandths + 5_000n) / 10_000n))
}
