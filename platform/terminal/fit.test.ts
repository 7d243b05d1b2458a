import { stripVTControlCharacters } from 'node:util'
import { expect, it } from 'vitest'
import { cutBeforeEnding, fitApart, wrap } from './fit.ts'
import { type Column, formatTable } from './table.ts'

it.each([
  ['', ['']],
  ['one two three four', ['one two', 'three', 'four']],
  ['a Donaudampfschiff', ['a', 'Donaudam', 'pfschiff']],
  ['日本の靴日本', ['日本の靴', '日本']],
  ['1234567👩‍👩‍👧', ['1234567', '👩‍👩‍👧']],
])('wraps %j', (text, lines) => {
  expect(wrap(text, 8)).toEqual(lines)
})

const shirt = 'Linen Shirt with Long Sleeves'

it.each([
  ['Mug, blue', ['Mug, blue']],
  [shirt, ['Linen Shirt with Long S…']],
  [`${shirt}, M / Blue`, ['Linen Shirt w…, M / Blue']],
  [`${shirt}, XL / Heather Grey`, ['Linen Shirt with Long …,', 'XL / Heather Grey']],
])('keeps the ending of %j', (name, lines) => {
  expect(cutBeforeEnding(name, 24)).toEqual(lines)
})

it('does not cut off the only difference between two texts', () => {
  const names = [`${shirt}, 9, wide`, `${shirt}, 10, wide`, `${shirt}, M`, `${shirt}, M`]
  expect(fitApart(names, 24, cutBeforeEnding)).toEqual([
    ['Linen Shirt with Long', 'Sleeves, 9, wide'],
    ['Linen Shirt with Long', 'Sleeves, 10, wide'],
    ['Linen Shirt with Lon…, M'],
    ['Linen Shirt with Lon…, M'],
  ])
})

it('a cell of a table can have several lines', () => {
  const columns: Column<string>[] = [
    { title: 'id', value: () => '1' },
    { title: 'name', value: (name) => name, mayCut: true, fit: wrap },
    { title: 'units', value: () => '5', align: 'right' },
  ]
  const table = formatTable([shirt, 'Mug'], columns, { width: 27 })
  expect(stripVTControlCharacters(table).split('\n')).toEqual([
    'ID  NAME              UNITS',
    '1   Linen Shirt with      5',
    '    Long Sleeves',
    '1   Mug                   5',
  ])
})
