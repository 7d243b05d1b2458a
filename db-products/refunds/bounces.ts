/**
 * A refund that the provider has accepted can come back days later, such as from a closed card. The
 * seller has paid for it, so no books change: the marketplace has the money, and its operator pays
 * it again. The order only tells its buyer so.
 */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { orderLimits, repaymentOutcomes } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { putOrder } from '../fulfilment/changes.ts'
import { findDecidersOrder } from '../orders/access.ts'
import { mailBounceEnded, mailFailure } from '../orders/mails.ts'
import { withRepayment } from '../orders/money/due.ts'
import { serialNumber } from '../stores/access.ts'

const bounce = z.object({
  orderId: serialNumber,
  bounceId: z.string().regex(/^\w{1,255}$/),
  outcome: z.enum(repaymentOutcomes).exclude(['failed']),
  amount: integer(0, AMOUNT_MAX),
  text: field.textOrNone(orderLimits.reason),
})

export const bounceCalls = {
  /** Each bounce is noted once, and so is its end. A late call cannot open one that has ended. */
  noteBounce: command('noteBounce', {
    mustApply: true,
    callers: ['buyers'],
    callersWith: ({ outcome }) => (outcome === 'bounced' ? undefined : onlyOperator),
    route: 'order',
    refusals: ['ORDER_NOT_FOUND'],
    shape: bounce,
    apply: noteBounce,
    reply: () => ({}),
  }),
}

async function noteBounce(
  { orderId, ...noted }: z.output<typeof bounce>,
  tables: TableSession,
  atMs: number,
): Promise<Outcome<object>> {
  const found = await findDecidersOrder({ orderId }, tables)
  if (!found.ok) return found
  const known = found.value.repayments?.findLast(({ bounceId }) => bounceId === noted.bounceId)
  if (known && (known.outcome !== 'bounced' || noted.outcome === 'bounced')) return succeed({})
  const order = await putOrder(withRepayment(found.value, { ...noted, atMs }), tables)
  if (noted.outcome === 'bounced') await mailFailure(order, tables)
  else await mailBounceEnded(order, tables)
  return succeed({})
}
