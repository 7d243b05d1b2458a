import { expect, it } from 'vitest'
import type { OrderBody } from '../../roles/api/orders.ts'
import { findByName, isFoundBy, type PageWanted } from './find-by-name.ts'

const orderOf = (fields: object) => ({ address: null, ...fields }) as OrderBody

it.each([
  ['k7 qf', { pickupCode: 'K7QF' }, true],
  ['K7Q', { pickupCode: 'K7QF' }, false],
  ['lovelace ada', { address: { name: 'Ada Lovelace' } }, true],
  ['ada byron', { address: { name: 'Ada Lovelace' } }, false],
  ['山田', { collector: '山田花子' }, true],
  ["o'brien mueller", { collector: 'Zoë O’Brien-Müller' }, true],
  ['obrien', { collector: 'Zoë Oʼbrien' }, true],
  ['aase djuric', { collector: 'Åse Đurić' }, true],
  ['jones', { collector: 'David Jones' }, true],
  ['eriksson', { collector: 'Anna Eriksson' }, true],
  [',', { collector: 'Ada' }, false],
])('"%s" finds %j: %s [J23]', (search, fields, isFound) => {
  expect(isFoundBy(search, orderOf(fields))).toBe(isFound)
})

/** Every `step`th order is Ada's. A cursor is the number of orders before its page. */
function ordersOf(count: number, step: number) {
  const all = Array.from({ length: count }, (_, id) =>
    orderOf({ id, collector: (id + 1) % step === 0 ? 'Ada' : 'Bo' }),
  )
  return async ({ cursor, limit }: PageWanted) => {
    const end = Number(cursor) + limit
    return { orders: all.slice(Number(cursor), end), nextCursor: end < count ? String(end) : '' }
  }
}

it.each([1, 3, 70])(
  'the pages have each match once, if every %ith order is one [J23]',
  async (step) => {
    const read = ordersOf(210, step)
    const ids: number[] = []
    let cursor = ''
    do {
      const page = await findByName('ada', { cursor, limit: 4 }, read)
      expect(page.orders.length).toBeLessThanOrEqual(4)
      ids.push(...page.orders.map(({ id }) => id))
      cursor = page.nextCursor
    } while (cursor !== '')
    expect(ids).toEqual(Array.from({ length: 210 / step }, (_, at) => (at + 1) * step - 1))
  },
)

it('stops after 20 pages without a match, and says where to go on', async () => {
  const page = await findByName('cleo', { cursor: '', limit: 50 }, ordersOf(5_000, 2))
  expect(page).toEqual({ orders: [], nextCursor: '1000' })
})
