import { expect, it } from 'vitest'
import { itemsNamed } from './codes.ts'

const items = ['Bio-Müsli', 'Muesli bar', 'Smørrebrød', 'Straßenkarte', 'Shorts'].map((name) => ({
  itemId: name,
  name,
}))

it.each([
  ['müsli', 'Bio-Müsli', 'Muesli bar'],
  ['MUESLI', 'Bio-Müsli', 'Muesli bar'],
  [' musli bio ', 'Bio-Müsli'],
  ['smoerrebroed', 'Smørrebrød'],
  ['strasse', 'Straßenkarte'],
  ['shoe'],
])('a cashier who types %j finds the names in any spelling', (typed, ...names) => {
  expect(itemsNamed(typed, items).map(({ name }) => name)).toEqual(names)
})
