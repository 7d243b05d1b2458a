import { beforeEach, describe, expect, test } from 'vitest'
import {
  invalid,
  line,
  noon,
  parse,
  putUp,
  refusalOf,
  release,
  reserve,
  reset,
  rowOf,
  run,
  seller,
  tables,
} from '../calls.fixture.ts'
import type { ItemView } from '../items/outcomes.ts'
import { items } from '../items/tables.ts'
import { sellers } from '../sellers/tables.ts'
import { editCalls } from './edit.ts'

const changePrice = (request: object) => parse(editCalls.changePrice, request)
const changeUnits = (request: object) => parse(editCalls.changeUnits, request)

beforeEach(reset)

describe('editing an item', () => {
  const edit = { sellerId: 7, itemId: '3-12', ifVersion: 0 }

  test('refers to the item by category and serial', () => {
    const price = { amount: 5, currency: 'USD' }
    expect(changePrice({ ...edit, price })).toEqual({
      type: 'changePrice',
      sellerId: 7,
      item: { category: 3, serial: 12 },
      price: 5,
      ifVersion: 0,
    })
    expect(changeUnits({ ...edit, change: -3, ifVersion: 4 })).toMatchObject({ ifVersion: 4 })
  })

  test.each(['', '3', '3-', '03-12', '3-012', '100-1', '3-0', '3-1 ', 'x'.repeat(1000)])(
    'an id that no item can have is not found: %j',
    (itemId) => {
      const refusal = { code: 'ITEM_NOT_FOUND', paths: ['itemId'] }
      expect(refusalOf(() => changeUnits({ ...edit, itemId, change: 1 }))).toEqual(refusal)
    },
  )

  test('refuses a change of 0, a fraction, and a negative version', () => {
    expect(refusalOf(() => changeUnits({ ...edit, change: 0 }))).toEqual(invalid('change'))
    expect(refusalOf(() => changeUnits({ ...edit, change: 0.5 }))).toEqual(invalid('change'))
    const bad = { ...edit, change: 1, ifVersion: -1 }
    expect(refusalOf(() => changeUnits(bad))).toEqual(invalid('ifVersion'))
  })
})

describe('items', () => {
  test('have serial numbers from one counter for all categories', async () => {
    expect(await putUp({ category: 3 })).toEqual({ category: 3, serial: 1 })
    expect(await putUp({ category: 0 })).toEqual({ category: 0, serial: 2 })
    const [first] = tables.all(items)
    expect(first).toMatchObject({ version: 1, held: 0, up: 0, down: 0, created_at_ms: noon + 1 })
  })

  test('have a limit for each seller', async () => {
    await putUp({ itemsMax: 2 })
    await putUp({ itemsMax: 2 })
    await expect(putUp({ itemsMax: 2 })).rejects.toThrow('QUANTITY_LIMIT')
    await putUp({ sellerId: 8, itemsMax: 2 })
    // Commands of version 2 have no limit, but count.
    await putUp()
    expect(tables.all(sellers)).toMatchObject([{ items: 3 }, { items: 1 }])
  })

  test('are returned without internal fields', async () => {
    const item = await putUp()
    const outcome = await run({
      type: 'changePrice',
      sellerId: seller,
      item,
      ifVersion: 0,
      price: 90,
    })
    expect(outcome).toEqual({
      ok: true,
      value: {
        serial: 1,
        category: 3,
        seller_id: seller,
        name: 'Red shoe',
        keywords: ['Shoe'],
        condition: 'used',
        price: 90,
        quantity: 5,
        up: 0,
        down: 0,
        version: 2,
        created_at_ms: noon + 1,
      } satisfies ItemView,
    })
  })

  test('are not found with the wrong category, or by another seller', async () => {
    const item = await putUp()
    const change = { type: 'changeUnits', change: 1, ifVersion: 0 } as const
    const notFound = { ok: false, code: 'ITEM_NOT_FOUND' }
    expect(await run({ ...change, sellerId: 8, item })).toMatchObject(notFound)
    const elsewhere = { ...item, category: 4 }
    expect(await run({ ...change, sellerId: seller, item: elsewhere })).toMatchObject(notFound)
  })

  test('cannot be edited with an old version', async () => {
    const item = await putUp()
    const edit = { type: 'changePrice', sellerId: seller, item, price: 90, ifVersion: 1 } as const
    expect(await run(edit)).toMatchObject({ ok: true, value: { version: 2 } })
    const mismatch = { ok: false, code: 'VERSION_MISMATCH', details: { version: 2 } }
    expect(await run(edit)).toMatchObject(mismatch)
  })

  test('have 0 to 10^6 units', async () => {
    const item = await putUp({ quantity: 5 })
    const change = (units: number) =>
      run({ type: 'changeUnits', sellerId: seller, item, ifVersion: 0, change: units })
    expect(await change(-6)).toMatchObject({ code: 'TOO_FEW_UNITS', details: { available: 5 } })
    expect(await change(999_996)).toMatchObject({ code: 'QUANTITY_LIMIT' })
    expect(await change(-5)).toMatchObject({ value: { quantity: 0, version: 2 } })
    expect(await change(1_000_000)).toMatchObject({ value: { quantity: 1_000_000 } })
  })

  test('have at most 10^6 units including reserved ones, which may come back', async () => {
    const item = await putUp({ quantity: 5 })
    await reserve('p', [line(item, 5)])
    const add = { type: 'changeUnits', sellerId: seller, item, ifVersion: 0 } as const
    expect(await run({ ...add, change: 999_996 })).toMatchObject({ code: 'QUANTITY_LIMIT' })
    expect(await run({ ...add, change: 999_995 })).toMatchObject({ ok: true })
    await release('p')
    expect(await rowOf(item)).toMatchObject({ quantity: 1_000_000, held: 0 })
  })
})
