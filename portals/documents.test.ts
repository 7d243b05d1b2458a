import { expect, it } from 'vitest'
import { standardDecimals } from '../common/money.ts'
import { readClient, readOrder, readProduct } from './documents.ts'

const product = (fields: object, currency = 'USD') =>
  readProduct(JSON.stringify({ name: 'Pen', price: 1, quantity: 1, ...fields }), {
    currency,
    currencyDecimals: standardDecimals(currency),
    categoryNames: { 5: 'Garden' },
    isNew: true,
  })

it.each([
  [2.5, 250],
  ['2.5', 250],
  [' 2.500 ', 250],
  ['2,50', 250],
  [1250, 125_000],
  ['100', 10_000],
  ['100.', 10_000],
  [0.1 + 0.2, 30],
  [19.99, 1_999],
  [9_999_999_999.99, 999_999_999_999],
])('reads the price %j as %d cents', (price, cents) => {
  expect(product({ price }).price).toBe(cents)
})

it.each([0, -1, '1.234', 2.500000001, 'dear', null, true, [1], 1e30, '1e3'])(
  'refuses the price %j',
  (price) => {
    expect(() => product({ price })).toThrow(/^price must be/)
  },
)

it('reads prices of a currency without decimals', () => {
  expect(product({ price: 500 }, 'JPY').price).toBe(500)
})

it.each([1.5, 1e-9, -1, '', 'x', 1_000_001])('refuses the quantity %j', (quantity) => {
  expect(() => product({ quantity })).toThrow(/^quantity must be/)
})

it('stores other fields as they are, and takes a category only if it is one of ours', () => {
  expect(product({ category: '7', held: 3 })).toMatchObject({
    category: 7,
    fields: '{"category":"7"}',
  })
  expect(product({ category: 'garden' })).toMatchObject({ category: 5 })
  expect(product({ category: 'fruit' })).toMatchObject({
    category: 0,
    fields: '{"category":"fruit"}',
  })
  expect(readClient('{"name":"A","__proto__":1}').fields).toBe('{"name":"A","__proto__":1}')
})

it('reads the lines of an order in all their forms', () => {
  const lines = [{ productId: '7', quantity: 3 }]
  for (const data of ['[{"id":7,"quantity":"3"}]', '{"products":[{"PID":"7","quantity":3.0}]}']) {
    expect(readOrder(data)).toEqual({ lines, deliver: false })
  }
})

it.each([
  ['', 'data is not JSON'],
  ['7', 'data must be a list of products'],
  ['{}', 'products is missing'],
  ['[{"quantity":1}]', 'products.0 needs a PID'],
  ['[{"PID":"a"}]', 'products.0.quantity is missing'],
  ['{"state":"lost"}', 'state must be open or delivered'],
])('says what is wrong with the order %j', (data, message) => {
  expect(() => readOrder(data)).toThrow(message)
})
