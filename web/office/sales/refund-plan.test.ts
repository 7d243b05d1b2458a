import { expect, it } from 'vitest'
import type { OrderBody } from '../../../roles/api/orders.ts'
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

function orderWith(line: object): OrderBody {
  const counts = { quantity: 3, cancelled: 1, returned: 0 }
  const lines = [{ itemId: '1-1', price: usd(1_000), refundable: usd(2_000), ...counts, ...line }]
  const refundable = { total: usd(2_490), postage: usd(490) }
  return { sellerId: 7, lines, refundable, returns: [] } as unknown as OrderBody
}

it('names all that is left, and nothing that is refunded already', () => {
  expect(planOf(paid, allOf(paid))).toEqual({
    amount: 2_490,
    deducted: 0,
    following: [],
    request: { lines: [{ itemId: '1-1', quantity: 2 }], postageOf: ['7'] },
  })
})

it('can refund the postage alone', () => {
  expect(planOf(paid, { units: {}, postageOf: ['7'] })).toEqual({
    amount: 490,
    deducted: 0,
    following: [],
    request: { postageOf: ['7'] },
  })
})

it.each([
  { what: 'all units before any has left', units: '2', shipped: 0, amount: 2_490 },
  { what: 'some units', units: '1', shipped: 0, amount: 1_000 },
  { what: 'all units after one has left', units: '2', shipped: 1, amount: 2_000 },
])('counts the postage only if nothing will leave: $what', ({ units, shipped, amount }) => {
  const orders = [orderWith({ open: 2 - shipped, shipped })]
  const chosen = { units: { '1-1': units }, postageOf: [] }
  expect(planOf({ ...paid, orders }, chosen)?.amount).toBe(amount)
})

it('pays no more for units than is left of their line [R7]', () => {
  const orders = [orderWith({ open: 0, shipped: 2, refundable: usd(1_700) })]
  const plan = planOf({ ...paid, orders }, { units: { '1-1': '2' }, postageOf: [] })
  expect(plan).toMatchObject({ amount: 1_700, deducted: 300 })
})

it('makes no empty request, which would refund everything', () => {
  expect(planOf(paid, { units: { '1-1': '0' }, postageOf: ['8'] })).toBeUndefined()
})

it.each(['3', '-1', '1.5', '1e0', 'one'])('refuses %s units of two', (text) => {
  expect(planOf(paid, { units: { '1-1': text }, postageOf: ['7'] })).toBeUndefined()
})
