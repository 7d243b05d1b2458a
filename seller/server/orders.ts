/** The REST operations with which sellers ship orders, and answer their buyers' returns. */
import { z } from 'zod'
import { orderLimits } from '../../common/orders/orders.ts'
import type { Api } from '../../platform/http/api.ts'
import * as field from '../../roles/api/fields.ts'
import { orderParams, orderUnits, typedIfAny } from '../../roles/api/order-fields.ts'
import { order } from '../../roles/api/orders.ts'
import { addOrders, replyWithOrder } from '../../roles/server/orders.ts'
import { beginWrite } from '../../roles/server/writes.ts'
import type { SellerOptions } from './options.ts'

export function addSellerOrders(api: Api, options: SellerOptions): void {
  addOrders(api, options)
  addShipment(api, options)
  addReturnDecision(api, options)
}

const write = { tag: 'Orders', session: true, idempotent: true } as const

function addShipment(api: Api, options: SellerOptions): void {
  api.operation(
    {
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
        carrier: typedIfAny(orderLimits.carrier, 'USPS'),
        trackingNumber: typedIfAny(orderLimits.trackingNumber, '9400 1000 0000 0000 0000 00'),
      }),
      replies: { 201: { description: 'The order, with its new shipment last', schema: order } },
      problems: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, params: { id: orderId }, body: { lines = [], ...told }, deadline }) => {
      const { accountId: sellerId, context } = await beginWrite(
        { request, deadline },
        options,
        'order',
      )
      const shipment = { context, orderId, sellerId, lines, ...told }
      const reply = await options.groups.products.shipOrder(shipment, { deadline })
      return { ...(await replyWithOrder(reply, options, deadline)), status: 201 }
    },
  )
}

function addReturnDecision(api: Api, options: SellerOptions): void {
  api.operation(
    {
      ...write,
      method: 'patch',
      path: '/v1/orders/{id}/returns/{number}',
      id: 'decideReturn',
      summary: 'Refund or decline a return',
      description: 'The refund follows within seconds. It does not include the postage.',
      params: orderParams.extend({ number: field.returnNumber }),
      body: z.strictObject({
        state: z.enum(['refunded', 'declined'], { error: 'must be refunded or declined' }),
        restock: z
          .boolean({ error: 'must be true or false' })
          .default(false)
          .meta({ description: 'Put the refunded units back on sale.' }),
        answer: typedIfAny(orderLimits.reason, 'Thank you, it has arrived.'),
      }),
      replies: { 200: { description: 'The order', schema: order } },
      problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, params: { id: orderId, number }, body: { state, ...told }, deadline }) => {
      const { accountId: sellerId, context } = await beginWrite(
        { request, deadline },
        options,
        'order',
      )
      const decision = { context, orderId, sellerId, number, refund: state === 'refunded', ...told }
      const reply = await options.groups.products.decideReturn(decision, { deadline })
      return await replyWithOrder(reply, options, deadline)
    },
  )
}
