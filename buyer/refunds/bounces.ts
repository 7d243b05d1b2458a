/** Tells an order that its refund has come back to Stripe (db-products/refunds/bounces.ts). */
import type { Deadline } from '../../common/deadline.ts'
import type { BouncedRefund } from '../../integrations/stripe/bounces.ts'
import { type Groups, unkeyedContext } from '../../roles/server/groups.ts'
import { findRefund } from '../../roles/server/refunds.ts'

/** How the operator has dealt with it. `text` is the reference of a payment in another way. */
export type Remedy = { readonly outcome: 'repeated' | 'recorded'; readonly text: string }

/** It does nothing for a refund that no order has decided. */
export async function noteBounce(
  { id: bounceId, refundId, purchaseId, amount, reason }: BouncedRefund,
  { customers, products }: Pick<Groups, 'customers' | 'products'>,
  { deadline, remedy }: { readonly deadline: Deadline; readonly remedy?: Remedy },
): Promise<void> {
  const refund = await findRefund(customers, refundId, deadline)
  const orderId = refund?.purchaseId === purchaseId ? refund.decision?.orderId : undefined
  if (!orderId) return
  const why = reason ? ` Stripe says: ${reason.replaceAll('_', ' ')}.` : ''
  const said = remedy ?? { outcome: 'bounced', text: `It could not be paid to the card.${why}` }
  const noted = { context: unkeyedContext(), orderId, bounceId, amount: amount.amount, ...said }
  await products.noteBounce(noted, { deadline })
}
