import { beforeEach, describe, expect, test } from 'vitest'
import {
  buyer,
  confirm,
  invalid,
  line,
  parse,
  putUp,
  refusalOf,
  reserve,
  reset,
  rowOf,
  run,
  tables,
} from '../calls.fixture.ts'
import type { ItemReference } from '../fields.ts'
import { sellers } from '../sellers/tables.ts'
import { voteCalls } from './calls.ts'

beforeEach(reset)

test('a vote has a buyer, an item and a direction', () => {
  const up = { type: 'vote', buyerId: 4, item: { category: 3, serial: 12 }, vote: 'up' }
  expect(parse(voteCalls.vote, { buyerId: 4, itemId: '3-12', up: true })).toEqual(up)
  expect(refusalOf(() => parse(voteCalls.vote, { buyerId: 0, itemId: '3-12', up: true }))).toEqual(
    invalid('buyerId'),
  )
})

describe('votes', () => {
  const vote = (item: ItemReference, direction: 'up' | 'down', buyerId = buyer) =>
    run({ type: 'vote', buyerId, item, vote: direction })

  async function buy(purchaseId: string, item: ItemReference, buyerId = buyer): Promise<void> {
    await reserve(purchaseId, [line(item)], buyerId)
    await confirm(purchaseId)
  }

  test('are for buyers of the item only, once the sale is confirmed', async () => {
    const item = await putUp()
    expect(await vote(item, 'up')).toMatchObject({ code: 'NOT_PURCHASED' })
    await reserve('p', [line(item)])
    expect(await vote(item, 'up')).toMatchObject({ code: 'NOT_PURCHASED' })
    await confirm('p')
    expect(await vote(item, 'up')).toMatchObject({ ok: true, value: { up: 1, down: 0 } })
    expect(await vote({ category: 3, serial: 99 }, 'up')).toMatchObject({ code: 'ITEM_NOT_FOUND' })
  })

  test('count for the item and its seller, and do not change the version', async () => {
    const item = await putUp()
    await buy('p1', item, 1)
    await buy('p2', item, 2)
    await vote(item, 'up', 1)
    await vote(item, 'down', 2)
    expect(await rowOf(item)).toMatchObject({ up: 1, down: 1, version: 1 })
    expect(tables.all(sellers)).toMatchObject([{ up: 1, down: 1, items_sold: 2 }])
  })

  test('are one per buyer and item, even after buying it again', async () => {
    const item = await putUp()
    await buy('p1', item)
    await vote(item, 'down')
    const again = { code: 'ALREADY_VOTED', details: { vote: 'down' } }
    expect(await vote(item, 'up')).toMatchObject(again)
    await buy('p2', item)
    expect(await vote(item, 'up')).toMatchObject(again)
  })
})
