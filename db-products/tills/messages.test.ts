import { expect, it } from 'vitest'
import { showOffer, type Whole } from './messages.ts'
import type { StoreOrderRow } from '../stores/tables.ts'

const demo = { currency: 'USD' }

const part: StoreOrderRow = {
  id: 15,
  order_id: 12,
  seller_id: 1,
  purchase_id: 'p1',
  store_id: 3,
  offer: 4,
  state: 'accepted',
  passed_by: [],
  setback: null,
  placed_at_ms: 0,
  due_at_ms: null,
  lines: [{ sale: 1, serial: 1, category: 2, name: 'Lamp', quantity: 2 }],
}

function asking(serial: number, quantity: number): Whole {
  const cancel_request = { lines: [{ serial, quantity }], reason: '' }
  return {
    id: 12,
    lines: [],
    address_id: 'a1',
    pickup: null,
    at_pickup: null,
    is_restored: false,
    mode: 'live',
    cancel_request,
  }
}

it('a till is asked to cancel only if giving up its part would grant something', () => {
  expect(showOffer(part, asking(1, 3), [], demo).cancelRequest).toBe('all')
  expect(showOffer(part, asking(1, 1), [], demo).cancelRequest).toBe('some')
  expect(showOffer(part, asking(2, 1), [], demo).cancelRequest).toBeUndefined()
  expect(
    showOffer({ ...part, state: 'offered' }, asking(1, 1), [], demo).cancelRequest,
  ).toBeUndefined()
  expect(
    showOffer(part, { ...asking(1, 1), is_restored: true }, [], demo).cancelRequest,
  ).toBeUndefined()
})

it('a till is not asked what its seller must answer [J21]', () => {
  const cancel_request = { lines: [{ serial: 1, quantity: 2 }], reason: '', askedAtMs: 1 }
  expect(
    showOffer(part, { ...asking(1, 2), cancel_request }, [], demo).cancelRequest,
  ).toBeUndefined()
})

it('a till hears what the buyer of a pickup gets from elsewhere', () => {
  const line = { category: 2, sku: '', price: 1, sale: 1, cancelled: 0, returned: 0, refunded: 0 }
  const lines = [
    { ...line, serial: 1, name: 'Lamp', quantity: 5, shipped: 1 },
    { ...line, serial: 2, name: 'Mug', quantity: 1, shipped: 0 },
  ]
  const shipped = { ...asking(1, 1), lines }
  const whole = { ...shipped, pickup: { storeId: 3, name: 'Main Street', where: '' } }
  const mug = { itemId: '2-2', name: 'Mug', quantity: 1 }
  expect(
    showOffer(part, whole, [part, { ...part, id: 16, order_id: 16 }], demo).fromSeller,
  ).toEqual([{ itemId: '2-1', name: 'Lamp', quantity: 2 }, mug])
  expect(showOffer(part, whole, [part, { ...part, id: 16 }], demo).fromSeller).toEqual([mug])
  expect(showOffer(part, shipped, [part], demo).fromSeller).toBeUndefined()
})

it.each([
  ['test', true, { isTest: true }],
  ['set_aside', true, { isTest: true }],
  ['live', true, { toPay: { amount: 400, currency: 'USD' } }],
  ['test', false, { toPay: { amount: 400, currency: 'USD' } }],
] as const)(
  'an unpaid order of the mode %s, if public is %s, has %j [T26]',
  (mode, isPublic, told) => {
    const counts = { quantity: 2, shipped: 0, cancelled: 0, returned: 0, refunded: 0 }
    const lines = [
      { ...counts, category: 2, serial: 1, name: 'Lamp', sku: '', price: 200, sale: 1 },
    ]
    const whole = { ...asking(2, 1), lines, mode, at_pickup: { commissionPpm: 0 } }
    const { isTest, toPay } = showOffer(part, whole, [part], { ...demo, isPublic })
    expect({ isTest, toPay }).toEqual(told)
  },
)
