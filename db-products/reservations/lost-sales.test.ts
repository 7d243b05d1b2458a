import { beforeEach, expect, it } from 'vitest'
import {
  buyer,
  line,
  putUp,
  release,
  type ReserveLine,
  reset,
  rowOf,
  run,
  seller,
  tables,
} from '../calls.fixture.ts'
import { items } from '../items/tables.ts'
import { sales } from '../sales/tables.ts'
import { storeOrders } from '../stores/tables.ts'

beforeEach(reset)

const book = (purchaseId: string, lines: ReserveLine[]) =>
  run({ type: 'bookSale', purchaseId, buyerId: buyer, currency: 'USD', lines })

it('books a sale once, at the price that was paid', async () => {
  const item = await putUp({ price: 100 })
  for (const _ of [1, 2]) expect((await book('p1', [line(item, 2, 120)])).ok).toBe(true)
  expect(tables.all(sales)).toMatchObject([{ quantity: 2, price: 120, buyer_id: buyer }])
  expect(await rowOf(item)).toMatchObject({ quantity: 3, held: 0 })
})

it("books nothing without the units, after a release, or of a partner's item", async () => {
  const [item, copy] = [await putUp(), await putUp()]
  const origin = { partner: 'north', itemId: '3-1' }
  tables.put(items, { ...(await rowOf(copy)), origin })
  await release('p2')
  const outcomes = [
    await book('p1', [line(item, 6)]),
    await book('p1', [line(item), line({ category: 3, serial: 9 })]),
    await book('p1', [line(item), line(copy)]),
    await book('p2', [line(item)]),
  ]
  expect(outcomes.map((outcome) => outcome.ok || outcome.code)).toEqual([
    'OUT_OF_STOCK',
    'ITEM_NOT_FOUND',
    'PARTNER_UNAVAILABLE',
    'ILLEGAL_TRANSITION',
  ])
})

it('its order has no time limit, because the store may have delivered it', async () => {
  const itemId = await putUp()
  const store = {
    name: 'store',
    keyHash: 'a'.repeat(64),
    answerWithinSeconds: 60,
    waitSeconds: 600,
  }
  await run({ type: 'openStore', sellerId: seller, ...store })
  await run({ type: 'setStock', sellerId: seller, storeId: 1, itemId, online: 5 })
  await book('p1', [line(itemId)])
  expect(tables.all(storeOrders)).toMatchObject([{ setback: 'restored', due_at_ms: null }])
})
