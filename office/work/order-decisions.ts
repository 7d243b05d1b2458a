/** What the operator decides about an order: a refund, a return, a failed refund, a lost dispute. */
import { z } from 'zod'
import { AMOUNT_MAX, formatMoney } from '../../common/money.ts'
import { postageChoice } from '../../common/orders/never-came.ts'
import { disputeBearers, orderLimits } from '../../common/orders/orders.ts'
import type { OrderReply__Output } from '../../db-products/api.ts'
import * as field from '../../roles/api/fields.ts'
import {
  optionalFormText,
  refundOfOrder,
  refundOfReturn,
  refundsOnlyIfRefunded,
} from '../../roles/api/order-fields.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { typedMoney } from '../../roles/cli/items.ts'
import { followRetry, sayWhereOutcomeIs } from '../../roles/cli/orders/refund-outcome.ts'
import { printResult } from '../../roles/cli/output.ts'
import type { WriteContext } from '../../roles/server/groups.ts'
import { orderIn } from '../../roles/server/order-bodies.ts'
import { type ManagedOrderBody, order } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { commandFor } from '../cli/command.ts'
import type { Connection } from '../cli/connection.ts'
import { type Entry, finishing, withAuditLog } from './audit-log.ts'
import { operationsOf } from './define.ts'
import type { OfficeCall } from './office.ts'
import { getOrder, orderArgument, orderBodies, orderText } from './orders.ts'
import { refuseRepeat, unitsNote } from './repeated-refund.ts'

const define = operationsOf('Purchases and orders')

const amount = field
  .integer(1, AMOUNT_MAX)
  .meta({ description: 'In minor units.', examples: [300] })

const orderRefund = refundOfOrder(amount).safeExtend({ again: requests.again })

const verdict = z
  .strictObject({
    state: z.enum(['refunded', 'declined'], { error: 'must be refunded or declined' }),
    verdict: optionalFormText(orderLimits.reason, 'The photo shows the crack.').meta({
      description: 'The buyer and the seller see it.',
    }),
    ...refundOfReturn(amount),
  })
  .refine(...refundsOnlyIfRefunded)

const repayment = z
  .strictObject({
    isPaidElsewhere: requests.flag.default(false).meta({
      description: 'The buyer has got the money in another way. So it is only recorded.',
    }),
    reference: optionalFormText(orderLimits.reference, 'Bank transfer 2027-0142').meta({
      description: 'Of that other payment. The buyer and the seller see it.',
    }),
  })
  .refine(({ isPaidElsewhere, reference }) => isPaidElsewhere || reference === '', {
    path: ['reference'],
    error: 'needs isPaidElsewhere',
  })

const dispute = z.strictObject({
  borneBy: z.enum(disputeBearers, { error: 'must be seller, marketplace or other-order' }),
})

export type OrderRefundRequest = Partial<z.output<typeof orderRefund>>
type RepaymentRequest = Partial<z.output<typeof repayment>>

type Write = { readonly context: WriteContext; readonly orderId: number }

type Decision = Pick<Entry, 'action' | 'note'> & {
  readonly orderId: number
  readonly mayRepeat?: boolean
}

/** Words for the buyer and the seller stay at the order, where deleting an account erases them. */
async function decide(
  call: OfficeCall,
  { orderId, mayRepeat = true, ...named }: Decision,
  send: (write: Write) => Promise<OrderReply__Output>,
): Promise<ManagedOrderBody> {
  const entry = { ...named, subject: `order ${orderId}` }
  const reply = await withAuditLog(call, entry, async (begun) => {
    if (!mayRepeat) await refuseRepeat(call, entry, begun)
    return await send({ context: begun.context('order'), orderId })
  })
  const [body] = await finishing('It is decided.', () => orderBodies(call, [orderIn(reply)]))
  return body as ManagedOrderBody
}

function amountText({ office: { config } }: OfficeCall, amount: number): string {
  return formatMoney({ amount, currency: config.currency }, config.currencyDecimals)
}

const ofMoney = {
  params: requests.numbered,
  answer: order,
  problems: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE'],
} as const

export const refundOrder = define({
  ...ofMoney,
  route: 'POST /v1/orders/{id}/refunds',
  summary: 'Refund units of an order, shipping, or an amount',
  description: 'The money follows within seconds. To end a late order, refund its open units.',
  body: orderRefund,
  problems: [...ofMoney.problems, 'ALREADY_REFUNDED'],
  run(call, { id: orderId, ...request }) {
    const {
      shipped = [],
      open = [],
      postage = 0,
      amount = 0,
      amounts = [],
      again: mayRepeat = false,
      ...fields
    } = request
    const ofLines = amounts.reduce((sum, one) => sum + one.amount, 0)
    const named = amounts.length > 1 ? `${amounts.length} lines` : amounts[0]?.itemId
    const note = [
      ...unitsNote([...shipped, ...open]),
      ...(postage > 0 ? [`${amountText(call, postage)} of postage`] : []),
      ...(amount > 0 ? [amountText(call, amount)] : []),
      ...(ofLines > 0 ? [`${amountText(call, ofLines)} of ${named}`] : []),
    ].join(', ')
    return decide(call, { orderId, action: 'refund order', note, mayRepeat }, (write) => {
      const refund = { ...write, shipped, open, postage, amount, amounts, ...fields }
      return call.office.products.refundOrder(refund, call.withDeadline())
    })
  },
})

