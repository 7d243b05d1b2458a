import { expect, it } from 'vitest'
import { failureText, priceText } from './words.ts'

it('writes a price with the decimals of the marketplace, not those of the browser', () => {
  const digitsOf = (currency: string, decimals: number | undefined) =>
    priceText({ amount: 950, currency }, decimals).match(/\d+/g)
  expect(digitsOf('HUF', 2)).toEqual(['9', '50'])
  expect(digitsOf('HUF', 0)).toEqual(['950'])
  expect(digitsOf('IQD', 3)).toEqual(['0', '950'])
  expect(digitsOf('USD', undefined)).toEqual(['9', '50'])
  expect(priceText({ amount: 950, currency: 'RSD' }, undefined)).toBe('950 minor units of RSD')
})

it('says that a failed purchase has cost nothing only if that is certain', () => {
  const textOf = (code: string): string => failureText({ code, message: 'The reason.' })
  expect(textOf('OUT_OF_STOCK')).toBe('The reason. You were not charged.')
  expect(textOf('PURCHASE_ABANDONED')).toBe('The reason.')
  // A restore has found its payment, but not what was sold.
  expect(textOf('INTERNAL')).toBe('The reason.')
})

it('shows no item id in the failure that an earlier release has stored', () => {
  const message = 'Item 3-354: only 0 left. Item 2-1: only 2 left.'
  expect(failureText({ code: 'OUT_OF_STOCK', message })).toBe(
    'An item has sold out. An item had only 2 left. You were not charged.',
  )
})
