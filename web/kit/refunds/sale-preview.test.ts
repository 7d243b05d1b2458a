import { expect, it } from 'vitest'
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'
import { previewOfSales } from './sale-preview.ts'

const units = (quantity: number): OrderUnits => [{ itemId: '1-1', quantity }]

/** Of 4 units at 10.00, of which 2 are shipped. */
function orderWith(line: object = {}, rest: object = {}): OrderBody {
  const counts = { quantity: 4, open: 2, shipped: 2, returned: 0, cancelled: 0 }
  return {
    lines: [
      {
        itemId: '1-1',
        price: { amount: 1_000 },
        refundable: { amount: 4_000 },
        ...counts,
        ...line,
      },
    ],
    postageRate: { first: { amount: 500 }, further: { amount: 400 } },
    refundable: { total: { amount: 5_700 }, postage: { amount: 1_700 } },
    returns: [],
    ...rest,
  } as unknown as OrderBody
}

const preview = (order: OrderBody, quantity: number, from = '') =>
  previewOfSales(order, { units: units(quantity), unrefunded: units(4), from })

it.each([
  { quantity: 1, from: 'open', postage: 400 },
  { quantity: 1, from: 'shipped', postage: 0 },
  { quantity: 2, from: '', postage: 0 },
  { quantity: 4, from: '', postage: 800 },
])('$postage of postage follows $quantity units from $from', ({ quantity, from, postage }) => {
  expect(preview(orderWith(), quantity, from)).toEqual({ goods: quantity * 1_000, postage })
})

it('gives units their price, but at most what is left of their line [R7]', () => {
  const order = orderWith({ refundable: { amount: 2_500 } })
  expect([2, 3].map((quantity) => preview(order, quantity).goods)).toEqual([2_000, 2_500])
})

it('deducts what an open return has got, once its last unit is refunded [R9]', () => {
  const returns = [{ state: 'requested', lines: units(2), amount: { amount: 300 } }]
  const order = orderWith({ refundable: { amount: 3_700 } }, { returns })
  expect([1, 2].map((quantity) => preview(order, quantity).goods)).toEqual([1_000, 1_700])
  expect(preview(order, 2, 'open').goods).toBe(2_000)
})

it('pays the units of a failed refund first, at what the order owes for them [J13]', () => {
  const order = orderWith(
    { returned: 2, refundable: { amount: 2_000 } },
    { owed: { amount: 1_700 } },
  )
  expect(preview(order, 2)).toEqual({ goods: 1_700, postage: 0 })
  expect(preview(order, 3)).toEqual({ goods: 2_700, postage: 400 })
})
