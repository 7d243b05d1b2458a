/** The commands that end an order other than at a till: for its seller, or after its refund. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { orderEndings, orderNumber } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { deductOwed } from '../items/stock.ts'
import { plus } from '../items/units.ts'
import { orderAt } from '../orders/access.ts'
import { withParts } from '../orders/units.ts'
import { force, serialNumber } from '../stores/access.ts'
import { jsonReply } from '../stores/messages.ts'
import { takeBack, unassigned, unitsOf } from '../stores/orders.ts'
import { updateStore } from '../stores/shelves.ts'
import { isOpen, isRestored, type StoreOrderRow, storeOrders } from '../stores/tables.ts'
import { askStores, dropUnaccepted, fateConflict } from './ask-stores.ts'
import { cancel, deliver, putDelivered, routeSome } from './parts.ts'
import { deliverAgain } from './restored.ts'
import { waitingProblem } from './units.ts'

const ending = z.object({
  sellerId: field.accountId,
  id: serialNumber,
  state: z.enum(orderEndings),
  force,
  /** Since version 31. False: cancelled units leave the stock. */
  restock: z.boolean().optional(),
})

export const endingCalls = {
  endOrder: command('endOrder', {
    callers: ['sellers'],
    route: 'seller',
    refusals: ['ORDER_NOT_FOUND'],
    shape: ending,
    apply: endOrder,
    reply: jsonReply,
  }),

  /** The refund of this order has ended. A repeat changes nothing. */
  closeStoreOrder: command('closeStoreOrder', {
    mustApply: true,
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({ id: serialNumber }),
    async apply({ id }, tables) {
      const order = await tables.get(storeOrders, { id })
      if (order?.state === 'refunding') tables.put(storeOrders, { ...order, state: 'cancelled' })
      return succeed({})
    },
    reply: jsonReply,
  }),
}

const nameOf = ({ id, order_id }: StoreOrderRow): string =>
  `Order ${orderNumber({ id, orderId: order_id ?? id })}`

async function endOrder(
  { sellerId, id, state, force: isForced, restock }: z.output<typeof ending>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const order = await tables.get(storeOrders, { id })
  if (order?.seller_id !== sellerId || !isOpen(order)) {
    return refuse('ORDER_NOT_FOUND', { message: `You have no open order ${id}` })
  }
  if (state === 'delivered') return await noteDelivery(order, tables, groupTimeMs)
  if (state === 'waiting') return await resume(order, tables, groupTimeMs)
  // Before 0.6.0, a seller ends an order without asking its till, and its units go back on sale.
  const needsTill = order.state === 'accepted' && (await isGroupAt('0.6.0', tables))
  const isRestocked = restock !== false || !(await isGroupAt('0.6.0', tables))
  if (needsTill && !isForced) return await askTill(order, isRestocked, tables)
  const isUnplaced = !isRestocked && order.state === 'waiting'
  const message = isUnplaced ? await waitingProblem(order.lines, tables) : undefined
  if (message !== undefined) return refuse('ORDER_NOT_FOUND', { message })
  await takeBack(order, tables)
  tables.put(storeOrders, { ...order, ...(await cancel(order, 'seller', tables, isRestocked)) })
  if (isRestocked) await deductOwed(order.lines, tables)
  if (needsTill && order.order_id !== null) await dropUnaccepted(order.order_id, tables)
  return succeed({})
}

/** A sale at a portal has no order that could keep the request. */
async function askTill(
  part: StoreOrderRow,
  isRestocked: boolean,
  tables: TableSession,
): Promise<Outcome<object>> {
  if (part.order_id === null) {
    const message =
      `Store ${part.store_id} has accepted order ${part.id}, and may have handed it over. ` +
      'Ask its cashier to refuse it, or force the cancellation'
    return refuse('ORDER_NOT_FOUND', { message })
  }
  const placed = await withParts(await orderAt(part.order_id, tables), tables)
  const wanted = { lines: plus(part.lines), by: 'seller', reason: '', isRestocked } as const
  const message = await fateConflict(placed, wanted, tables)
  if (message !== undefined) return refuse('ORDER_NOT_FOUND', { message })
  await askStores(placed, wanted, tables)
  return succeed({ isRequested: true })
}

/** For a store, the seller may say it only after a restore, because its till may not. */
async function noteDelivery(
  order: StoreOrderRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  if (order.state === 'warehouse') await putDelivered(order, tables, groupTimeMs)
  else if (!isRestored(order)) {
    const message = `${nameOf(order)} is for a store to deliver, not for your warehouse`
    return refuse('ORDER_NOT_FOUND', { message })
  } else if (order.store_id !== null) await deliver(order, tables, groupTimeMs)
  else {
    const from = { store_id: null, offer: 0, handed: unitsOf(order.lines) }
    await deliverAgain(order, from, tables, groupTimeMs)
  }
  return succeed({})
}

/** The seller knows that nobody has delivered a restored order. Its time limits begin anew. */
async function resume(
  order: StoreOrderRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  if (!isRestored(order)) {
    const message = `${nameOf(order)} is not held up by a restore, and goes on by itself`
    return refuse('ORDER_NOT_FOUND', { message })
  }
  const usual = { ...order, setback: null, placed_at_ms: groupTimeMs }
  if (order.state === 'waiting' || order.state === 'offered') {
    await takeBack(order, tables)
    await routeSome([{ ...usual, ...unassigned }], tables, groupTimeMs)
    return succeed({})
  }
  tables.put(storeOrders, usual)
  if (order.store_id !== null) await updateStore(order.store_id, () => ({}), tables)
  return succeed({})
}
