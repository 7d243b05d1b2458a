/** The REST operations for a seller's shipping terms, shipments, returns and refunds. */
import { z } from 'zod'
import { setupSteps } from '../../common/office/settings.ts'
import { recipientLimits } from '../../common/orders/address.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import * as field from '../../roles/api/fields.ts'
import { listOrders } from '../../roles/operations/orders.ts'
import {
  formText,
  orderFilters,
  orderParams,
  orderUnits,
  optionalFormText,
  refundOfOrder,
  refundOfReturn,
  refundsOnlyIfRefunded,
} from '../../roles/api/order-fields.ts'
import { order, shippingTerms } from '../../roles/api/orders.ts'
import { newTerms } from '../api/shipping-fields.ts'

const write = { tag: 'Orders', session: true, idempotent: true } as const

export const findOrders = defineOperation({
  ...listOrders,
  summary: 'List your orders',
  query: orderFilters
    .extend({
      id: z
        .preprocess(
          (value) => (typeof value === 'string' ? [value] : value),
          z
            .array(field.orderId)
            .max(orderLimits.atOnce, { error: `must be given at most ${orderLimits.atOnce} times` })
            .optional(),
        )
        .optional()
        .meta({ description: 'Only the orders with these numbers: `id=12&id=15`.' }),
      delivery: z
        .literal('pickup', { error: 'must be pickup' })
        .optional()
        .meta({ description: 'Only those that buyers collect. It needs `state=open`.' }),
      name: formText([1, recipientLimits.name], 'ada')
        .optional()
        .meta({
          description:
            'Only those with this pickup code, or with these words in the name of their collector ' +
            'or recipient. A page may be short or empty: only `next: null` marks the last.',
        }),
      sort: z
        .enum(['newest', 'oldest'], { error: 'must be newest or oldest' })
        .optional()
        .meta({ description: 'Which come first. Without it: the newest.' }),
    })
    .refine(({ delivery, state }) => delivery === undefined || state === 'open', {
      path: ['delivery'],
      error: 'needs state=open',
    }),
})

export const tracking = {
  carrier: optionalFormText(orderLimits.carrier, 'USPS'),
  trackingNumber: optionalFormText(orderLimits.trackingNumber, '9400 1000 0000 0000 0000 00'),
}

export const shipOrder = defineOperation({
  ...write,
  method: 'post',
  path: '/v1/orders/{id}/shipments',
  id: 'shipOrder',
  summary: 'Say that units have left, or that the buyer has collected them from you',
  description:
    'You can also ship units that wait for a store or are offered to one, if your warehouse ' +
    'has them. Those that a store has accepted are for its till to hand over.',
  params: orderParams,
  body: z.strictObject({
    lines: orderUnits.meta({ description: 'Without it: all that you can ship.' }),
    ...tracking,
  }),
  replies: { 201: { description: 'The order, with its new shipment last', schema: order } },
  problems: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
})

const changed = { 200: { description: 'The order', schema: order } } as const

export const correctShipment = defineOperation({
  ...write,
  method: 'put',
  path: '/v1/orders/{id}/shipments/{number}/tracking',
  id: 'correctShipment',
  summary: "Correct a shipment's carrier and tracking number",
  description: 'Shipments are numbered from 1. The buyer gets an email.',
  params: orderParams.extend({ number: field.shipmentNumber }),
  body: z.strictObject(tracking),
  replies: changed,
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION', 'IDEMPOTENCY_MISMATCH'],
})

export const markReady = defineOperation({
  ...write,
  method: 'post',
  path: '/v1/orders/{id}/ready',
  id: 'markReady',
  summary: 'Say that the buyer can collect a pickup',
  description: 'The buyer gets an email.',
  params: orderParams,
  replies: changed,
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION', 'IDEMPOTENCY_MISMATCH'],
})

