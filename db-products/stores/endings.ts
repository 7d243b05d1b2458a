/** How an order ends other than at a till: by its seller, or by a refund. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { openOrderStates } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { SaleRow } from '../items/tables.ts'
import type { CloseStoreOrder, EndOrder } from './commands.ts'
import {
  cancel,
  listAtStore,
  ordersSql,
  putBackOnSale,
  selectOrders,
  setAside,
  unassigned,
  withdraw,
} from './orders.ts'
import { split, unitsIn } from './routing.ts'
import { storeOrders } from './tables.ts'
import { addToItem } from './units.ts'

/** The seller cancels an order, or has delivered one from the warehouse. ORDER_NOT_FOUND. */
export async function endOrder(
  { sellerId, id, state }: EndOrder,
  tables: TableSession,
): Promise<Outcome<object>> {
  const order = await tables.get(storeOrders, { id })
  if (order?.seller_id !== sellerId || !openOrderStates.some((open) => open === order.state)) {
    return refuse('ORDER_NOT_FOUND', { message: `You have no open order ${id}` })
  }
  if (state === 'delivered') {
    const message = `Order ${id} is for a store to deliver, not for your warehouse`
    if (order.state !== 'warehouse') return refuse('ORDER_NOT_FOUND', { message })
    tables.put(storeOrders, { ...order, state })
    return succeed({})
  }
  if (order.store_id !== null) await withdraw(order, { why: 'seller', asksAgain: true }, tables)
  for (const { serial, quantity } of order.state === 'warehouse' ? order.lines : []) {
    await addToItem(serial, { waiting: quantity }, tables)
  }
  tables.put(storeOrders, { ...order, ...(await cancel(order, 'seller', tables)) })
  return succeed({})
}

/** The customers group has the refund of this order now. A repeat changes nothing. */
export async function closeStoreOrder(
  { id }: CloseStoreOrder,
  tables: TableSession,
): Promise<Outcome<object>> {
  const order = await tables.get(storeOrders, { id })
  if (order?.state === 'refunding') tables.put(storeOrders, { ...order, state: 'cancelled' })
  return succeed({})
}

/**
 * Shrinks the open orders of a sale to the units that are still paid for. Those that leave are for
 * sale again, unless the warehouse had them: it may have sent them already.
 */
export async function dropRefunded(
  { purchase_id, serial, quantity, refunded }: SaleRow,
  tables: TableSession,
): Promise<{ readonly backOnSale: number; readonly stillOpen: number }> {
  const orders = await selectOrders(ordersSql.ofPurchase, purchase_id, tables)
  const open = unitsIn(
    orders.flatMap(({ lines }) => lines.filter((line) => line.serial === serial)),
  )
  const stillOpen = Math.min(open, quantity - refunded)
  let [left, backOnSale] = [open - stillOpen, 0]
  for (const order of orders) {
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
