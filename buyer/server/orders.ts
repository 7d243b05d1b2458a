/** Handles the operations with which buyers follow, cancel and return their orders. */
import type { Api } from '../../platform/http/api.ts'
import { listOrders } from '../../roles/operations/orders.ts'
import {
  addOrders,
  filterFields,
  type OrderOptions,
  replyWithOrder,
  replyWithOrders,
} from '../../roles/server/orders.ts'
import { beginWrite } from '../../roles/server/writes.ts'
import * as operations from '../operations/orders.ts'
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
  api.operation(listOrders, ({ request, query, deadline }) =>
    replyWithOrders({ request, deadline }, options, (buyerId) =>
      options.groups.products.listBuyerOrders({ ...filterFields(query), buyerId }, { deadline }),
    ),
  )
  addOrders(api, options)
  addReturn(api, options)
  addReturnChange(api, options)
  addWithdrawal(api, options)
}

function addWithdrawal(api: Api, options: OrderOptions): void {
  api.operation(operations.withdrawFromOrder, async (call) => {
    const { accountId: buyerId, context } = await beginWrite(call, options, 'order')
    const fields = { context, orderId: call.params.id, buyerId, lines: call.body.lines ?? [] }
    const reply = await options.groups.products.withdrawFromOrder(fields, {
      deadline: call.deadline,
    })
    return { ...(await replyWithOrder(reply, options, call)), status: 201 }
  })
}

function addReturn(api: Api, options: OrderOptions): void {
  api.operation(
    operations.requestReturn,
    async ({ request, params: { id: orderId }, body: { lines = [], reason }, deadline }) => {
      const { accountId: buyerId, context } = await beginWrite(
        { request, deadline },
        options,
        'order',
      )
      const fields = { context, orderId, buyerId, lines, reason }
      const reply = await options.groups.products.requestReturn(fields, { deadline })
      return { ...(await replyWithOrder(reply, options, { request, deadline })), status: 201 }
    },
  )
}

function addReturnChange(api: Api, options: OrderOptions): void {
  api.operation(
    operations.changeReturn,
    async ({ request, params: { id: orderId, number }, body, deadline }) => {
      const { accountId: buyerId, context } = await beginWrite(
        { request, deadline },
        options,
        'order',
      )
      const fields = { context, orderId, buyerId, number, stage: body.stage, words: body.appeal }
      const reply = await options.groups.products.changeReturn(fields, { deadline })
      return await replyWithOrder(reply, options, { request, deadline })
    },
  )
}
