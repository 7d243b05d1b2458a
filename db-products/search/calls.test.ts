import { expect, test } from 'vitest'
import { invalid, parse, refusalOf } from '../calls.fixture.ts'
import { encodeCursor } from '../cursor.ts'
import { searchCalls } from './calls.ts'

const everything = {
  context: { local: false },
  keywords: [],
  condition: 'CONDITION_UNSPECIFIED',
  cursor: '',
  limit: 0,
}
const search = (request: object) => parse(searchCalls.search, { ...everything, ...request })

test('a search without filters has pages of 20 items', () => {
  const { filters, after, limit } = search({})
  expect(filters).toEqual({ words: undefined })
  expect(after).toBeUndefined()
  expect(limit).toBe(20)
})

test('words are folded, sorted, and without repetitions', () => {
  const { words } = search({ keywords: ['Shoe ÉTÉ', 'SHOE', ' red '] }).filters
  expect(words).toEqual(['ete', 'red', 'shoe'])
})

test('an empty box asks for nothing, and one without a word for its signs', () => {
  expect(search({ keywords: ['', ' '] }).filters.words).toBeUndefined()
  expect(search({ keywords: ['?!', '\u0000\ud83d'] }).filters.words).toEqual(['?!'])
})

test.each<[string, object, string[]]>([
  ['category 100', { category: 100 }, ['category']],
  ['a condition that is none', { condition: 7 }, ['condition']],
  ['a negative price', { minPrice: -1 }, ['minPrice']],
  ['an empty price range', { minPrice: 2, maxPrice: 1 }, ['minPrice']],
  ['more than 100 at a time', { limit: 101 }, ['limit']],
  ['a cursor that is none', { cursor: 'x' }, ['cursor']],
  ['a long cursor', { cursor: 'x'.repeat(10_000) }, ['cursor']],
])('a search with %s is refused', (_, request, paths) => {
  expect(refusalOf(() => search(request))).toEqual(invalid(...paths))
})

test('a cursor is refused with other filters', () => {
  const { filters } = search({ keywords: ['red', 'shoe'], category: 3 })
  const cursor = encodeCursor(filters, [100, -2, 17])
  const same = { keywords: ['SHOE', 'Red'], category: 3, cursor, limit: 50 }
  expect(search(same).after).toEqual([100, -2, 17])
  expect(refusalOf(() => search({ ...same, category: 4 }))).toEqual(invalid('cursor'))
  expect(refusalOf(() => search({ ...same, keywords: ['red'] }))).toEqual(invalid('cursor'))
  expect(refusalOf(() => search({ ...same, keywords: [] }))).toEqual(invalid('cursor'))
  expect(refusalOf(() => search({ ...same, maxPrice: 9 }))).toEqual(invalid('cursor'))
})

test.each([[['x', 1, 1]], [[1, 1]], [[1, 1, 1.5]], [[1, 1, 1, 1]], [[1, 1, null]]])(
  'a cursor with a position that no page ends at is refused: %j',
  (position) => {
    const { filters } = search({ keywords: ['red'] })
    const cursor = encodeCursor(filters, position as number[])
    expect(refusalOf(() => search({ keywords: ['red'], cursor }))).toEqual(invalid('cursor'))
  },
)
