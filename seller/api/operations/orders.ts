/** The REST operations for a seller's shipping terms, shipments, returns and refunds. */
import { z } from 'zod'
import { setupSteps } from '../../../common/office/settings.ts'
import { recipientLimits } from '../../../common/orders/address.ts'
import { countryProblem } from '../../../common/orders/countries.ts'
import { orderLimits } from '../../../common/orders/orders.ts'
import {
  OTHER_COUNTRIES,
  repeatedCountry,
  shippingLimits,
} from '../../../common/orders/shipping.ts'
import { defineOperation } from '../../../platform/http/operation.ts'
import * as field from '../../../roles/api/fields.ts'
import { listOrders } from '../../../roles/api/operations/orders.ts'
import {
  formText,
  orderFilters,
  orderParams,
  orderUnits,
  optionalFormText,
  refundOfOrder,
  refundOfReturn,
  refundsOnlyIfRefunded,
} from '../../../roles/api/order-fields.ts'
import { order, shippingTerms } from '../../../roles/api/orders.ts'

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
  description: 'Shipments are numbered from 1. The buyer gets a mail.',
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
  summary: 'Say that you have brought the units of a pickup to its store',
  description: 'The buyer gets a mail.',
  params: orderParams,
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
    summary: 'Refund units of an order, postage, or an amount',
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
    'The order has `refunding` until the outcome is known. If it fails again, it has `owed`.',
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

const countries = z
  .array(
    z
      .string({ error: 'must be a string' })
      .overwrite((code) => code.trim().toUpperCase())
      .refine(
        ...field.without((code) => (code === OTHER_COUNTRIES ? undefined : countryProblem(code))),
      )
      .meta({ examples: ['US'] }),
    { error: 'must be a list' },
  )
  .min(1, { error: 'must not be empty' })
  .meta({ description: 'Codes of ISO 3166-1, or `*` for all that no other zone names.' })

const list = <Entry extends z.ZodType>(entry: Entry, max: number) =>
  z
    .array(entry, { error: 'must be a list' })
    .max(max, { error: `must have at most ${max} entries` })

const pickup = z.strictObject({
  storeId: field.integer(1, Number.MAX_SAFE_INTEGER).meta({ examples: [3] }),
  where: optionalFormText(shippingLimits.whereLength, '12 Main Street, 9 to 5'),
  name: z
    .string()
    .optional()
    .meta({ description: 'Ignored, so that you can send back what you got.' }),
})

function newTerms(currency: string) {
  const amount = field.price(currency, 0)
  const zone = z.strictObject({
    countries,
    first: amount.meta({ description: 'The postage for the first unit of an order.' }),
    further: amount.meta({ description: 'For each further unit.' }),
    freeFrom: amount.nullish().meta({ description: 'Goods of this total are shipped for free.' }),
  })
  return z
    .strictObject({
      zones: list(zone, shippingLimits.zones).refine((zones) => !repeatedCountry(zones), {
        error: ({ input }) => `name ${repeatedCountry(input as z.output<typeof zone>[])} twice`,
      }),
      pickup: list(pickup, shippingLimits.pickup)
        .refine((all) => new Set(all.map(({ storeId }) => storeId)).size === all.length, {
          error: 'must name each store once',
        })
        .default([])
        .meta({ description: 'Your stores at which buyers can collect their orders, for free.' }),
    })
    .refine((terms) => terms.zones.length + terms.pickup.length > 0, {
      path: ['zones'],
      error: 'must not be empty without pickup. To ship anywhere, name the country *',
    })
}

export function setShipping(currency: string) {
  return defineOperation({
    ...ofShipping,
    method: 'put',
    id: 'setShipping',
    summary: 'Replace your shipping terms',
    description: 'Buyers who have seen a lower postage must accept the new one before they buy.',
    idempotent: true,
    body: newTerms(currency),
    problems: ['STORE_NOT_FOUND', 'IDEMPOTENCY_MISMATCH'],
  })
}
