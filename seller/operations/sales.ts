/**
 * The REST operations for sales, their refunds, and the seller's rating. A seller server only has a
 * refund decided and opened. The buyer servers drive it, because only they can call the payment
 * service.
 */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { parsePurchaseId } from '../../common/ids.ts'
import { partnerOfReservation } from '../../common/trades.ts'
import type { TradedRefund__Output } from '../../db-products/api.ts'
import type { Reply } from '../../platform/http/operation.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { unitSource } from '../../roles/api/order-fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { type WriteContext, writeContext } from '../../roles/server/groups.ts'
import { moneyOf, pageBody, ratingBody, refundBody, timeOf } from '../../roles/server/wire.ts'
import { keyOf } from '../../roles/server/writes.ts'
import { sale } from '../api/bodies.ts'
import type { SellerServer } from '../server/options.ts'
import { refundSale as openSaleRefund, saleBody } from '../server/sale-refund.ts'

const define = operationsOf<SellerServer>('Sales')

export const listSales = define({
  route: 'GET /v1/sales',
  summary: 'List your sales, newest first',
  session: true,
  query: z.strictObject(field.page),
  replies: { 200: { description: 'A page of sales', schema: bodies.page(sale) } },
  async run({ request, query, deadline }, { groups, sessions }) {
    const { limit, cursor = '' } = query
    const { sales, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.listSales({ context: {}, sellerId, cursor, limit }, { deadline }),
    )
    return { body: pageBody(request, sales.map(saleBody), nextCursor) }
  },
})

export const showRating = define({
  route: 'GET /v1/me/rating',
  summary: 'Get your votes and the number of units you have sold',
  session: true,
  replies: { 200: { description: 'The rating', schema: bodies.rating } },
  async run({ request, deadline }, { groups, sessions }) {
    const rating = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.getSellerRating({ context: {}, sellerId }, { deadline }),
    )
    return { body: ratingBody(rating) }
  },
})

export const refundSale = define({
  route: 'POST /v1/sales/{id}/refunds',
  summary: 'Give the buyer back what was paid for units of a sale',
  session: true,
  idempotent: true,
  params: z.strictObject({ id: field.saleId }),
  body: z.strictObject({
    quantity: field.units,
    from: unitSource,
    restock: z
      .boolean({ error: 'must be true or false' })
      .default(false)
      .meta({ description: 'Put the units back on sale.' }),
  }),
  replies: {
    202: {
      description: 'The refund has begun, and takes a few seconds. Location shows how far it is',
      schema: bodies.refund,
      headers: { Location: 'The path of the refund' },
    },
  },
  problems: ['SALE_NOT_FOUND', 'NOT_REFUNDABLE', 'IDEMPOTENCY_MISMATCH'],
  async run({ request, params: { id }, body, deadline }, options) {
    const { quantity, restock, from = '' } = body
    const { groups, sessions } = options
    const sellerId = (await sessions.check(request, deadline)).account.id
    const sale = await groups.products.getSale({ context: {}, id, sellerId }, { deadline })
    const idempotency = keyOf(request, sellerId, options)
    const unique = idempotency.requestIdFor('refund').slice(0, 22)
    const lines = [{ itemId: sale.itemId, quantity }]
    if (partnerOfReservation(sale.purchaseId) !== undefined) {
      const context = writeContext(idempotency, 'open')
      const request = {
        context,
        refundId: TRADED + unique,
        sellerId,
        saleId: id,
        quantity,
        restock,
        from,
      }
      const traded = await groups.products.refundTradedSale(request, { deadline })
      return opened(tradedRefundBody(traded), traded.replayed)
    }
    if (parsePurchaseId(sale.purchaseId) === undefined) {
      const message = `Sale ${id} is from an order at a portal, which was not paid by card.`
      throw new AppError('NOT_REFUNDABLE', { message })
    }
    const wanted = {
      refundId: `r${unique}`,
      purchaseId: sale.purchaseId,
      sellerId,
      lines,
      restock,
      from,
    }
    const contextFor = (step: string): WriteContext => writeContext(idempotency, step)
    const { refund, replayed } = await openSaleRefund(groups, { ...wanted, contextFor }, deadline)
    return opened(refundBody(refund), replayed)
  },
})

function opened(
  body: bodies.RefundBody,
  replayed: boolean,
): Reply<bodies.RefundBody> & { readonly status: 202 } {
  return { status: 202, body, headers: { Location: `/v1/refunds/${body.id}` }, replayed }
}

/** The first letter of a refund to the buyer of a partner. The products group keeps those. */
const TRADED = 't'

/** The partner moves the money. For us, the refund is over when the partner has recorded it. */
function tradedRefundBody(refund: TradedRefund__Output): bodies.RefundBody {
  const { id, purchaseId, isTold, lines, total, restock, openedAtMs } = refund
  const state = isTold ? 'completed' : 'pending'
  return {
    id,
    purchaseId,
    state,
    lines,
    total: moneyOf(total),
    restock,
    createdAt: timeOf(openedAtMs),
  }
}

export const showRefund = define({
  route: 'GET /v1/refunds/{id}',
  summary: 'Show one of your refunds',
  session: true,
  params: z.strictObject({ id: field.refundId }),
  replies: { 200: { description: 'The refund', schema: bodies.refund } },
  problems: ['REFUND_NOT_FOUND'],
  async run({ request, params: { id: refundId }, deadline }, { groups, sessions }) {
    const body = await sessions.checkAndRead(request, deadline, async (sellerId) => {
      const request = { context: {}, refundId, sellerId }
      return refundId.startsWith(TRADED)
        ? tradedRefundBody(await groups.products.getTradedRefund(request, { deadline }))
        : refundBody((await groups.customers.getRefund(request, { deadline })).refund)
    })
    return { body }
  },
})
