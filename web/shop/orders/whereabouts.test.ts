import { expect, it } from 'vitest'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { cancellable, returnable, whereaboutsOf } from './whereabouts.ts'

const money = { amount: 0, currency: 'USD' }
const units = (quantity: number) => [{ itemId: '2-1', quantity }]
const at = '2026-01-01T00:00:00Z'
const harbour = { storeId: 3, storeName: 'Harbour' }

function orderWith(
  counts: Partial<OrderBody['lines'][number]>,
  rest: Partial<OrderBody>,
): OrderBody {
  const line = { itemId: '2-1', name: 'Shoe', price: money, quantity: 9, refundable: money }
  return {
    id: 1,
    purchaseId: 'p',
    sellerId: 1,
    state: 'open',
    placedAt: at,
    postage: money,
    total: money,
    refunded: money,
    refundable: { total: money, postage: money },
    delivery: 'shipping',
    address: null,
    pickup: null,
    parts: [],
    shipments: [],
    cancellation: null,
    returns: [],
    lines: [{ ...line, open: 0, shipped: 0, cancelled: 0, returned: 0, ...counts }],
    ...rest,
  }
}

const said = (order: OrderBody): string[] =>
  whereaboutsOf(order).map(({ title, units }) =>
    `${units[0]?.quantity ?? 0} ${title}`.replace(/[\u2068\u2069]/g, ''),
  )

const handedOver = { lines: units(2), carrier: null, trackingNumber: null, shippedAt: at }

it('puts each unit in one place, and does not offer to cancel one twice', () => {
  const order = orderWith(
    { open: 6, shipped: 2, cancelled: 1 },
    {
      shipments: [{ ...handedOver, ...harbour }],
      parts: [
        { id: 1, state: 'accepted', ...harbour, lines: units(2) },
        { id: 2, state: 'offered', storeId: 4, storeName: 'Mill', lines: units(1) },
      ],
      cancellation: { state: 'requested', by: 'buyer', reason: null, lines: units(2) },
    },
  )
  expect(said(order)).toEqual([
    '2 Handed over by Harbour',
    '2 Harbour has it, and will deliver it',
    '1 Mill has yet to confirm it',
    '3 Not shipped yet',
    '1 Cancelled',
    '2 Cancellation requested',
  ])
  expect(cancellable(order)).toEqual(units(4))
})

it('says what can be collected, and that a cancellation came too late', () => {
  const order = orderWith(
    { open: 7, shipped: 2 },
    {
      delivery: 'pickup',
      pickup: { storeId: 3, name: 'Harbour', where: '' },
      shipments: [{ ...handedOver, storeId: null, storeName: null }],
      parts: [{ id: 1, state: 'accepted', ...harbour, lines: units(3) }],
      cancellation: { state: 'declined', by: 'buyer', reason: null },
    },
  )
  expect(said(order)).toEqual([
    '2 Collected at Harbour',
    '3 Ready for pickup at Harbour',
    '4 Being prepared for pickup at Harbour',
    '0 Too late to cancel',
  ])
})

it.each([
  [3, 'Cancelled by the seller'],
  [1, 'Cancelled'],
])('credits 3 cancelled units to one side only if one refund has them: %i', (refunded, title) => {
  const cancellation = { state: 'done', by: 'seller', reason: null } as const
  const order = orderWith({ cancelled: 3 }, { cancellation })
  expect(whereaboutsOf(order, [{ lines: units(refunded) }])).toMatchObject([{ title }])
})

it('offers a return only of units that are neither refunded nor asked for', () => {
  const returns = (['refunded', 'declined', 'requested'] as const).map((state, place) => ({
    number: place + 1,
    state,
    lines: units(place + 1),
    reason: 'Too small',
    answer: null,
    refundable: money,
    mayAppeal: false,
    requestedAt: at,
  }))
  expect(returnable(orderWith({ shipped: 9, returned: 1 }, { returns }))).toEqual(units(5))
})
