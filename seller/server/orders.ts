/** Handles the operations with which sellers ship orders, and answer their buyers' returns. */
import type { Api } from '../../platform/http/api.ts'
import { addOrders, replyWithOrder } from '../../roles/server/orders.ts'
import { beginWrite } from '../../roles/server/writes.ts'
import * as operations from '../api/operations/orders.ts'
import type { SellerOptions } from './options.ts'

export function addSellerOrders(api: Api, options: SellerOptions): void {
  addOrders(api, options)
  addShipment(api, options)
  addReturnDecision(api, options)
}

function addShipment(api: Api, options: SellerOptions): void {
  api.operation(
    operations.shipOrder,
    async ({ request, params: { id: orderId }, body: { lines = [], ...fields }, deadline }) => {
      const { accountId: sellerId, context } = await beginWrite(
        { request, deadline },
        options,
        'order',
      )
      const shipment = { context, orderId, sellerId, lines, ...fields }
      const reply = await options.groups.products.shipOrder(shipment, { deadline })
      return { ...(await replyWithOrder(reply, options, deadline)), status: 201 }
    },
  )
}

function addReturnDecision(api: Api, options: SellerOptions): void {
  api.operation(
    operations.decideReturn,
    async ({ request, params: { id: orderId, number }, body: { state, ...fields }, deadline }) => {
      const { accountId: sellerId, context } = await beginWrite(
        { request, deadline },
        options,
        'order',
      )
      const decision = {
        context,
        orderId,
        sellerId,
        number,
        refund: state === 'refunded',
        ...fields,
      }
      const reply = await options.groups.products.decideReturn(decision, { deadline })
      return await replyWithOrder(reply, options, deadline)
    },
  )
}
