import type { Pool } from 'pg'
import { expect, it } from 'vitest'
import { RowCache } from '../../platform/postgres/tables/committed-rows.ts'
import { type AnyRow, type AnyTable, keyText } from '../../platform/postgres/tables/table-sql.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { items } from '../tables.ts'
import { changes, changesKept, progress } from './changes.ts'
import { IndexFollower } from './follower.ts'

/** A database with one lamp, and an index that has read it. */
async function following() {
  const rows = new RowCache()
  const put = (table: AnyTable, row: AnyRow) => rows.set(table, keyText(table, row), row)
  const follower = new IndexFollower({ rows, pool: {} as Pool })
  const finds = async (word: string) => {
    const index = await follower.catchUp()
    return index.best([word], { filters: {}, after: undefined, count: 5 }).ranks.length > 0
  }
  const shared = { serial: 1, keywords: [], category: 1, condition: 'new', up: 0, down: 0 }
  const lamp = { ...shared, name: 'lamp', price: 100, quantity: 1 }
  put(items, lamp)
  put(counters, { name: 'item_serial', value: 1 })
  put(progress, { one: true, epoch: 1, changes: 5 })
  expect(await finds('lamp')).toBe(true)
  return { put, finds, lamp }
}

it.each([
  ['is noted', { number: 6, serial: 1 }],
  ['was noted, and overwritten before it was read', { number: 6 + changesKept, serial: 2 }],
])('sees a change that %s', async (_, change) => {
  const { put, finds, lamp } = await following()
  put(items, { ...lamp, quantity: 0 })
  for (let later = 0; later < 500; later += 1) {
    put(changes, { ...change, slot: 6 + later, number: change.number + later })
  }
  put(progress, { one: true, epoch: 1, changes: change.number + 499 })
  expect(await finds('lamp')).toBe(false)
})

it.each([
  ['all rows were replaced', { epoch: 2, changes: 5 }],
  ['a shared database has gone backwards', { epoch: 1, changes: 4 }],
])('reads all items again when %s', async (_, now) => {
  const { put, finds, lamp } = await following()
  put(items, { ...lamp, name: 'shoe' })
  put(progress, { one: true, ...now })
  expect([await finds('lamp'), await finds('shoe')]).toEqual([false, true])
})
