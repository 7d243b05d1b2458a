import { beforeEach, describe, expect, test } from 'vitest'
import {
  buyer,
  clockMs,
  confirm,
  invalid,
  line,
  parse,
  putUp,
  refusalOf,
  type ReserveLine,
  release,
  reserve,
  reset,
  rowOf,
  run,
  seller,
  tables,
} from '../calls.fixture.ts'
import { reservations } from './tables.ts'
import { sales } from '../sales/tables.ts'
import { sellers } from '../sellers/tables.ts'
import { bought } from '../votes/tables.ts'
import { reservationCalls } from './calls.ts'

beforeEach(reset)

describe('reserve', () => {
  const usd = (amount: number) => ({ amount, currency: 'USD' })
  const line = (itemId: string, quantity = 1, ceiling = 100) => ({
    itemId,
    quantity,
    ceiling: usd(ceiling),
  })
  const request = (...lines: object[]): object => ({
    purchaseId: 'p-1',
    buyerId: 4,
    lines,
  })

  test('sorts the lines by serial', () => {
    const command = parse(
      reservationCalls.reserve,
      request(line('9-2'), line('1-10'), line('5-1', 3, 7)),
    )
    expect(command.lines.map(({ item }) => item.serial)).toEqual([1, 2, 10])
    expect(command.currency).toBe('USD')
    expect(command.lines[0]).toEqual({
      item: { category: 5, serial: 1 },
      quantity: 3,
      ceiling: 7,
    })
  })

  test.each<[string, object, string[]]>([
    ['no lines', request(), ['lines']],
    ['an item twice', request(line('1-1'), line('1-1')), ['lines']],
    ['quantity 0', request(line('1-1', 0)), ['lines.0.quantity']],
    ['quantity above 10^6', request(line('1-1', 1_000_001)), ['lines.0.quantity']],
    ['no ceiling', request({ ...line('1-1'), ceiling: null }), ['lines.0.ceiling']],
    ['more than money can count', request(line('1-1', 1e6, 1e12)), ['lines']],
    ['a strange purchase id', { ...request(line('1-1')), purchaseId: 'a b' }, ['purchaseId']],
    [
      '1001 lines',
      request(...Array.from({ length: 1001 }, (_, i) => line(`1-${i + 1}`))),
      ['lines'],
    ],
  ])('refuses %s', (_, input, paths) => {
    expect(refusalOf(() => parse(reservationCalls.reserve, input))).toEqual(invalid(...paths))
  })

  test('confirm and release need a purchase id', () => {
    expect(refusalOf(() => parse(reservationCalls.confirm, { purchaseId: '' }))).toEqual(
      invalid('purchaseId'),
    )
    expect(parse(reservationCalls.release, { purchaseId: 'p-1' })).toEqual({
      type: 'release',
      purchaseId: 'p-1',
    })
  })
})

