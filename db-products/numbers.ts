/** The numbers that a products group gives out: where they begin, and where after a restore. */
import { skipInSlot, slotStart } from '../common/product-groups.ts'
import type { TableSession } from '../platform/postgres/tables/tables.ts'
import { counters, lastNumber, nextNumber } from '../replication/state-machine/counters.ts'
import { items } from './items/tables.ts'

/**
 * They are seen outside their group, so no other group may give them out. `store_order` numbers
 * orders and their parts.
 */
const uniqueNumbers = ['item_serial', 'sale_serial', 'store', 'store_order']

/** Every group counts these from 1. Its other counters are quantities, and no ids. */
const ownNumbers = ['listing', 'offer', 'order']

export const idCounters: readonly string[] = [...uniqueNumbers, ...ownNumbers]

/** Moves the counters of a new group to its slot (common/product-groups.ts). */
export async function enterSlot(group: number, tables: TableSession): Promise<void> {
  if (group === 1 || (await lastNumber('item_serial', tables)) > 0) return
  for (const name of uniqueNumbers) await nextNumber(name, tables, slotStart(group))
}

export const versionsSql = 'UPDATE state.items SET version = version + $1'

/** Also for the versions of items, so that an entity tag of the lost time matches none. */
export async function skipNumbers(gap: number, tables: TableSession): Promise<void> {
  await tables.execute(versionsSql, [gap], [items])
  for (const name of idCounters) {
    tables.put(counters, { name, value: skipInSlot(await lastNumber(name, tables), gap) })
  }
}
