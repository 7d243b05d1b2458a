/** The REST operations for orders that sellers and buyers have in common. */
import type { Deadline } from '../../common/deadline.ts'
import type { Order__Output, OrderReply__Output } from '../../db-products/api.ts'
import type { Api } from '../../platform/http/api.ts'
import type { RouteReply } from '../../platform/http/route.ts'
import { page } from '../api/bodies.ts'
import { cancellation, orderFilters, orderParams, receiptPage } from '../api/order-fields.ts'
import { order, type OrderBody } from '../api/orders.ts'
import { receipt } from '../api/receipts.ts'
import { orderBody, orderIn, readRecipients } from './order-bodies.ts'
import type { RoleOptions } from './process.ts'
import { readReceipt, type ReceiptAtPartner, type ReceiptSources } from './receipts.ts'
import { pageBody } from './wire.ts'
import { afterWrite, beginWrite, sessionOf } from './writes.ts'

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

async function bodiesOf(
  orders: readonly Order__Output[],
  { groups, adapt }: OrderOptions,
  deadline: Deadline,
): Promise<OrderBody[]> {
  const ids = orders.map(({ addressId }) => addressId)
  const recipients = await readRecipients(groups.customers, ids, deadline)
  const bodies = orders.map((one) => orderBody(one, recipients.get(one.addressId)))
  return adapt ? await Promise.all(bodies.map((body) => adapt(body, deadline))) : bodies
}

/** The answer to a change of one order. */
export async function replyWithOrder(
  reply: OrderReply__Output,
  options: OrderOptions,
  deadline: Deadline,
): Promise<RouteReply> {
  const [body] = await afterWrite(() => bodiesOf([orderIn(reply)], options, deadline))
  return { body, replayed: reply.replayed }
}

const ownerOf = ({ sessions }: OrderOptions, id: number) =>
  sessions.role === 'SELLER' ? { sellerId: id } : { buyerId: id }

export function addOrders(api: Api, options: OrderOptions): void {
  addList(api, options)
  addShow(api, options)
  addReceipt(api, options)
  addCancellation(api, options)
}

function addList(api: Api, options: OrderOptions): void {
  const { groups, sessions } = options
  const list = sessions.role === 'SELLER' ? 'listSellerOrders' : 'listBuyerOrders'
  api.operation(
    {
      method: 'get',
      path: '/v1/orders',
      id: 'listOrders',
      tag: 'Orders',
      summary: 'List your orders, newest first. A purchase has one for each seller',
      session: true,
      query: orderFilters,
      replies: { 200: { description: 'A page of orders', schema: page(order) } },
    },
    async ({ request, query, deadline }) => {
      const { limit, cursor = '', state = '', purchaseId = '', returns } = query
      const fields = { context: {}, limit, cursor, state, purchaseId, hasOpenReturn: !!returns }
      const { orders, nextCursor } = await sessions.checkAndRead(request, deadline, (id) =>
        groups.products[list]({ ...fields, ...ownerOf(options, id) }, { deadline }),
      )
      return { body: pageBody(request, await bodiesOf(orders, options, deadline), nextCursor) }
    },
  )
}

function addShow(api: Api, options: OrderOptions): void {
  const { groups, sessions } = options
  api.operation(
    {
      method: 'get',
      path: '/v1/orders/{id}',
      id: 'showOrder',
      tag: 'Orders',
      summary: 'Show one of your orders',
      session: true,
      params: orderParams,
      replies: { 200: { description: 'The order', schema: order } },
      problems: ['ORDER_NOT_FOUND'],
    },
    async ({ request, params: { id: orderId }, deadline }) => {
      const reply = await sessions.checkAndRead(request, deadline, (id) =>
        groups.products.getOrder({ context: {}, orderId, ...ownerOf(options, id) }, { deadline }),
      )
      const [body] = await bodiesOf([orderIn(reply)], options, deadline)
      return { body }
    },
  )
}

function addReceipt(api: Api, options: OrderOptions): void {
  const { groups, sessions, config, receiptAt } = options
  const ofPartners = sessions.role === 'BUYER' ? (['PARTNER_UNAVAILABLE'] as const) : []
  api.operation(
    {
      method: 'get',
      path: '/v1/orders/{id}/receipt',
      id: 'showReceipt',
      tag: 'Orders',
      summary: 'Show the receipt of an order, and a credit note for each refund',
      session: true,
      params: orderParams,
      query: receiptPage,
      replies: { 200: { description: 'The receipt', schema: receipt } },
      problems: ['ORDER_NOT_FOUND', 'RECEIPT_NOT_FOUND', ...ofPartners],
    },
    async ({ request, params: { id: orderId }, query, deadline }) => {
      const { account } = await sessionOf({ request, deadline }, sessions)
      const sources: ReceiptSources = {
        products: groups.products,
        currency: config.currency,
        receiptAt,
        sellerName: async (seller) =>
          (await options.sellerName?.(seller, deadline)) ?? account.name,
      }
      const named = { orderId, ...query, ...ownerOf(options, account.id) }
      return { body: await readReceipt(sources, named, deadline) }
    },
  )
}

function addCancellation(api: Api, options: OrderOptions): void {
  const isBuyer = options.sessions.role === 'BUYER'
  const requested = {
    description:
      'Some units may have left already, so a till, a partner or the seller must agree first. ' +
      "The order's `cancellation` will show the outcome",
    schema: order,
  }
  api.operation(
    {
      method: 'post',
      path: '/v1/orders/{id}/cancellation',
      id: 'cancelOrder',
      tag: 'Orders',
      summary: 'Cancel units that have not left',
      description:
        'They are for sale again at once, and their refund follows within seconds. It includes ' +
        'the postage if nothing was shipped and nothing is left.',
      session: true,
      idempotent: true,
      params: orderParams,
      body: cancellation,
      replies: {
        200: { description: 'The units are cancelled', schema: order },
        ...(isBuyer && { 202: requested }),
      },
      problems: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, params: { id: orderId }, body: { lines = [], reason }, deadline }) => {
      const { accountId, context } = await beginWrite({ request, deadline }, options, 'order')
      const wanted = { context, orderId, lines, reason, ...ownerOf(options, accountId) }
      const reply = await options.groups.products.cancelOrder(wanted, { deadline })
      const isRequest = isBuyer && orderIn(reply).cancellation?.state === 'requested'
      return { ...(await replyWithOrder(reply, options, deadline)), status: isRequest ? 202 : 200 }
    },
  )
}
