import { expect, it } from 'vitest'
import type { OrderBody } from '../../roles/api/orders.ts'
import { postageFollowing } from './following-postage.ts'

const order = {
  lines: [{ itemId: '1-1', quantity: 4, open: 2, shipped: 2, returned: 0, cancelled: 0 }],
  postage: { amount: 1_700 },
  postageRate: { first: { amount: 500 }, further: { amount: 400 } },
} as unknown as OrderBody

it.each([
  { quantity: 1, from: 'open', postage: 400 },
  { quantity: 1, from: 'shipped', postage: 0 },
  { quantity: 2, from: '', postage: 0 },
  { quantity: 4, from: '', postage: 800 },
])('$postage of postage follows $quantity units from $from', ({ quantity, from, postage }) => {
  expect(postageFollowing(order, [{ itemId: '1-1', quantity }], from)).toBe(postage)
})
