/** What tells this marketplace's payments at Stripe from those of others (decision 0080). */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'

const restoreCounter = 'restored at'

/** A count would repeat if one backup is restored twice. */
export async function noteRestoreTime(atMs: number, tables: TableSession): Promise<void> {
  if (!(await isGroupAt(25, tables))) return
  const value = Math.max((await lastNumber(restoreCounter, tables)) + 1, atMs)
  tables.put(counters, { name: restoreCounter, value })
}
