import { expect, it } from 'vitest'
import { allOf, planOf } from './refund-plan.ts'

const usd = (amount: number) => ({ amount, currency: 'USD' })

const paid = {
  lines: [
    { itemId: '1-1', price: usd(1_000), quantity: 3, refunded: 1 },
    { itemId: '1-2', price: usd(250), quantity: 1, refunded: 1 },
  ],
  postage: [
    { sender: '7', amount: usd(490), isRefunded: false },
    { sender: '8', amount: usd(300), isRefunded: true },
    { sender: '9', amount: usd(0), isRefunded: false },
  ],
  orders: [],
}

it('names all that is left, and nothing that is refunded already', () => {
  expect(planOf(paid, allOf(paid))).toEqual({
    amount: 2_490,
    request: { lines: [{ itemId: '1-1', quantity: 2 }], postageOf: ['7'] },
  })
})

it('can refund the postage alone', () => {
  expect(planOf(paid, { units: {}, postageOf: ['7'] })).toEqual({
    amount: 490,
    request: { postageOf: ['7'] },
  })
})

it.each([
  { what: 'all units before any has left', units: '2', shipped: 0, amount: 2_490 },
  { what: 'some units', units: '1', shipped: 0, amount: 1_000 },
  { what: 'all units after one has left', units: '2', shipped: 1, amount: 2_000 },
])('counts the postage only if nothing will leave: $what', ({ units, shipped, amount }) => {
  const orders = [
    { sellerId: 7, lines: [{ itemId: '1-1', open: 2 - shipped, shipped, returned: 0 }] },
  ]
  const chosen = { units: { '1-1': units }, postageOf: [] }
  expect(planOf({ ...paid, orders }, chosen)?.amount).toBe(amount)
})

it('makes no empty request, which would refund everything', () => {
  expect(planOf(paid, { units: { '1-1': '0' }, postageOf: ['8'] })).toBeUndefined()
})

it.each(['3', '-1', '1.5', '1e0', 'one'])('refuses %s units of two', (text) => {
  expect(planOf(paid, { units: { '1-1': text }, postageOf: ['7'] })).toBeUndefined()
})
