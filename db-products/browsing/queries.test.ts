import { expect, test } from 'vitest'
import { invalid, parse, refusalOf } from '../calls.fixture.ts'
import { encodeCursor } from '../cursor.ts'
import { saleQueries } from '../sales/queries.ts'
import { itemQueries } from './queries.ts'

test("the next page of a seller's items begins after the last serial", () => {
  const request = { sellerId: 7, availability: 'ON_SALE', cursor: '', limit: 5 }
  const first = parse(itemQueries.listSellerItems, request)
  expect(first.before).toBe(Number.MAX_SAFE_INTEGER)
  const cursor = encodeCursor(first.filters, [12])
  expect(parse(itemQueries.listSellerItems, { ...request, cursor }).before).toBe(12)
  const other = { ...request, sellerId: 8, cursor }
  expect(refusalOf(() => parse(itemQueries.listSellerItems, other))).toEqual(invalid('cursor'))
  const sales = { sellerId: 7, cursor, limit: 5 }
  expect(refusalOf(() => parse(saleQueries.listSales, sales))).toEqual(invalid('cursor'))
})

test('invalid item ids are left out', () => {
  const asked = parse(itemQueries.getItems, { ids: ['3-1', 'x', '03-1', '0-2'], sellerId: 0 })
  expect(asked.items.map(({ id }) => id)).toEqual(['3-1', '0-2'])
})
