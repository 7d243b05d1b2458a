/** Each check of orders must find a planted violation, and accept correct records. */
import { expect, it } from 'vitest'
import type { PurchaseBody } from '../../../buyer/api.ts'
import { usd } from '../../../operations/demo/people.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { PurchaseAttempt } from '../clients/market.ts'
import { answersStay, fairPostage, moneyAddsUp, oneWinsEachRace } from './orders.ts'

const units = { quantity: 3, open: 0, shipped: 2, cancelled: 1, returned: 1 }
const line = { itemId: '4-1', name: 'Lamp', price: usd(100), ...units }
const shipment = { lines: [{ itemId: '4-1', quantity: 2 }], trackingNumber: 't1' }
const changed = (change: object): OrderBody =>
  ({
    id: 1,
    purchaseId: 'p1',
    sellerId: 7,
    state: 'shipped',
    postage: usd(30),
    lines: [line],
    shipments: [shipment],
    cancellation: null,
    returns: [{ number: 1, state: 'refunded' }],
    ...change,
  }) as OrderBody
const order = changed({})

it('finds postage or a total above what the cart has shown', () => {
  const check = (postage: number, total: number): string[] => {
    const cart = { sellers: [{ sellerId: 7, postage: usd(postage) }], total: usd(total) }
    const called = { outcome: { ok: true, value: { id: 'p1', total: usd(330) } } }
    return fairPostage([{ cart, called } as unknown as PurchaseAttempt], [order])
  }
  const found = [check(30, 330), check(40, 340), check(29, 330), check(30, 329)]
  expect(found.map(({ length }) => length)).toEqual([0, 0, 1, 1])
})

it('compares the postage of an unnamed seller with the rest of the sum', () => {
  const check = (sum: number, sellerId: number | null): string[] => {
    const sellers = [
      { sellerId: 8, postage: usd(20) },
      { sellerId, postage: null },
    ]
    const cart = { sellers, postage: usd(sum), total: usd(350) }
    const called = { outcome: { ok: true, value: { id: 'p1', total: usd(350) } } }
    return fairPostage([{ cart, called } as unknown as PurchaseAttempt], [order])
  }
  const found = [check(50, null), check(49, null), check(50, 7), check(50, 9)]
  expect(found.map(({ length }) => length)).toEqual([0, 1, 1, 1])
})

it.each([
  [true, false, {}, 0],
  [false, true, {}, 0],
  [false, false, { cancellation: { by: 'marketplace' } }, 0],
  [false, false, { cancellation: { by: 'seller' } }, 0],
  [false, false, { cancellation: { by: 'buyer' } }, 1],
  [true, true, {}, 1],
  [false, false, {}, 1],
  [true, false, { state: 'open' }, 1],
])('judges a race: shipped %s, cancelled %s, then %j', (isShipped, isCancelled, change, count) => {
  const outcome = (ok: boolean) => (ok ? { ok, value: order } : { ok, code: 'ORDER_NOT_OPEN' })
  const race = { order, shipping: outcome(isShipped), cancelling: outcome(isCancelled) }
  expect(oneWinsEachRace([race], [changed(change)])).toHaveLength(count)
})

it.each([
  ['a lost order', { id: 2, shipments: [] }],
  ['a lost shipment', { shipments: [] }],
  ['a repeated shipment', { shipments: [shipment, shipment] }],
  ['a refused shipment', { shipments: [shipment, { ...shipment, trackingNumber: 't2' }] }],
  ['a lost cancellation', { lines: [{ ...line, cancelled: 0 }] }],
  ['a lost decision', { returns: [{ number: 1, state: 'requested' }] }],
])('finds %s', (_, change) => {
  expect(answersStay([order], [order])).toEqual([])
  expect(answersStay([order], [changed(change)])).toHaveLength(1)
})

it('lets the date of a shipment go back, and nothing else of it change', () => {
  const at = (hour: number, more = {}) =>
    changed({ shipments: [{ ...shipment, shippedAt: `2027-01-09T0${hour}:00:00.000Z`, ...more }] })
  const found = [at(2), at(4), at(2, { lines: [] })].map((now) => answersStay([at(3)], [now]))
  expect(found.map(({ length }) => length)).toEqual([0, 1, 1])
})

it('finds a cent that is not goods plus postage less refunds', () => {
  const check = (total: number, repaid: number, found = order): string[] => {
    const refunds = [{ state: 'completed', total: usd(repaid) }]
    const purchase = { id: 'p1', state: 'completed', total: usd(total), refunds }
    return moneyAddsUp([purchase as unknown as PurchaseBody], [found])
  }
  const lines = [{ ...line, shipped: 0, cancelled: 3, returned: 0 }]
  const cancelled = changed({ state: 'cancelled', lines })
  expect([check(330, 200), check(330, 330, cancelled)]).toEqual([[], []])
  const found = [check(330, 199), check(330, 230), check(331, 201), check(330, 300, cancelled)]
  expect(found.map(({ length }) => length)).toEqual([1, 1, 1, 1])
  const rated = changed({ postageRate: { first: usd(20), further: usd(5) } })
  expect([205, 200, 210].map((repaid) => check(330, repaid, rated).length)).toEqual([0, 1, 1])
})
