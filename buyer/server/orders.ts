/** The REST operations with which buyers follow, cancel and return their orders. */
import { z } from 'zod'
import { orderLimits } from '../../common/orders/orders.ts'
import type { Api } from '../../platform/http/api.ts'
import { orderParams, orderUnits, typed } from '../../roles/api/order-fields.ts'
import { order } from '../../roles/api/orders.ts'
import { addOrders, type OrderOptions, replyWithOrder } from '../../roles/server/orders.ts'
import { beginWrite } from '../../roles/server/writes.ts'
import type { BuyerOptions } from './options.ts'

export function addBuyerOrders(api: Api, given: BuyerOptions): void {
  const options: OrderOptions = {
    ...given,
    adapt: async (body, deadline) => ({
      ...body,
      sellerName: await given.sellerName(body, deadline),
      lines: body.lines.map(({ sku: _, ...line }) => line),
    }),
  }
  addOrders(api, options)
  addReturn(api, options)
}

function addReturn(api: Api, options: OrderOptions): void {
  api.operation(
    {
      method: 'post',
      path: '/v1/orders/{id}/returns',
      id: 'requestReturn',
      tag: 'Orders',
      summary: 'Ask the seller to take back units that were shipped',
      session: true,
      idempotent: true,
      params: orderParams,
      body: z.strictObject({
        lines: orderUnits.meta({ description: 'Without it: all that was shipped.' }),
        reason: typed([1, orderLimits.reason], 'It is too small.'),
      }),
      replies: { 201: { description: 'The order, with its new return last', schema: order } },
      problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, params: { id: orderId }, body: { lines = [], reason }, deadline }) => {
      const { accountId: buyerId, context } = await beginWrite(
        { request, deadline },
        options,
        'order',
      )
      const fields = { context, orderId, buyerId, lines, reason }
      const reply = await options.groups.products.requestReturn(fields, { deadline })
      return { ...(await replyWithOrder(reply, options, deadline)), status: 201 }
    },
  )
}
