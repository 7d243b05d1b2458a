import { expect, it } from 'vitest'
import { parsePayoutId, payoutIdOf } from './payouts.ts'
import { parsePercent, percentOf, shareOf, taxIn, WHOLE_PPM } from './rates.ts'

it('a share is rounded once, halves up, and is exact far above 2^53', () => {
  expect([999, 994, 995, 5, 4].map((amount) => shareOf(amount, 100_000, WHOLE_PPM))).toEqual([
    100, 99, 100, 1, 0,
  ])
  expect(shareOf(999_999_999_999, 999_999, WHOLE_PPM)).toBe(999_998_999_999)
  expect(shareOf(999_999_500_000, 999_999, WHOLE_PPM)).toBe(999_998_500_001)
})

it('a price includes its tax', () => {
  expect([taxIn(11_900, 190_000), taxIn(999, 88_750), taxIn(999, 0)]).toEqual([1_900, 81, 0])
})

it('a percentage has up to four decimals, and comes back as it was typed', () => {
  for (const text of ['0', '0.0001', '1.1', '8.875', '19', '100']) {
    expect(String(percentOf(parsePercent(text) ?? Number.NaN))).toBe(text)
  }
  const wrong = ['', '-1', '100.0001', '1.23456', '1e1', '5%', '7,5', ' 5', '.5', '5.']
  expect(wrong.map(parsePercent)).toEqual(wrong.map(() => undefined))
})

it('the id of a payout names its run and its seller', () => {
  const key = { runId: 'K3F9QZ2M7A', sellerId: 17 }
  expect(parsePayoutId(payoutIdOf(key))).toEqual(key)
  const wrong = ['K3F9QZ2M7A', 'K3F9QZ2M7A-0', 'K3F9QZ2M7A-07', 'k3f9qz2m7a-7', 'K3F9-7']
  expect(wrong.map(parsePayoutId)).toEqual(wrong.map(() => undefined))
})
