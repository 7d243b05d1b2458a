import { expect, it } from 'vitest'
import { chosenVariant, firstChoice, rangeOf } from './choice.ts'

const rangeWith = (...variants: readonly Record<string, string>[]) =>
  rangeOf(
    variants.map((options, place) => ({
      id: `2-${place + 1}`,
      options: Object.entries(options).map(([name, value]) => ({ name, value })),
      price: { amount: 100, currency: 'USD' },
      quantity: 1,
    })),
  )

it('chooses for the buyer only where there is one value', () => {
  const range = rangeWith({ Size: 'S', Colour: 'Red' }, { Colour: 'Red', Size: 'M' })
  expect(firstChoice(range)).toEqual([undefined, 'Red'])
  expect(chosenVariant(range, firstChoice(range))).toBeUndefined()
  expect(chosenVariant(range, ['M', 'Red'])?.id).toBe('2-2')
})

it.each([
  ['M XL s', 's M XL'],
  ['10 8.5 9', '8.5 9 10'],
  ['Sand M Blue', 'Sand M Blue'],
])('shows the values %s as %s', (given, shown) => {
  const range = rangeWith(...given.split(' ').map((Size) => ({ Size })))
  expect(range.options[0]?.values.join(' ')).toBe(shown)
})

it('makes one list of variants that have different options, or none', () => {
  const range = rangeWith({}, { Size: 'M', Colour: 'Red' }, { Size: 'L' }, { Fit: 'L' })
  expect(range.options).toEqual([
    { name: 'Variant', values: ['Standard', 'M / Red', 'L (2-3)', 'L (2-4)'] },
  ])
  expect(chosenVariant(range, ['Standard'])?.id).toBe('2-1')
})
