/** Handles the operations with which sellers ship and refund orders, and answer returns. */
import type { Request } from 'express'
import type { RequestDeadline } from '../../common/deadline.ts'
import { postageChoice } from '../../common/orders/never-came.ts'
import type { OrderReply__Output } from '../../db-products/api.ts'
import type { Api } from '../../platform/http/api.ts'
import type { Reply } from '../../platform/http/operation.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import type { WriteContext } from '../../roles/server/groups.ts'
import { readOrderBodies } from '../../roles/server/order-bodies.ts'
import {
  addOrders,
  filterFields,
  replyWithOrder,
  replyWithOrders,
} from '../../roles/server/orders.ts'
import { inMinorUnits } from '../../roles/server/refunds.ts'
import { pageBody } from '../../roles/server/wire.ts'
import { beginWrite, sessionOf } from '../../roles/server/writes.ts'
import * as operations from '../operations/orders.ts'
import { findByName } from './find-by-name.ts'
import type { SellerOptions } from './options.ts'

type Call = {
  readonly request: Request
  readonly deadline: RequestDeadline
  readonly params: { readonly id: number }
}
type Write = { readonly context: WriteContext; readonly orderId: number; readonly sellerId: number }

export function addSellerOrders(api: Api, options: SellerOptions): void {
  const { products, customers } = options.groups
  const { currency } = options.config

  async function change(
    { request, deadline, params }: Call,
    send: (write: Write, by: Pick<Call, 'deadline'>) => Promise<OrderReply__Output>,
  ): Promise<Reply<OrderBody>> {
    const { accountId: sellerId, context } = await beginWrite(
      { request, deadline },
      options,
      'order',
    )
    const reply = await send({ context, orderId: params.id, sellerId }, { deadline })
    return await replyWithOrder(reply, options, { request, deadline })
  }

  api.operation(operations.findOrders, async ({ request, query, deadline }) => {
    const [oldestFirst, isPickup] = [query.sort === 'oldest', query.delivery === 'pickup']
    const orderIds = query.id ?? []
    const fields = { ...filterFields(query), oldestFirst, isPickup, orderIds }
    const { name } = query
    if (name === undefined) {
      return await replyWithOrders({ request, deadline }, options, (sellerId) =>
        products.searchSellerOrders({ ...fields, sellerId }, { deadline }),
      )
    }
    const { account } = await sessionOf({ request, deadline }, options.sessions)
    const found = await findByName(name, fields, async (page) => {
      const wanted = { ...fields, ...page, sellerId: account.id }
      const { orders, nextCursor } = await products.searchSellerOrders(wanted, { deadline })
      return { orders: await readOrderBodies(customers, orders, deadline), nextCursor }
    })
    return { body: pageBody(request, found.orders, found.nextCursor) }
  })

  addOrders(api, options)

  api.operation(operations.shipOrder, async (call) => {
    const { lines = [], ...fields } = call.body
    const reply = await change(call, (write, by) =>
      products.shipOrder({ ...write, lines, ...fields }, by),
    )
    return { ...reply, status: 201 }
  })

  api.operation(operations.correctShipment, (call) =>
    change(call, (write, by) =>
      products.correctShipment({ ...write, number: call.params.number, ...call.body }, by),
    ),
  )

  api.operation(operations.markReady, (call) => change(call, products.markReady))

  api.operation(operations.endPickup, (call) => change(call, products.endPickup))

  api.operation(operations.declineCancellation, (call) =>
    change(call, (write, by) => products.declineCancellation({ ...write, ...call.body }, by)),
  )

  api.operation(operations.decideReturn(currency), (call) => {
    const { state: stage, answer: words, amount, withPostage, ...fields } = call.body
    const answer = {
      ...fields,
      stage,
      words,
      ...postageChoice(withPostage),
      number: call.params.number,
      amount: amount?.amount ?? 0,
    }
    return change(call, (write, by) => products.answerReturn({ ...write, ...answer }, by))
  })

  api.operation(operations.refundOrder(currency), (call) => {
    const { shipped = [], open = [], ...fields } = inMinorUnits(call.body)
    return change(call, (write, by) =>
      products.refundOrder({ ...write, shipped, open, ...fields }, by),
    )
  })

  api.operation(operations.repeatRefunds, (call) => change(call, products.repeatRefunds))
}
