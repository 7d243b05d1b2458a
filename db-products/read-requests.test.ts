import { expect, test } from 'vitest'
import { AppError } from '../common/errors.ts'
import { parseRequest } from '../replication/replica/requests.ts'
import { encodeCursor } from './cursor.ts'
import * as reads from './read-requests.ts'

const everything = {
  context: { local: false },
  keywords: [],
  condition: 'CONDITION_UNSPECIFIED',
  cursor: '',
  limit: 0,
}
const search = (request: object) => parseRequest(reads.search, { ...everything, ...request })

function badFieldsOf(action: () => unknown): string[] {
  try {
    action()
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    expect(error.code).toBe('INVALID_ARGUMENT')
    return error.fields.map((field) => field.path)
  }
  throw new Error('nothing was refused')
}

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
  expect(badFieldsOf(() => search(request))).toEqual(paths)
})

test('a cursor is refused with other filters', () => {
  const { filters } = search({ keywords: ['red', 'shoe'], category: 3 })
  const cursor = encodeCursor(filters, [100, -2, 17])
  const same = { keywords: ['SHOE', 'Red'], category: 3, cursor, limit: 50 }
  expect(search(same).after).toEqual([100, -2, 17])
  expect(badFieldsOf(() => search({ ...same, category: 4 }))).toEqual(['cursor'])
  expect(badFieldsOf(() => search({ ...same, keywords: ['red'] }))).toEqual(['cursor'])
  expect(badFieldsOf(() => search({ ...same, keywords: [] }))).toEqual(['cursor'])
  expect(badFieldsOf(() => search({ ...same, maxPrice: 9 }))).toEqual(['cursor'])
})

test.each([[['x', 1, 1]], [[1, 1]], [[1, 1, 1.5]], [[1, 1, 1, 1]], [[1, 1, null]]])(
  'a cursor with a position that no page ends at is refused: %j',
  (position) => {
    const { filters } = search({ keywords: ['red'] })
    const cursor = encodeCursor(filters, position as number[])
    expect(badFieldsOf(() => search({ keywords: ['red'], cursor }))).toEqual(['cursor'])
  },
)

test("the next page of a seller's items begins after the last serial", () => {
  const request = { sellerId: 7, availability: 'ON_SALE', cursor: '', limit: 5 }
  const first = parseRequest(reads.listSellerItems, request)
  expect(first.before).toBe(Number.MAX_SAFE_INTEGER)
  const cursor = encodeCursor(first.filters, [12])
  expect(parseRequest(reads.listSellerItems, { ...request, cursor }).before).toBe(12)
  const other = { ...request, sellerId: 8, cursor }
  expect(badFieldsOf(() => parseRequest(reads.listSellerItems, other))).toEqual(['cursor'])
  const sales = { sellerId: 7, cursor, limit: 5 }
  expect(badFieldsOf(() => parseRequest(reads.listSales, sales))).toEqual(['cursor'])
})

test('invalid item ids are left out', () => {
  const asked = parseRequest(reads.getItems, { ids: ['3-1', 'x', '03-1', '0-2'], sellerId: 0 })
  expect(asked.items.map(({ id }) => id)).toEqual(['3-1', '0-2'])
})
