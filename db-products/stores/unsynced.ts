/** Tells tills of the changed items that had to wait (notifyTills), when group time moves. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { itemAt, items } from '../items/tables.ts'
import { Step } from '../step.ts'
import { notifyCounters, NOTIFIED_AT_ONCE, touchShelves } from './shelves.ts'

const ITEMS_AT_ONCE = 200

/** A row of `counters`: the item at which the last step has ended. */
const lastNotified = 'last item told'

const unsyncedSql = `
  SELECT name, value AS serial FROM state.counters
  WHERE name > $1::text || $2::text AND name < $1::text || '~'
  ORDER BY name LIMIT ${ITEMS_AT_ONCE}`

/** While items wait, the count of notified shelves stays above its limit. So no other needs SQL. */
export async function notifyMoreTills(tables: TableSession): Promise<void> {
  const notified = await lastNumber(notifyCounters.notified, tables)
  const isDone = notified <= NOTIFIED_AT_ONCE || (await notifySome(tables))
  if (notified > 0 && isDone) tables.remove(counters, { name: notifyCounters.notified })
}

/** Steps go round, so items that change again and again hold up no others. True: none is left. */
async function notifySome(tables: TableSession): Promise<boolean> {
  const after = await lastNumber(lastNotified, tables)
  const { rows } = await tables.select(unsyncedSql, [notifyCounters.item, String(after)])
  const unsynced = rows as { name: string; serial: number }[]
  const step = await Step.begin(tables)
  let shelves = 0
  let count = 0
  for await (const { name, serial } of step.through(items, unsynced)) {
    const item = await itemAt(serial, step)
    await touchShelves(item, tables)
    tables.remove(counters, { name })
    shelves += item.stores?.ids.length ?? 0
    count += 1
    if (shelves >= NOTIFIED_AT_ONCE || count === ITEMS_AT_ONCE || step.isFull) {
      tables.put(counters, { name: lastNotified, value: serial })
      return false
    }
  }
  if (after > 0) tables.remove(counters, { name: lastNotified })
  return after === 0
}
