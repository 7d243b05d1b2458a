/** What the refund of a sale does to the parts that were to deliver it. */
import { unitsIn } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { SaleRow } from '../sales/tables.ts'
import {
  listAtStore,
  ordersSql,
  putBackOnSale,
  selectOrders,
  setAside,
  unassigned,
} from './orders.ts'
import { split } from './routing.ts'
import { type StoreOrderRow, storeOrders } from './tables.ts'

/**
 * Shrinks the open parts of a refunded sale to at most `owed` units. Those that leave are for sale
 * again, unless the warehouse had them: it may have sent them already.
 */
export async function dropRefunded(
  { purchase_id, serial }: SaleRow,
  owed: number,
  tables: TableSession,
): Promise<{ readonly backOnSale: number; readonly stillOpen: number }> {
  const orders = await selectOrders(ordersSql.ofPurchase, purchase_id, tables)
  const open = unitsIn(
    orders.flatMap(({ lines }) => lines.filter((line) => line.serial === serial)),
  )
  const stillOpen = Math.min(open, owed)
  let [left, backOnSale] = [open - stillOpen, 0]
  // A till may have handed over what it has accepted. Rows without an order keep the older rule.
  const isLast = ({ state, order_id }: StoreOrderRow) => state === 'accepted' && order_id !== null
  for (const order of orders.toSorted((a, b) => Number(isLast(a)) - Number(isLast(b)))) {
    const [dropped, kept] = split(order.lines, new Map([[serial, left]]))
    if (dropped.length === 0) continue
    left -= unitsIn(dropped)
    if (order.store_id !== null) await setAside(order.store_id, dropped, -1, tables)
    await listAtStore({ ...order, lines: kept }, tables)
    if (order.state !== 'warehouse') {
      await putBackOnSale(dropped, tables)
      backOnSale += unitsIn(dropped)
    }
    const cancelled = { ...order, ...unassigned, state: 'cancelled', setback: 'refunded' } as const
    tables.put(storeOrders, kept.length === 0 ? cancelled : { ...order, lines: kept })
  }
  return { backOnSale, stillOpen }
}
