/** Notes whose places of pickup have changed. fulfilment/pickup-places.ts tells their orders. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'

/**
 * Rows of `counters`. `seller`: one whose orders wait, with the last order that is done. `turn`: the
 * seller of the last step. It exists while any seller waits, so an idle group needs no SQL.
 */
export const placeCounters = { seller: 'changed places of ', turn: 'changed places' } as const

/** After a new name, address or hours. All open orders of the seller are looked at again. */
export async function notePlacesChanged(sellerId: number, tables: TableSession): Promise<void> {
  if (!(await isGroupAt('0.6.0', tables))) return
  tables.put(counters, { name: `${placeCounters.seller}${sellerId}`, value: 0 })
  const turn = { name: placeCounters.turn }
  if (!(await tables.get(counters, turn))) tables.put(counters, { ...turn, value: 0 })
}
