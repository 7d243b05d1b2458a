/** Answers with orders, as the seller or the buyer who asks may see them. */
import type { z } from 'zod'
import { assert } from '../../common/assert.ts'
import type { Deadline } from '../../common/deadline.ts'
import type { Order__Output, OrderList__Output, OrderReply__Output } from '../../db-products/api.ts'
import type { Reply } from '../../platform/http/operation.ts'
import type { PageBody } from '../api/bodies.ts'
import type { orderFilters } from '../api/order-fields.ts'
import type { OrderBody } from '../api/orders.ts'
import { type Hidden, nothingHidden, readHidden } from './accounts/hidden.ts'
import type { WriteContext } from './groups.ts'
import { orderIn, readVisibleOrderBodies } from './order-bodies.ts'
import type { RoleOptions } from './process.ts'
import type { ReceiptAtPartner } from './receipts.ts'
import { pageBody } from './wire.ts'
import { afterWrite, type BegunWrite, type Call, sessionOf } from './writes.ts'

export type OrderOptions = RoleOptions & {
  /** Turns the seller's view of an order into that of this role. */
  readonly adapt?: (body: OrderBody, deadline: Deadline) => Promise<OrderBody>
  /** These two are for buyers. */
  readonly sellerName?: (
    seller: Pick<OrderBody, 'sellerId' | 'soldBy'>,
    by: Deadline,
  ) => Promise<string>
  readonly receiptAt?: ReceiptAtPartner
}

/** Which of these purchases the caller may see no personal details of. Sellers see them all. */
export async function hiddenFrom(
  call: Call,
  { groups, sessions }: RoleOptions,
  purchaseIds: readonly string[],
): Promise<Hidden> {
  if (sessions.role === 'SELLER') return nothingHidden
  const { account } = await sessionOf(call, sessions)
  return await readHidden(groups.customers, account, purchaseIds, call.deadline)
}

async function bodiesOf(
  orders: readonly Order__Output[],
  options: OrderOptions,
  call: Call,
): Promise<OrderBody[]> {
  const { groups, adapt } = options
  const { deadline } = call
  const purchaseIds = orders.map(({ purchaseId }) => purchaseId)
  const hidden = await hiddenFrom(call, options, purchaseIds)
  const bodies = await readVisibleOrderBodies(groups.customers, orders, hidden, deadline)
  return adapt ? await Promise.all(bodies.map((body) => adapt(body, deadline))) : bodies
}

export async function visibleOrder(
  reply: OrderReply__Output,
  options: OrderOptions,
  call: Call,
): Promise<OrderBody> {
  const [body] = await bodiesOf([orderIn(reply)], options, call)
  assert(body !== undefined, 'each order has a body')
  return body
}

/** The answer to a change of one order. */
export async function replyWithOrder(
  reply: OrderReply__Output,
  options: OrderOptions,
  call: Call,
): Promise<Reply<OrderBody>> {
  const body = await afterWrite(() => visibleOrder(reply, options, call))
  return { body, replayed: reply.replayed }
}

export function ownerOf(
  { sessions }: RoleOptions,
  id: number,
): { sellerId: number } | { buyerId: number } {
  return sessions.role === 'SELLER' ? { sellerId: id } : { buyerId: id }
}

type OrderWrite = { readonly context: WriteContext; readonly orderId: number }

/** Sends the account's command about the order in the path, and answers with the changed order. */
export type ChangeOrder = <Fields extends object>(
  call: Call & BegunWrite & { readonly params: { readonly id: number } },
  send: (
    write: OrderWrite & NoInfer<Fields>,
    by: Pick<Call, 'deadline'>,
  ) => Promise<OrderReply__Output>,
  fields: Fields,
) => Promise<Reply<OrderBody>>

export function orderChanger(options: OrderOptions): ChangeOrder {
  return async (call, send, fields) => {
    const { params, accountId, context, deadline } = call
    const write = { context, orderId: params.id, ...ownerOf(options, accountId), ...fields }
    return await replyWithOrder(await send(write, { deadline }), options, call)
  }
}

/** The fields of a request for the orders that these filters let pass. */
export function filterFields(query: z.output<typeof orderFilters>) {
  const { limit, cursor = '', state = '', purchaseId = '', returns } = query
  return { context: {}, limit, cursor, state, purchaseId, hasOpenReturn: !!returns }
}

/** The answer with the orders that `list` finds for the account. */
export async function replyWithOrders(
  { request, deadline }: Call,
  options: OrderOptions,
  list: (accountId: number) => Promise<OrderList__Output>,
): Promise<Reply<PageBody<OrderBody>>> {
  const { orders, nextCursor } = await options.sessions.checkAndRead(request, deadline, list)
  const bodies = await bodiesOf(orders, options, { request, deadline })
  return { body: pageBody(request, bodies, nextCursor) }
}
