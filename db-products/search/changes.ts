/**
 * Notes which items have changed in a way that matters to search. The note is written together with
 * the change, and the index reads on from where it was (follower.ts). These tables are not part of
 * the replicated state: each database has its own.
 */
import { defineTable, type TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { type ItemRow, items } from '../tables.ts'

/** `changes`: the number of the latest change. `epoch` grows whenever all rows are replaced. */
export type Progress = { readonly one: boolean; readonly epoch: number; readonly changes: number }

export const progress = defineTable<Progress>()({
  name: 'search.progress',
  key: ['one'],
  columns: { one: 'boolean', epoch: 'bigint', changes: 'bigint' },
})

/** A ring: each change overwrites the one that came `changesKept` before it. */
export const changes = defineTable<{ slot: number; number: number; serial: number }>()({
  name: 'search.changes',
  key: ['slot'],
  columns: { slot: 'integer', number: 'bigint', serial: 'bigint' },
})

export const changesKept = 100_000

/** Stores an item that exists already. The index finds new ones by the counter of serials. */
export async function updateItem(item: ItemRow, tables: TableSession): Promise<void> {
  const before = await tables.get(items, item)
  tables.put(items, item)
  const isSame =
    before?.price === item.price &&
    before.quantity > 0 === item.quantity > 0 &&
    before.up - before.down === item.up - item.down
  if (isSame) return
  const latest = await progressIn(tables)
  const number = latest.changes + 1
  tables.put(changes, { slot: number % changesKept, number, serial: item.serial })
  tables.put(progress, { ...latest, changes: number })
}

export async function beginEpoch(tables: TableSession): Promise<void> {
  const latest = await progressIn(tables)
  tables.put(progress, { ...latest, epoch: latest.epoch + 1 })
}

/** With these rows in memory, the index sees without SQL that nothing has changed. */
export async function keepProgressInMemory(tables: TableSession): Promise<void> {
  await Promise.all([progressIn(tables), tables.get(counters, { name: 'item_serial' })])
}

async function progressIn(tables: TableSession): Promise<Progress> {
  return (await tables.get(progress, { one: true })) ?? { one: true, epoch: 0, changes: 0 }
}
