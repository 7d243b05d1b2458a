/** The REST operations with which a seller ships orders, hands over pickups, and refunds. */
import { z } from 'zod'
import { postageChoice } from '../../common/orders/never-came.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import type { OrderReply__Output } from '../../db-products/api.ts'
import type { Reply } from '../../platform/http/operation.ts'
import * as field from '../../roles/api/fields.ts'
import {
  optionalFormText,
  orderParams,
  orderUnits,
  refundOfOrder,
  refundOfReturn,
  refundsOnlyIfRefunded,
} from '../../roles/api/order-fields.ts'
import { order, type OrderBody } from '../../roles/api/orders.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import type { WriteContext } from '../../roles/server/groups.ts'
import { replyWithOrder } from '../../roles/server/orders.ts'
import { inMinorUnits } from '../../roles/server/refunds.ts'
import type { BegunWrite, Call } from '../../roles/server/writes.ts'
import { tracking } from '../api/shipping-fields.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Orders')

const ofOrder = { step: 'order', params: orderParams } as const

const anyChange = {
  ...ofOrder,
  replies: { 200: { description: 'The order', schema: order } },
} as const

type Write = { readonly context: WriteContext; readonly orderId: number; readonly sellerId: number }

/** Sends a command about the order in the path, and answers with the changed order. */
async function change<Fields extends object>(
  call: Call & BegunWrite & { readonly params: { readonly id: number } },
  options: SellerServer,
  send: (write: Write & NoInfer<Fields>, by: Pick<Call, 'deadline'>) => Promise<OrderReply__Output>,
  fields: Fields,
): Promise<Reply<OrderBody>> {
  const { params, accountId: sellerId, context, deadline } = call
  const reply = await send({ context, orderId: params.id, sellerId, ...fields }, { deadline })
  return await replyWithOrder(reply, options, call)
}

export const shipOrder = define({
  ...ofOrder,
  route: 'POST /v1/orders/{id}/shipments',
  summary: 'Say that units have left, or that the buyer has collected them from you',
  description:
    'You can also ship units that wait for a store or are offered to one, if your warehouse ' +
    'has them. Those that a store has accepted are for its till to hand over.',
  body: z.strictObject({
    lines: orderUnits.meta({ description: 'Without it: all that you can ship.' }),
    ...tracking,
  }),
  replies: { 201: { description: 'The order, with its new shipment last', schema: order } },
  problems: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT'],
  async run(call, options) {
    const shipment = { ...call.body, lines: call.body.lines ?? [] }
    const reply = await change(call, options, options.groups.products.shipOrder, shipment)
    return { ...reply, status: 201 }
  },
})

export const correctShipment = define({
  ...anyChange,
  route: 'PUT /v1/orders/{id}/shipments/{number}/tracking',
  summary: "Correct a shipment's carrier and tracking number",
  description: 'Shipments are numbered from 1. The buyer gets an email.',
  params: orderParams.extend({ number: field.shipmentNumber }),
  body: z.strictObject(tracking),
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  run(call, options) {
    const corrected = { number: call.params.number, ...call.body }
    return change(call, options, options.groups.products.correctShipment, corrected)
  },
})

export const markReady = define({
  ...anyChange,
  route: 'POST /v1/orders/{id}/ready',
  summary: 'Say that the buyer can collect a pickup',
  description: 'The buyer gets an email.',
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  run: (call, options) => change(call, options, options.groups.products.markReady, {}),
})

export const endPickup = define({
  ...anyChange,
  route: 'POST /v1/orders/{id}/no-show',
  summary: 'End a pickup that nobody has collected',
  description:
    'Only once its `pickupWait` is `overdue`. Its open units are cancelled, refunded and for sale ' +
    'again. Perishable ones are not for sale again, and if they were paid, they count as shipped ' +
    'and are not refunded. Units that a store has accepted end when its till agrees.',
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION', 'QUANTITY_LIMIT'],
  run: (call, options) => change(call, options, options.groups.products.endPickup, {}),
})

export const declineCancellation = define({
  ...anyChange,
  route: 'POST /v1/orders/{id}/cancellation/decline',
  summary: "Decline a buyer's request to cancel a pickup that is ready",
  description:
    'Only if its `pickup` has `cancelsByRequest`. The buyer gets an email, and cannot ask again. ' +
    'To grant the request, cancel its units.',
  body: z.strictObject({ reason: optionalFormText(orderLimits.reason, 'The cake is baked.') }),
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  run: (call, options) =>
    change(call, options, options.groups.products.declineCancellation, call.body),
})

export const decideReturn = define.perServer(({ config: { currency } }) =>
  define({
    ...anyChange,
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
    run(call, options) {
      const { state: stage, answer: words, amount, withPostage, ...fields } = call.body
      return change(call, options, options.groups.products.answerReturn, {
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
    ...anyChange,
    route: 'POST /v1/orders/{id}/refunds',
    summary: 'Refund units of an order, shipping, or an amount',
    description: 'The money follows within seconds. No line gives more than its `refundable`.',
    body: refundOfOrder(field.price(currency)),
    problems: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE'],
    run(call, options) {
      const { shipped = [], open = [], ...fields } = inMinorUnits(call.body)
      const refund = { shipped, open, ...fields }
      return change(call, options, options.groups.products.refundOrder, refund)
    },
  }),
)

export const repeatRefunds = define({
  ...anyChange,
  route: 'POST /v1/orders/{id}/repayment',
  summary: 'Try again to pay what an order has `owed`, because a refund has failed',
  description:
    'The order has `refunding` until the outcome is known. If it fails again, it has `owed`. ' +
    'For an order with `atPickup`, this records that you have handed the money back.',
  problems: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE'],
  run: (call, options) => change(call, options, options.groups.products.repeatRefunds, {}),
})
