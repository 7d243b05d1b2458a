import { expect, it } from 'vitest'
import { amountProblem, fromStripe, toStripe } from './amounts.ts'

it.each([
  ['USD', 2, 1999, 1999],
  ['JPY', 0, 500, 500],
  ['KWD', 3, 5120, 5120],
  ['ISK', 0, 5, 500],
  ['UGX', 0, 5, 500],
  ['HUF', 2, 1045, 1045],
  ['HUF', 0, 2700, 270_000],
  ['TWD', 2, 80_045, 80_045],
  ['MGA', 2, 500_000, 5000],
  ['MGA', 0, 5000, 5000],
])('%s with %i decimals: %i is %i at Stripe', (currency, currencyDecimals, amount, theirs) => {
  const ours = { currency, currencyDecimals }
  expect(toStripe({ amount, currency }, ours)).toBe(theirs)
  expect(fromStripe(theirs, currency.toLowerCase(), ours)).toEqual({ amount, currency })
})

it.each([
  ['KWD', 3, 5124],
  ['MGA', 2, 500_050],
])('%s with %i decimals: %i is not rounded', (currency, currencyDecimals, amount) => {
  expect(toStripe({ amount, currency }, { currency, currencyDecimals })).toBeUndefined()
})

it('refuses a total whose parts could not be refunded one by one', () => {
  const ours = { currency: 'KWD', currencyDecimals: 3 }
  const dinars = (amount: number) => ({ amount, currency: 'KWD' })
  expect(amountProblem(dinars(2020), [dinars(1010)], ours)).toBeUndefined()
  expect(amountProblem(dinars(2010), [dinars(1005)], ours)).toBe(
    '1.005 KWD cannot be paid by card: prices and postage must be multiples of 0.010 KWD.',
  )
})
