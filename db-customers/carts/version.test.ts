import { expect, it } from 'vitest'
import { cartVersion } from './version.ts'

const line = (itemId: string, quantity = 1, amount = 100, currency = 'USD') => ({
  itemId,
  quantity,
  price: { amount, currency },
})

it('depends on items, units and prices, not on the order of lines or fields', () => {
  const cart = [line('3-1'), line('3-12', 2)]
  const reordered = [
    { price: { currency: 'USD', amount: 100 }, quantity: 2, itemId: '3-12' },
    line('3-1'),
  ]
  expect(cartVersion(reordered)).toBe(cartVersion(cart))
  const others = [
    [],
    [line('3-1')],
    [line('3-1'), line('3-12', 3)],
    [line('3-1', 1, 101), line('3-12', 2)],
    [line('3-1', 1, 100, 'EUR'), line('3-12', 2)],
    [line('3-11'), line('3-2', 2)],
  ]
  expect(new Set([cart, ...others].map((lines) => cartVersion(lines))).size).toBe(1 + others.length)
})

const seen = (sender: string, amount: number) => ({ sender, amount, lines: [] })
const delivery = { addressId: 'a', country: 'US', pickup: [3], postage: [seen('7', 50)] }

it('depends on the address, the stores and the postage of each seller [J4]', () => {
  const changes = [
    {},
    { addressId: 'b' },
    { pickup: [] },
    { postage: [seen('7', 51)] },
    { postage: [seen('8', 50)] },
  ]
  const all = [null, ...changes.map((change) => ({ ...delivery, ...change }))]
  expect(new Set(all.map((one) => cartVersion([line('3-1')], one))).size).toBe(all.length)
})

it('never changes, because logs contain versions', () => {
  expect(cartVersion([line('3-12', 2, 1999), line('3-1')])).toBe('PUsOCbxvl88ZwiDG')
  expect(cartVersion([])).toBe('47DEQpj8HBSa-_TI')
  expect(cartVersion([line('3-1')], delivery)).toBe('i9mwqjOFrdjbjqn8')
})
