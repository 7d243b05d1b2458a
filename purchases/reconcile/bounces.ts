/** Tells an order that its refund has come back to Stripe (db-products/refunds/failed.ts). */
import type { Deadline } from '../../common/deadline.ts'
import { parseItemId } from '../../common/ids.ts'
import { decidedBy } from '../../common/orders/decided-by.ts'
import type { BouncedRefund } from '../../integrations/stripe/bounces.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import { findRefund } from '../../roles/server/refunds.ts'
import { findPurchase, type OrderGroups, ordersOf } from './orders.ts'

/** How the operator has dealt with it. `text` is the reference of a payment in another way. */
export type Remedy = { readonly outcome: 'repeated' | 'recorded'; readonly text: string }

/** It does nothing for a refund that no order has decided. */
export async function noteBounce(
  { id: bounceId, refundId, purchaseId, amount, reason }: BouncedRefund,
  groups: OrderGroups,
  { deadline, remedy }: { readonly deadline: Deadline; readonly remedy?: Remedy },
): Promise<void> {
  const refund = await findRefund(groups.customers, refundId, deadline)
  if (refund?.purchaseId !== purchaseId || !refund.decision) return
  const purchase = await findPurchase(purchaseId, groups, deadline)
  const orders = (purchase ? await ordersOf(purchase, groups, deadline) : []).map((order) => {
    return { ...order, lines: order.lines.flatMap(({ itemId }) => parseItemId(itemId) ?? []) }
  })
  const orderId = decidedBy(refund.decision, orders, ({ sender }) =>
    refund.postage.some((one) => one.sender === sender),
  )?.id
  if (orderId === undefined) return
  const why = reason ? ` Stripe says: ${reason.replaceAll('_', ' ')}.` : ''
  const said = remedy ?? { outcome: 'bounced', text: `It could not be paid to the card.${why}` }
  const noted = { context: unkeyedContext(), orderId, bounceId, amount: amount.amount, ...said }
  await groups.products.noteBounce(noted, { deadline })
}
