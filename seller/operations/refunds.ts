/** The REST operations with which a seller answers returns, and refunds an order. */
import { z } from 'zod'
import { postageChoice } from '../../common/orders/never-came.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import * as field from '../../roles/api/fields.ts'
import {
  optionalFormText,
  orderParams,
  refundOfOrder,
  refundOfReturn,
  refundsOnlyIfRefunded,
} from '../../roles/api/order-fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { inMinorUnits } from '../../roles/server/refunds.ts'
import type { SellerServer } from '../server/options.ts'
import { orderChange } from './pickups.ts'

const define = operationsOf<SellerServer>('Orders')

export const decideReturn = define.perServer(({ config: { currency } }) =>
  define({
    ...orderChange,
    route: 'PATCH /v1/orders/{id}/returns/{number}',
    summary: 'Accept, refund or decline a return',
    description:
      'With `accepted`, the answer tells the buyer how to send the goods, and you refund when ' +
      'they are back. A refund follows within seconds.',
    params: orderParams.extend({ number: field.returnNumber }),
    body: z
      .strictObject({
        state: z.enum(['refunded', 'declined', 'accepted'], {
          error: 'must be refunded, declined or accepted',
        }),
        ...refundOfReturn(field.price(currency)),
        answer: optionalFormText(orderLimits.reason, 'Thank you, it has arrived.'),
      })
      .refine(...refundsOnlyIfRefunded),
    problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE'],
    run(call, { changeOrder, groups }) {
      const { state: stage, answer: words, amount, withPostage, ...fields } = call.body
      return changeOrder(call, groups.products.answerReturn, {
        ...fields,
        stage,
        words,
        ...postageChoice(withPostage),
        number: call.params.number,
        amount: amount?.amount ?? 0,
      })
    },
  }),
)

export const refundOrder = define.perServer(({ config: { currency } }) =>
  define({
    ...orderChange,
    route: 'POST /v1/orders/{id}/refunds',
    summary: 'Refund units of an order, shipping, or an amount',
    description: 'The money follows within seconds. No line gives more than its `refundable`.',
    body: refundOfOrder(field.price(currency)),
    problems: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE'],
    run(call, { changeOrder, groups }) {
      const { shipped = [], open = [], ...fields } = inMinorUnits(call.body)
      const refund = { shipped, open, ...fields }
      return changeOrder(call, groups.products.refundOrder, refund)
    },
  }),
)

export const repeatRefunds = define({
  ...orderChange,
  route: 'POST /v1/orders/{id}/repayment',
  summary: 'Try again to pay what an order has `owed`, because a refund has failed',
  description:
    'The order has `refunding` until the outcome is known. If it fails again, it has `owed`. ' +
    'For an order with `atPickup`, this records that you have handed the money back.',
  problems: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE'],
  run: (call, { changeOrder, groups }) => changeOrder(call, groups.products.repeatRefunds, {}),
})
