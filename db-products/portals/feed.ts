/** Clients and their orders as the feed shows them. */
import { idOfKey } from '../../common/businesses.ts'
import { itemId } from '../../common/ids.ts'
import { fieldsIn } from '../items/feed.ts'
import { type ClientRow, type OrderRow, totalOfOrder } from './tables.ts'

export type ShownClient = ReturnType<typeof showClient>
export type ShownOrder = ReturnType<typeof showOrder>

export function showClient({ id, fields }: ClientRow) {
  return { ...idOfKey(id), fields: fieldsIn(fields) }
}

export function showOrder(order: OrderRow, currency: string) {
  return {
    ...idOfKey(order.id),
    clientId: idOfKey(order.client_id).id,
    state: order.state,
    purchaseId: order.purchase_id,
    lines: order.lines.map(({ productId, category, serial, name, quantity, price }) => ({
      productId,
      itemId: itemId(category, serial),
      name,
      quantity,
      price: { amount: price, currency },
    })),
    total: { amount: totalOfOrder(order.lines), currency },
    fields: fieldsIn(order.fields),
  }
}
