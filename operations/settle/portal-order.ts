/** Settles an order at a portal whose products groups were restored from different moments. */
import { idOfKey } from '../../common/businesses.ts'
import type { PortalOrders } from '../../db-products/api.ts'
import type { PurchaseBooks } from '../audit/checks/books.ts'
import { newWrite, withDeadline } from '../cluster/office/calls.ts'
import type { Settling } from './steps.ts'

export const isPortalOrder = (id: string): boolean => /^order:\d+$/.test(id)

/** The first group decides. But another group ends a reservation only after such a decision. */
export async function* settlePortalOrder(
  { id: purchaseId, groups: [first, ...others] }: PurchaseBooks,
  orders: PortalOrders,
): Settling {
  if (others.length === 0) return
  const order = first?.order ?? null
  const { business = '', id } = idOfKey(order?.id ?? '')
  const name = business ? `${id} of ${business}` : id
  const hasEnded = (state: string) => others.some(({ reservation }) => reservation?.state === state)
  if (order?.state === 'open' && hasEnded('confirmed')) {
    await orders.put({ business, id, deliver: true, context: newWrite() }, withDeadline())
    yield `delivered the order ${name} again`
  } else if (order?.state === 'open' && hasEnded('released')) {
    await orders.delete({ business, id, context: newWrite() }, withDeadline())
    yield `cancelled the order ${name} again`
  }
  const groups = others.map((_, place) => place + 2)
  await orders.tellAgain({ purchaseId, orderId: order?.id ?? '', groups }, withDeadline())
  yield `told all products groups how ${order ? `the order ${name} stands` : 'the order has ended'}`
}
