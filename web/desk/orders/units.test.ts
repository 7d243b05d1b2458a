import { expect, it } from 'vitest'
import { postageFreedBy } from '../../../roles/api/order-money.ts'
import { shippable, takenFromStores, toPack } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { changesOf, needsSeller } from './units.ts'

const units = (quantity: number) => [{ itemId: '1-1', quantity }]
const part = (state: string, quantity: number) => ({ state, lines: units(quantity) })

/** Of 6 units at 10.00, with 5.00 of postage. */
function orderWith({ shipped = 0, cancelled = 0, ...rest }: Record<string, unknown> = {}) {
  const open = 6 - Number(shipped) - Number(cancelled)
  const line = { itemId: '1-1', quantity: 6, open, shipped, cancelled, price: { amount: 1_000 } }
  const order = {
    lines: [line],
    refundable: { postage: { amount: 500 } },
    parts: [],
    returns: [],
    ...rest,
  }
  return order as unknown as OrderBody
}

it('the seller packs what no store has, and may ship what none has accepted', () => {
  const order = orderWith({ parts: [part('accepted', 3), part('offered', 2)] })
  expect([toPack(order), shippable(order)]).toEqual([units(1), units(3)])
})

it('a cancellation takes accepted units last', () => {
  const order = orderWith({ parts: [part('accepted', 3), part('waiting', 2)] })
  expect(takenFromStores(order, units(3))).toEqual([])
  expect(takenFromStores(order, units(4))).toEqual(units(1))
})

it('an order that stores deliver waits for its seller only after a restore', () => {
  const parts = [part('accepted', 6)]
  expect(needsSeller(orderWith({ parts }))).toBe(false)
  expect(needsSeller(orderWith({ parts, isRestored: true }))).toBe(true)
})

it('without a rate, the postage goes back only if nothing was shipped and nothing is left', () => {
  expect(postageFreedBy(orderWith({ cancelled: 1 }), units(5))).toBe(500)
  expect(postageFreedBy(orderWith({ cancelled: 1 }), units(4))).toBe(0)
  expect(postageFreedBy(orderWith({ shipped: 1 }), units(5))).toBe(0)
})

it('with a rate, the postage falls to that of the units that are left', () => {
  const postageRate = { first: { amount: 250 }, further: { amount: 50 } }
  expect(postageFreedBy(orderWith({ shipped: 1, postageRate }), units(5))).toBe(250)
  const refundable = { postage: { amount: 300 } }
  expect(postageFreedBy(orderWith({ postageRate, refundable }), units(1))).toBe(0)
})

it('tells what has happened between two looks', () => {
  const before = orderWith({ cancelled: 1, parts: [part('offered', 2)] })
  const cancellation = { state: 'requested', lines: units(2) }
  const now = orderWith({ cancelled: 4, parts: [part('accepted', 2)], cancellation })
  expect(changesOf(before, now)).toEqual({
    cancelled: units(3),
    shipped: [],
    accepted: units(2),
    requested: units(2),
  })
})
