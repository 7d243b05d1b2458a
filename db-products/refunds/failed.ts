/**
 * Refunds that have not reached the buyer. If the payment service has *declined* one, the order
 * still owes the money (count.ts), and somebody can try again. If one has *bounced*, the order has
 * counted it already.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { orderLimits, repaymentOutcomes } from '../../common/orders/orders.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { putOrder, putOwing } from '../fulfilment/changes.ts'
import { decidersOrder, findDecidersOrder, unlessByOperator } from '../orders/access.ts'
import { mailBounceEnded, mailFailure } from '../orders/mails.ts'
import { orderReply, type OrderView, viewOf } from '../orders/messages.ts'
import { bouncedIn, debtOf, isNoDebt, totalOf } from '../orders/money/amounts.ts'
import {
  mayBeRefunded,
  openGuessOf,
  type RefundLabels,
  tooManyRefunds,
  withRepayment,
} from '../orders/money/due.ts'
import { type Rules, rulesOf } from '../orders/money/versions.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { serialNumber } from '../stores/access.ts'
import { refunding } from './decide.ts'

const ofDebt = decidersOrder
  .extend({
    isPaidElsewhere: z.boolean(),
    reference: unlessEmpty(field.text(orderLimits.reference)),
  })
  .refine(({ isPaidElsewhere, reference }) => isPaidElsewhere || reference === undefined, {
    path: ['reference'],
    error: 'is only for a refund that was paid elsewhere',
  })

const bounce = z.object({
  orderId: serialNumber,
  bounceId: z.string().regex(/^\w{1,255}$/),
  outcome: z.enum(repaymentOutcomes).exclude(['failed']),
  amount: integer(0, AMOUNT_MAX),
  text: field.textOrNone(orderLimits.reason),
})

export const failureCalls = {
  /** Makes due again what the order owes, or records that it was paid in another way. */
  repeatRefunds: command('repeatRefunds', {
    ...refunding,
    callersWith: (named) => (named.isPaidElsewhere ? onlyOperator : unlessByOperator(named)),
    shape: ofDebt,
    apply: repeatRefunds,
    reply: orderReply,
  }),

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

const no = (message: string): Outcome<never> => refuse('NOT_REFUNDABLE', { message })

const bounced = ({ id }: SellerOrderRow): string =>
  `A refund of order ${id} has come back to Stripe. The operator finds it among the payment problems.`

async function repeatRefunds(
  { isPaidElsewhere: isRecorded, reference: text, ...named }: z.output<typeof ofDebt>,
  tables: TableSession,
  atMs: number,
): Promise<Outcome<OrderView>> {
  const found = await findDecidersOrder(named, tables)
  if (!found.ok) return found
  const order = found.value
  const debt = debtOf(order)
  if (isNoDebt(debt)) {
    const hasBounced = bouncedIn(order.repayments ?? []) > 0
    if (order.at_pickup) return no(`Nothing of order ${order.id} is to be handed back.`)
    return no(hasBounced ? bounced(order) : `No refund of order ${order.id} has failed.`)
  }
  // For the seller of a pickup, to repay is to record that the money was handed back.
  const isPaidElsewhere = isRecorded || (order.at_pickup !== null && named.sellerId !== undefined)
  if (order.at_pickup && !isPaidElsewhere) {
    return no(`The seller of order ${order.id} has this money, and hands it back.`)
  }
  if (!isPaidElsewhere && openGuessOf(order)) return no(mayBeRefunded)
  const tooMany = tooManyRefunds(order)
  if (tooMany) return refuse('NOT_REFUNDABLE', tooMany)
  const amount = totalOf(order, debt)
  const rules = await rulesOf(tables)
  const recorded = { outcome: 'recorded', amount, text: text ?? '', atMs } as const
  const noted = isPaidElsewhere ? rules.withRecordedPayment(order, recorded) : order
  const due = withDebtDue(noted, rules, isPaidElsewhere)
  return await viewOf(await putOwing(due, tables), tables)
}

/** Lists all that the order owes from failed refunds as one new refund. */
export function withDebtDue(
  order: SellerOrderRow,
  { withDue }: Rules,
  isPaidElsewhere = false,
): SellerOrderRow {
  const debt = debtOf(order)
  const labels: RefundLabels = {
    kind: debt.lines.length > 0 ? 'units' : 'amount',
    isRestocked: false,
    reason: order.at_pickup
      ? 'The seller has handed this back.'
      : 'An earlier refund of this has failed.',
    ...(isPaidElsewhere && { isPaidElsewhere }),
  }
  return withDue(order, labels, debt)
}

/**
 * A refund that the provider has accepted can come back days later, such as from a closed card. The
 * seller has paid for it, so no books change: the marketplace has the money, and its operator pays
 * it again. The order only tells its buyer so.
 */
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
