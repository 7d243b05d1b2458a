/** The commands that end an order other than at a till: for its seller, or after its refund. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { openOrderStates } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { serialNumber } from './access.ts'
import { jsonReply } from './messages.ts'
import { cancel, withdraw } from './orders.ts'
import { storeOrders } from './tables.ts'
import { addToItem } from './units.ts'

const ending = z.object({
  sellerId: field.accountId,
  id: serialNumber,
  state: z.enum(['delivered', 'cancelled']),
})

export const endingCalls = {
  endOrder: command('endOrder', {
    since: 8,
    callers: ['sellers'],
    route: 'seller',
    refusals: ['ORDER_NOT_FOUND'],
    shape: ending,
    apply: endOrder,
    reply: jsonReply,
  }),

  /** The customers group has the refund of this order now. A repeat changes nothing. */
  closeStoreOrder: command('closeStoreOrder', {
    since: 8,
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

/** The seller cancels an order, or has delivered one from the warehouse. */
async function endOrder(
  { sellerId, id, state }: z.output<typeof ending>,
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