const returnArguments = {
  id: orderArgument,
  number: { as: '<return>', help: 'its number in the order' },
}

const verdictHelp = 'why; the buyer and the seller see it'

export const decideReturn = define({
  route: 'PATCH /v1/orders/{id}/returns/{number}',
  summary:
    'Refund or decline a return that is open, or refund one that was declined or paid in part',
  params: requests.numbered.extend({ number: requests.id }),
  body: verdict,
  answer: order,
  problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE'],
  run(
    call,
    { id: orderId, number, state: stage, verdict: words, amount = 0, withPostage, restock },
  ) {
    const action = stage === 'refunded' ? 'accept return' : 'refuse return'
    return decide(call, { orderId, action, note: `return ${number}` }, (write) => {
      const answer = {
        ...write,
        number,
        stage,
        words,
        amount,
        ...postageChoice(withPostage),
        restock,
      }
      return call.office.products.answerReturn(answer, call.withDeadline())
    })
  },
  command: {
    name: 'decline-return',
    description: 'decline a return for good',
    arguments: returnArguments,
    flags: { verdict: verdictHelp },
    input: () => ({ state: 'declined' }) as const,
    print: orderText,
  },
})

export const showCommand = (id: number): string => `./agora decide show ${id}`

export const refundReturnCommand = commandFor(decideReturn, {
  name: 'refund-return',
  description: 'refund a return, even one that is declined or paid in part',
  arguments: returnArguments,
  flags: {
    verdict: verdictHelp,
    restock: 'put the units back on sale',
    withPostage: {
      as: '--postage',
      help: 'refund the shipping, too; the default if nothing of the order came',
    },
    noPostage: 'keep the shipping, even if nothing came',
    amount: {
      as: '--amount <amount>',
      parse: String,
      help: 'refund this instead of the price. The buyer keeps the units, so --restock is refused',
    },
  },
  input: ({ amount }: { readonly amount?: string; readonly noPostage?: boolean }, connection) => ({
    state: 'refunded' as const,
    amount: amount === undefined ? undefined : typedMoney(amount, connection).amount,
  }),
  print(decided, connection, { id }) {
    printResult(connection, decided, orderText(decided, connection))
    sayWhereOutcomeIs(connection, showCommand(id))
  },
})

export const repeatRefunds = define({
  ...ofMoney,
  route: 'POST /v1/orders/{id}/repayment',
  summary: 'Pay what an order still owes, because a refund has failed',
  description:
    'The order has `refunding` until the outcome is known. If it fails again, it has `owed`.',
  body: repayment,
  run(call, { id: orderId, isPaidElsewhere, reference }) {
    const action = isPaidElsewhere ? 'record refund as paid' : 'try refund again'
    return decide(call, { orderId, action }, (write) =>
      call.office.products.repeatRefunds(
        { ...write, isPaidElsewhere, reference },
        call.withDeadline(),
      ),
    )
  },
  command: {
    name: 'retry-refund',
    description: 'try again to pay a refund that has failed, and wait for the outcome',
    arguments: { id: orderArgument },
    flags: {
      isPaidElsewhere: {
        as: '--paid-elsewhere',
        help: 'only record it: the buyer has got the money in another way',
      },
      reference: 'of that other payment; the buyer and the seller see it',
    },
    action: retry,
  },
})

export const decideDispute = define({
  ...ofMoney,
  route: 'POST /v1/orders/{id}/dispute',
  summary: 'Decide who bears a lost dispute',
  description:
    "The seller's share is taken like a refund, with a credit note. The rest is paid out.",
  body: dispute,
  run(call, { id: orderId, borneBy }) {
    const note = borneBy === 'other-order' ? 'it was for another order' : `the ${borneBy} bears it`
    return decide(call, { orderId, action: 'decide dispute', note }, (write) =>
      call.office.products.decideDispute({ ...write, borneBy }, call.withDeadline()),
    )
  },
  command: {
    name: 'dispute',
    description: "say who bears a lost dispute, or a refund in Stripe's Dashboard",
    arguments: { id: orderArgument, borneBy: { as: '<bearer>' } },
    print: orderText,
  },
})

async function retry(
  connection: Connection,
  { id, ...request }: RepaymentRequest & { readonly id: number },
): Promise<void> {
  const { isPaidElsewhere, reference } = request
  if (reference !== undefined && !isPaidElsewhere) {
    throw new UsageError('--reference needs --paid-elsewhere.')
  }
  await followRetry(connection, {
    decided: await repeatRefunds.perform(connection.call(), { id, ...request }),
    getOrder: () => getOrder.perform(connection.call(), { id }),
    show: showCommand(id),
    isPaidElsewhere,
  })
}
