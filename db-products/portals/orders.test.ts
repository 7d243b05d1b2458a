/**
 * Orders and purchases share one stock: in any sequence of commands, no unit is lost or created.
 */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import { apply, parse } from '../calls.fixture.ts'
import type { ProductsCommand } from '../calls.ts'
import { items } from '../items/tables.ts'
import { reservations } from '../reservations/tables.ts'
import { sales } from '../sales/tables.ts'
import { clientCalls } from './clients.ts'
import { putFields } from './fields.ts'
import { orders } from './tables.ts'

const unitsPutUp = 6
const one = <const T>(...values: T[]) => fc.constantFrom(...values)
const orderId = one('o1', 'o2', 'o3')
const purchaseId = one('p1', 'p2', 'p3')
const quantity = fc.integer({ min: 0, max: 5 })

const command: fc.Arbitrary<ProductsCommand> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      type: one('putOrder'),
      id: orderId,
      isNew: fc.boolean(),
      clientId: one('c'),
      lines: fc.array(fc.record({ productId: one('a', 'b'), quantity }), { maxLength: 3 }),
      deliver: one(false, false, false, true),
    }),
  },
  fc.record({ type: one('deleteOrder'), id: orderId }),
  fc.record({ type: one('confirm', 'release'), purchaseId }),
  fc.record({
    type: one('reserve'),
    purchaseId,
    buyerId: one(1),
    currency: one('USD'),
    lines: one(1, 2).map((serial) => [{ item: { category: 0, serial }, quantity: 2, ceiling: 9 }]),
  }),
)

async function market(): Promise<MemoryTables> {
  const tables = new MemoryTables()
  const put = { isNew: true, fields: '{}' }
  await apply({ type: 'putClient', id: 'c', ...put }, tables, 1)
  for (const id of ['a', 'b']) {
    const product = { name: id, price: 5, quantity: unitsPutUp, category: 0 }
    await apply({ type: 'putProduct', id, ...put, ...product }, tables, 1)
  }
  return tables
}

test('put up = for sale + held + sold, and each order has exactly the lines of its reservation', async () => {
  const property = fc.property(
    fc.array(command, { minLength: 20, maxLength: 50 }),
    async (commands) => {
      const tables = await market()
      for (const body of commands) {
        await apply(body, tables, 2)
        const held = tables.all(reservations).filter(({ state }) => state === 'held')
        for (const item of tables.all(items)) {
          const units = (lines: readonly { serial: number; quantity: number }[]) =>
            lines.reduce((sum, line) => sum + (line.serial === item.serial ? line.quantity : 0), 0)
          expect(item.held).toBe(units(held.flatMap(({ lines }) => lines)))
          expect(item.quantity + item.held + units(tables.all(sales))).toBe(unitsPutUp)
        }
        const open = tables.all(orders).filter(({ state }) => state === 'open')
        expect(
          new Map(
            open.map((order) => [
              order.purchase_id,
              order.lines.map(({ productId: _, ...line }) => line),
            ]),
          ),
        ).toEqual(
          new Map(
            held.flatMap((one) => (one.buyer_id === null ? [[one.purchase_id, one.lines]] : [])),
          ),
        )
      }
    },
  )
  await fc.assert(property, { numRuns: 100 })
})

test.each([
  ['no JSON', '{'],
  ['no object', '[]'],
  ['with half a surrogate pair', '{"a":"\ud800"}'],
  ['nested deeply', `{"a":${'['.repeat(2_000)}${']'.repeat(2_000)}}`],
])('fields that are %s never reach the log, where they could stop every replica', (_, fields) => {
  expect(putFields.safeParse({ id: 'c', isNew: true, fields }).success).toBe(false)
})

test('the command of a key without a name has no business', () => {
  const logged = JSON.stringify(parse(clientCalls.deleteClient, { id: 'c', business: '' }))
  expect(logged).toBe('{"type":"deleteClient","id":"c"}')
})

test('a bookmark has one holder at a time, and keeps its cursor for the next', async () => {
  const tables = new MemoryTables(() => ({ rows: [] }))
  const keep = (
    holder: string,
    atMs: number,
    given: { cursor?: string; takesOver?: boolean } = {},
  ) =>
    apply(
      { type: 'putBookmark', name: 'n', holder, claimMs: 10, takesOver: false, ...given },
      tables,
      atMs,
    )
  await keep('a', 100, { cursor: 'x' })
  expect(await keep('b', 109, { cursor: 'y' })).toMatchObject({ code: 'STALE_CLAIM' })
  expect(await keep('b', 110)).toEqual({ ok: true, value: { cursor: 'x' } })
  expect(await keep('a', 111, { cursor: 'old' })).toMatchObject({ code: 'STALE_CLAIM' })
  expect(await keep('c', 112, { takesOver: true })).toEqual({ ok: true, value: { cursor: 'x' } })
  expect(await keep('b', 113)).toMatchObject({ code: 'STALE_CLAIM' })
})
