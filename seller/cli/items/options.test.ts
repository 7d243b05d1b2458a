import { expect, it } from 'vitest'
import { type Choice, optionsText } from '../../../common/listings.ts'
import { addChoice, combinations, skusOf } from './options.ts'

const variantsOf = (...flags: string[]) =>
  combinations(flags.reduce<Choice[]>((before, flag) => addChoice(flag, before), []))

it.each([
  [['Size=S, M', 'Colour=Red,Blue'], 'S / Red|S / Blue|M / Red|M / Blue'],
  [['Size=S,S,', 'size=M'], 'S|M'],
  [['Size=9\\,5,10'], '9,5|10'],
  [['Size=0,5 l, 1,5 l'], '0,5 l|1,5 l'],
])('%j', (flags, expected) => {
  expect(variantsOf(...flags).map(optionsText)).toEqual(expected.split('|'))
})

it('refuses more than a listing can have', () => {
  expect(() => variantsOf('a=1', 'b=1', 'c=1', 'd=1')).toThrow('at most 3 options')
  expect(() => variantsOf('a=1,2,3,4,5', 'b=1,2,3,4,5', 'c=1,2,3,4,5')).toThrow('125 variants')
})

it.each([
  ['Colour=Crème,Dark Blue', ['X-CREME', 'X-DARK-BLUE']],
  ['Colour=赤,青', ['X-1', 'X-2']],
  ['Grade=A,A+', ['X-1', 'X-2']],
  ['Size=M', ['X']],
])('the SKUs of %s differ', (flag, skus) => {
  expect(skusOf('X', variantsOf(flag))).toEqual(skus)
})
