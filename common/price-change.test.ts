import { expect, it } from 'vitest'
import { AMOUNT_MAX } from './money.ts'
import { changedBy, isPercent } from './price-change.ts'

it.each([
  [1_999, 5, 2_099],
  [10, 5, 11],
  [9, 5, 9],
  // 1,000 × 1.0015 is a little less than 1,001.5 in floating point.
  [1_000, 0.15, 1_002],
  [1_000, -7.5, 925],
  [40, -99, 1],
  [AMOUNT_MAX - 1, -0.01, 999_899_999_999],
])('%d changed by %d percent is %d', (amount, percent, expected) => {
  expect(changedBy(amount, percent)).toBe(expected)
})

it('takes percentages with two decimals that leave a price', () => {
  expect([-99, 0.07, 1.15, 1_000].filter(isPercent)).toHaveLength(4)
  expect([-100, 0.005, 1_000.01, Number.NaN, Infinity].filter(isPercent)).toEqual([])
})