export const endPickup = defineOperation({
  ...write,
  method: 'post',
  path: '/v1/orders/{id}/no-show',
  id: 'endPickup',
  summary: 'End a pickup that nobody has collected',
  description:
    'Only once its `pickupWait` is `overdue`. Its open units are cancelled, refunded and for sale ' +
    'again. Perishable ones are not for sale again, and if they were paid, they count as shipped ' +
    'and are not refunded. Units that a store has accepted end when its till agrees.',
  params: orderParams,
  replies: changed,
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
})

export const declineCancellation = defineOperation({
  ...write,
  method: 'post',
  path: '/v1/orders/{id}/cancellation/decline',
  id: 'declineCancellation',
  summary: "Decline a buyer's request to cancel a pickup that is ready",
  description:
    'Only if its `pickup` has `cancelsByRequest`. The buyer gets an email, and cannot ask again. ' +
    'To grant the request, cancel its units.',
  params: orderParams,
  body: z.strictObject({ reason: optionalFormText(orderLimits.reason, 'The cake is baked.') }),
  replies: changed,
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION', 'IDEMPOTENCY_MISMATCH'],
})

export function decideReturn(currency: string) {
  return defineOperation({
    ...write,
    method: 'patch',
    path: '/v1/orders/{id}/returns/{number}',
    id: 'decideReturn',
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
    replies: changed,
    problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE', 'IDEMPOTENCY_MISMATCH'],
  })
}

export function refundOrder(currency: string) {
  return defineOperation({
    ...write,
    method: 'post',
    path: '/v1/orders/{id}/refunds',
    id: 'refundOrder',
    summary: 'Refund units of an order, shipping, or an amount',
    description: 'The money follows within seconds. No line gives more than its `refundable`.',
    params: orderParams,
    body: refundOfOrder(field.price(currency)),
    replies: changed,
    problems: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE', 'IDEMPOTENCY_MISMATCH'],
  })
}

export const repeatRefunds = defineOperation({
  ...write,
  method: 'post',
  path: '/v1/orders/{id}/repayment',
  id: 'repeatRefunds',
  summary: 'Try again to pay what an order has `owed`, because a refund has failed',
  description:
    'The order has `refunding` until the outcome is known. If it fails again, it has `owed`. ' +
    'For an order with `atPickup`, this records that you have handed the money back.',
  params: orderParams,
  replies: changed,
  problems: ['ORDER_NOT_FOUND', 'NOT_REFUNDABLE', 'IDEMPOTENCY_MISMATCH'],
})

const ofShipping = {
  path: '/v1/shipping',
  tag: 'Orders',
  session: true,
  replies: { 200: { description: 'Your terms', schema: shippingTerms } },
} as const

export const showShipping = defineOperation({
  ...ofShipping,
  method: 'get',
  id: 'showShipping',
  summary: 'Show your shipping terms. Until you set any, you ship anywhere for free',
})

const setup = z
  .object({
    missing: z.array(z.enum(setupSteps)).meta({
      description: 'Any terms that you have saved count, also "anywhere for free".',
    }),
    isRequired: z.boolean().meta({
      description: 'The operator keeps your items off sale while anything is missing.',
    }),
  })
  .meta({ id: 'Setup' })

export type SetupBody = z.infer<typeof setup>

export const showSetup = defineOperation({
  method: 'get',
  path: '/v1/setup',
  id: 'showSetup',
  tag: 'Orders',
  summary: 'Show whether you still lack shipping terms or legal details',
  session: true,
  replies: { 200: { description: 'What is missing', schema: setup } },
})

export function setShipping(currency: string) {
  return defineOperation({
    ...ofShipping,
    method: 'put',
    id: 'setShipping',
    summary: 'Replace your shipping terms',
    description:
      'Buyers who have seen a lower shipping cost must accept the new one before they buy. Orders keep ' +
      'the terms of their purchase, but open pickups get a new address or new hours, with an email.',
    idempotent: true,
    body: newTerms(currency),
    problems: ['STORE_NOT_FOUND', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
  })
}
