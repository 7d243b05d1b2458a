import { expect, it } from 'vitest'
import { listIn, listText } from './comma-list.ts'

it.each([
  ['0,5 l, 1,5 l', ['0,5 l', '1,5 l']],
  ['0,5l,1,5l', ['0,5l', '1,5l']],
  ['38, 38,5, 39', ['38', '38,5', '39']],
  ['Flasche 1,5 l', ['Flasche 1,5 l']],
  ['0,75', ['0,75']],
  ['1,5x2 m, 2,5x3 m', ['1,5x2 m', '2,5x3 m']],
  ['38,40', ['38', '40']],
  ['1,2XL', ['1', '2XL']],
  ['1,2XXS', ['1', '2XXS']],
  ['0,2,4', ['0', '2', '4']],
  ['S,M,38,40', ['S', 'M', '38', '40']],
  ['38,39,40, 41', ['38', '39', '40', '41']],
  ['30x40,40x50', ['30x40', '40x50']],
  ['30 x 40,40 x 50', ['30 x 40', '40 x 50']],
  ['2-3,4-5 years', ['2-3', '4-5 years']],
  ['Black\\, matt,38\\,5', ['Black, matt', '38,5']],
  [' S,,M , S، L，X  L', ['S', 'M', 'L', 'X L']],
])('reads %s', (text, values) => {
  expect(listIn(text)).toEqual(values)
  expect(listIn(listText(values))).toEqual(values)
})

it('writes a decimal comma as people do, unless it would divide the value', () => {
  expect(listText(['0,5 l', 'bottle'])).toBe('0,5 l, bottle')
  expect(listText(['38,5'])).toBe('38\\,5')
})
