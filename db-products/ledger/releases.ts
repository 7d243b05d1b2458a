/** Makes money available when group time has passed the holding time of its shipment. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { orderAt } from '../orders/access.ts'
import { sellerOrders } from '../orders/tables.ts'
import { Step } from '../step.ts'
import { bookChanges, nextRelease } from './orders.ts'
import { orderBooks, type ReleaseRow, releases } from './tables.ts'

/** Every other command waits meanwhile. */
export const RELEASED_AT_ONCE = 100

export const earliestReleasesSql = `
  SELECT * FROM state.releases ORDER BY due_at_ms, order_id, shipment LIMIT ${RELEASED_AT_ONCE + 1}`

export async function releaseDue(
  tables: TableSession,
  groupTimeMs: number,
): Promise<'more' | 'done'> {
  if (((await lastNumber(nextRelease, tables)) || Infinity) > groupTimeMs) return 'done'
  const earliest = (await tables.select(earliestReleasesSql)).rows as ReleaseRow[]
  const due = earliest.slice(0, RELEASED_AT_ONCE).filter((one) => one.due_at_ms <= groupTimeMs)
  const keys = due.map((one) => ({ ...one, id: one.order_id }))
  await tables.prefetch(orderBooks, keys)
  const step = await Step.begin(tables)
  let released = 0
  for await (const { order_id, shipment } of step.through(sellerOrders, keys)) {
    tables.remove(releases, { order_id, shipment })
    await bookChanges(await orderAt(order_id, step), tables, { shipment, atMs: groupTimeMs })
    released += 1
  }
  const next = earliest[released]
  tables.put(counters, { name: nextRelease, value: next?.due_at_ms ?? 0 })
  return next !== undefined && next.due_at_ms <= groupTimeMs ? 'more' : 'done'
}

export const postponeReleasesSql = 'UPDATE state.releases SET due_at_ms = due_at_ms + $1'

/** Before group time jumps by `byMs`. */
export async function postponeReleases(tables: TableSession, byMs: number): Promise<void> {
  const earliest = await lastNumber(nextRelease, tables)
  if (earliest === 0) return
  await tables.execute(postponeReleasesSql, [byMs], [releases])
  tables.put(counters, { name: nextRelease, value: earliest + byMs })
}
