import { beforeEach, expect, it } from 'vitest'
import type { CommandNamed } from '../calls.ts'
import {
  line,
  putUp,
  release,
  reserve,
  reset,
  rowOf,
  run,
  seller,
  tables,
} from '../calls.fixture.ts'
import { items } from '../items/tables.ts'
import { noteLive } from '../ledger/live.ts'

type Count = CommandNamed<'countLostUnits'>

let item: Count['lines'][number]['item']
beforeEach(async () => {
  reset()
  item = await putUp({ quantity: 3 })
})

const sale = () => ({ purchaseId: 'p1', lines: [{ item, quantity: 2 }], mode: 'live' as const })
const count = (more: Partial<Count> = {}) =>
  run({ type: 'countLostUnits', ...sale(), restock: false, ...more })

it('takes the units off sale once, and keeping takes no more [Y23]', async () => {
  expect(await count()).toMatchObject({ value: [{ quantity: 2 }] })
  expect(await count()).toMatchObject({ value: [] })
  expect(await reserve('other', [line(item, 2)])).toMatchObject({ code: 'OUT_OF_STOCK' })
  const share = { paymentId: 'p1', sellerId: seller, goods: 200, postage: 0, commissionPpm: 0 }
  const kept = await run({ type: 'creditLostPayment', ...sale(), ...share })
  expect(kept).toMatchObject({ value: { taken: [{ quantity: 2 }] } })
  expect(await rowOf(item)).toMatchObject({ quantity: 1, put_up: 1 })
})

it('puts back once, and only what it has taken [Y24]', async () => {
  const lines = [{ item, quantity: 5 }]
  await count({ lines })
  for (const _ of [1, 2]) await count({ lines, restock: true })
  expect(await rowOf(item)).toMatchObject({ quantity: 3, put_up: 3 })
})

it('gives the units to a buyer who repeats the lost purchase, unless that is refused', async () => {
  await count()
  expect(await reserve('p1', [line(item, 2, 1)])).toMatchObject({ code: 'PRICE_CHANGED' })
  expect(await rowOf(item)).toMatchObject({ quantity: 1 })
  expect(await reserve('p1', [line(item, 2)])).toMatchObject({ ok: true })
  expect(await rowOf(item)).toMatchObject({ quantity: 1, put_up: 3 })
})

it('keeps the units off sale if that repeat fails, but not those of another purchase', async () => {
  await count()
  await reserve('p1', [line(item, 2)])
  await reserve('other', [line(item, 1)])
  for (const id of ['p1', 'p1', 'other']) await release(id)
  expect(await rowOf(item)).toMatchObject({ quantity: 1, held: 0, put_up: 1 })
})

it('names units that it cannot take, and takes none that appear later', async () => {
  await reserve('other', [line(item, 3)])
  expect(await count()).toMatchObject({ value: [{ quantity: 0 }] })
  await release('other')
  await count()
  expect(await rowOf(item)).toMatchObject({ quantity: 3 })
})

it('puts back no unit that an import has taken away meanwhile', async () => {
  const lines = [{ item, quantity: 3 }]
  await count({ lines })
  tables.put(items, { ...(await rowOf(item)), counted: { added: 0, addedByHand: 0, owed: 1 } })
  await count({ lines, restock: true })
  expect(await rowOf(item)).toMatchObject({ quantity: 2, counted: { owed: 0 } })
})

it('takes nothing for a test payment once the money is real', async () => {
  await noteLive(1, tables)
  await count({ mode: 'test' })
  expect(await rowOf(item)).toMatchObject({ quantity: 3 })
})