describe('reservations', () => {
  test('take the units out of sale at once, at the current price', async () => {
    const item = await putUp({ price: 80 })
    const outcome = await reserve('p', [line(item, 2, 100)])
    expect(outcome).toEqual({
      ok: true,
      value: {
        state: 'held',
        lines: [
          { serial: 1, category: 3, sellerId: seller, name: 'Red shoe', quantity: 2, price: 80 },
        ],
      },
    })
    expect(await rowOf(item)).toMatchObject({ quantity: 3, held: 2, version: 1 })
  })

  test('have all lines or none', async () => {
    const plenty = await putUp({ quantity: 5 })
    const rare = await putUp({ quantity: 1 })
    expect(await reserve('p', [line(plenty, 5), line(rare, 2)])).toEqual({
      ok: false,
      code: 'OUT_OF_STOCK',
      details: {
        lines: [{ itemId: '3-2', available: 1, price: { amount: 100, currency: 'USD' } }],
      },
    })
    expect(await rowOf(plenty)).toMatchObject({ quantity: 5, held: 0 })
  })

  test('are refused if a price is above the ceiling, with the lines concerned', async () => {
    const risen = await putUp({ price: 101 })
    const same = await putUp({ price: 100 })
    expect(await reserve('p', [line(risen), line(same)])).toEqual({
      ok: false,
      code: 'PRICE_CHANGED',
      details: {
        lines: [{ itemId: '3-1', available: 5, price: { amount: 101, currency: 'USD' } }],
      },
    })
  })

  test('are refused with at most 50 lines, so that the answer is not too large', async () => {
    const lines: ReserveLine[] = []
    for (let i = 0; i < 60; i += 1) lines.push(line(await putUp({ quantity: 0 })))
    const outcome = await reserve('p', lines)
    if (outcome.ok) throw new Error('nothing was refused')
    expect(outcome.details?.lines).toHaveLength(50)
    expect(JSON.stringify(outcome.details).length).toBeLessThan(6_000)
  })

  test('are refused for an unknown item', async () => {
    const outcome = await reserve('p', [line({ category: 1, serial: 99 })])
    expect(outcome).toMatchObject({ code: 'ITEM_NOT_FOUND', details: { itemId: '1-99' } })
  })

  test('are returned again by a repeat, at the first price', async () => {
    const item = await putUp({ price: 80 })
    const first = await reserve('p', [line(item, 2)])
    await run({ type: 'changePrice', sellerId: seller, item, ifVersion: 0, price: 90 })
    expect(await reserve('p', [line(item, 2)])).toEqual(first)
    expect(await rowOf(item)).toMatchObject({ quantity: 3, held: 2 })
  })

  test('give 5 units to 5 of 12 buyers', async () => {
    const item = await putUp({ quantity: 5 })
    const outcomes = []
    for (let i = 0; i < 12; i += 1) outcomes.push(await reserve(`p${i}`, [line(item)], i + 1))
    expect(outcomes.filter((outcome) => outcome.ok)).toHaveLength(5)
    expect(outcomes.filter((outcome) => !outcome.ok)).toHaveLength(7)
    expect(await rowOf(item)).toMatchObject({ quantity: 0, held: 5 })
  })

  test('are recorded as sales when they are confirmed', async () => {
    const shoe = await putUp()
    const hat = await putUp({ sellerId: 8, name: 'Hat', price: 30 })
    await reserve('p', [line(shoe, 2), line(hat, 1)])
    expect(await confirm('p')).toMatchObject({ ok: true, value: { state: 'confirmed' } })

    expect(tables.all(sales)).toEqual([
      {
        sale_serial: 1,
        purchase_id: 'p',
        serial: 1,
        category: 3,
        seller_id: seller,
        buyer_id: buyer,
        name: 'Red shoe',
        quantity: 2,
        price: 100,
        sold_at_ms: clockMs,
        refunded: 0,
        returned: 0,
      },
      expect.objectContaining({ sale_serial: 2, serial: 2, seller_id: 8, quantity: 1, price: 30 }),
    ])
    expect(tables.all(sellers)).toEqual([
      {
        seller_id: seller,
        up: 0,
        down: 0,
        items_sold: 2,
        items: 1,
        picture_bytes: 0,
        holiday: null,
      },
      { seller_id: 8, up: 0, down: 0, items_sold: 1, items: 1, picture_bytes: 0, holiday: null },
    ])
    expect(tables.all(bought)).toEqual([
      { buyer_id: buyer, serial: 1, vote: null },
      { buyer_id: buyer, serial: 2, vote: null },
    ])
    expect(await rowOf(shoe)).toMatchObject({ quantity: 3, held: 0, version: 1 })
  })

  test('do not change when they are confirmed or released again', async () => {
    const item = await putUp()
    await reserve('sold', [line(item)])
    await reserve('given back', [line(item, 2)])
    const confirmed = await confirm('sold')
    const released = await release('given back')
    const after = structuredClone(tables.contents())
    expect(await confirm('sold')).toEqual(confirmed)
    expect(await release('given back')).toEqual(released)
    expect(await reserve('sold', [line(item)])).toEqual(confirmed)
    expect(tables.contents()).toEqual(after)
    expect(await rowOf(item)).toMatchObject({ quantity: 4, held: 0 })
  })

  test('cannot be released after a confirm, or confirmed after a release', async () => {
    const item = await putUp()
    await reserve('sold', [line(item)])
    await confirm('sold')
    await reserve('given back', [line(item)])
    await release('given back')
    expect(await release('sold')).toMatchObject({ code: 'ILLEGAL_TRANSITION' })
    expect(await confirm('given back')).toMatchObject({ code: 'ILLEGAL_TRANSITION' })
    expect(await confirm('unknown')).toMatchObject({ code: 'PURCHASE_NOT_FOUND' })
  })

  test('are refused after a release that came first', async () => {
    const item = await putUp()
    expect(await release('p')).toEqual({ ok: true, value: { state: 'released', lines: [] } })
    expect(await reserve('p', [line(item)])).toMatchObject({ code: 'PURCHASE_ABANDONED' })
    expect(await release('p')).toMatchObject({ ok: true, value: { state: 'released' } })
    expect(await rowOf(item)).toMatchObject({ quantity: 5, held: 0 })
    expect(tables.all(reservations)).toHaveLength(1)
  })
})
