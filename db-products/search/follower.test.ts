import type { Pool } from 'pg'
import { expect, it } from 'vitest'
import { RowCache } from '../../platform/postgres/tables/committed-rows.ts'
import { type AnyRow, type AnyTable, keyText } from '../../platform/postgres/tables/table-sql.ts'
import { changes, extent, theOne } from '../../replication/feed/feed.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { items } from '../items/tables.ts'
import { IndexFollower } from './follower.ts'

const feed = { ...theOne, epoch: 1, first: 1, last: 5 }
const shared = { keywords: [], current_category: 1, condition: 'new', up: 0, down: 0 }
const lamp = { ...shared, serial: 1, name: 'lamp', price: 100, quantity: 1 }

/** A database with a lamp and other items, and an index that has read them. */
async function following({ hasFeed = true, count = 1 } = {}) {
  const rows = new RowCache()
  const put = (table: AnyTable, row: AnyRow) => rows.set(table, keyText(table, row), row)
  const follower = new IndexFollower({ rows, pool: {} as Pool })
  const finds = async (word: string) => {
    const index = await follower.catchUp()
    return (
      index.find([word], { filters: {}, sort: 'best', after: undefined, count: 5 }).ranks.length > 0
    )
  }
  put(items, lamp)
  for (let serial = 2; serial <= count; serial += 1) put(items, { ...lamp, serial, name: 'desk' })
  put(counters, { name: 'item_serial', value: count })
  rows.set(extent, keyText(extent, theOne), hasFeed ? feed : undefined)
  expect(await finds('lamp')).toBe(true)
  const change = (item: AnyRow, number: number): void => {
    put(items, item)
    put(changes, { number, kind: 'item', op: 'UPDATE', key: '1-1' })
    put(extent, { ...feed, last: number })
  }
  return { put, change, finds }
}

it('sees a change that the feed names', async () => {
  const { change, finds } = await following()
  change({ ...lamp, quantity: 0 }, 6)
  expect(await finds('lamp')).toBe(false)
})

it.each([1, 600])('finds an item among %d only by its latest name', async (count) => {
  const { change, finds } = await following({ count })
  const found = async () => [await finds('lamp'), await finds('shoe'), await finds('kettle')]
  change({ ...lamp, name: 'shoe' }, 6)
  expect(await found()).toEqual([false, true, false])
  change({ ...lamp, name: 'kettle lamp' }, 7)
  expect(await found()).toEqual([true, false, true])
})

it.each([
  ['changes were trimmed before it has read them', { first: 7, last: 9 }],
  ['all rows were replaced', { epoch: 2 }],
  ['a shared database has gone backwards', { last: 4 }],
])('reads all items again when %s', async (_, now) => {
  const { put, finds } = await following()
  put(items, { ...lamp, name: 'shoe' })
  put(extent, { ...feed, ...now })
  expect([await finds('lamp'), await finds('shoe')]).toEqual([false, true])
})

it('sees a change while the group has no feed yet', async () => {
  const { put, finds } = await following({ hasFeed: false })
  put(items, { ...lamp, quantity: 0 })
  expect(await finds('lamp')).toBe(false)
})

it('sees a change from just before the feed began', async () => {
  const { put, finds } = await following({ hasFeed: false, count: 1_200 })
  put(items, { ...lamp, quantity: 0 })
  put(extent, feed)
  expect(await finds('lamp')).toBe(false)
})
