/** Tells tills of the changed items that had to wait (tellTills), when group time moves. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { itemAt, items } from '../items/tables.ts'
import { Step } from '../step.ts'
import { telling, TOLD_AT_ONCE, touchShelves } from './units.ts'

const ITEMS_AT_ONCE = 200

const untoldSql = `
  SELECT name, value AS serial FROM state.counters WHERE name > $1::text AND name < $1::text || '~'
  ORDER BY name LIMIT ${ITEMS_AT_ONCE}`

/** While items wait, the count of told shelves stays above its limit. So no other needs SQL. */
export async function tellMoreTills(tables: TableSession): Promise<void> {
  const told = await lastNumber(telling.told, tables)
  const isDone = told <= TOLD_AT_ONCE || (await tellSome(tables))
  if (told > 0 && isDone) tables.remove(counters, { name: telling.told })
}

/** True: none is left. */
async function tellSome(tables: TableSession): Promise<boolean> {
  const { rows } = await tables.select(untoldSql, [telling.item])
  const untold = rows as { name: string; serial: number }[]
  const step = await Step.begin(tables)
  let shelves = 0
  for await (const { name, serial } of step.through(items, untold)) {
    const item = await itemAt(serial, step)
    await touchShelves(item, tables)
    tables.remove(counters, { name })
    shelves += item.stores?.ids.length ?? 0
    if (shelves >= TOLD_AT_ONCE) return false
  }
  return !step.isFull && untold.length < ITEMS_AT_ONCE
}
