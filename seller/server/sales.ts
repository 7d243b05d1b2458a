/**
 * Handles the operations for sales, their refunds, and the seller's rating. A seller server only
 * has a refund decided and opened. The buyer servers drive it, because only they can call the
 * payment service.
 */
import { AppError } from '../../common/errors.ts'
import { parsePurchaseId } from '../../common/ids.ts'
import { partnerOfReservation } from '../../common/trades.ts'
import type { Sale__Output, TradedRefund__Output } from '../../db-products/api.ts'
import type { Api } from '../../platform/http/api.ts'
import type { ReplyOf } from '../../platform/http/operation.ts'
import type * as bodies from '../../roles/api/bodies.ts'
import { type WriteContext, writeContext } from '../../roles/server/groups.ts'
import { moneyOf, pageBody, ratingBody, refundBody, timeOf } from '../../roles/server/wire.ts'
import { keyOf } from '../../roles/server/writes.ts'
import type { SaleBody } from '../api/bodies.ts'
import * as operations from '../operations/sales.ts'
import type { SellerOptions } from './options.ts'
import { refundSale } from './sale-refund.ts'

export function addSales(api: Api, { groups: { products }, sessions }: SellerOptions): void {
  api.operation(operations.listSales, async ({ request, query, deadline }) => {
    const { limit, cursor = '' } = query
    const { sales, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      products.listSales({ context: {}, sellerId, cursor, limit }, { deadline }),
    )
    return { body: pageBody(request, sales.map(saleBody), nextCursor) }
  })
  api.operation(operations.showRating, async ({ request, deadline }) => {
    const rating = await sessions.checkAndRead(request, deadline, (sellerId) =>
      products.getSellerRating({ context: {}, sellerId }, { deadline }),
    )
    return { body: ratingBody(rating) }
  })
}

export function saleBody(sale: Sale__Output): SaleBody {
  const { purchaseId, itemId, name, quantity, refunded, returned } = sale
  const price = moneyOf(sale.price)
  const soldAt = timeOf(sale.soldAtMs)
  return {
    id: String(sale.id),
    purchaseId,
    itemId,
    name,
    quantity,
    price,
    soldAt,
    refunded,
    returned,
  }
}

export function addRefunds(api: Api, options: SellerOptions): void {
  addOpenRefund(api, options)
  addShowRefund(api, options)
}

function addOpenRefund(api: Api, options: SellerOptions): void {
  const { groups, sessions } = options
  api.operation(
    operations.refundSale,
    async ({ request, params: { id }, body: { quantity, restock, from = '' }, deadline }) => {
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
      const { refund, replayed } = await refundSale(groups, { ...wanted, contextFor }, deadline)
      return opened(refundBody(refund), replayed)
    },
  )
}

function opened(body: bodies.RefundBody, replayed: boolean): ReplyOf<typeof operations.refundSale> {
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

function addShowRefund(api: Api, { groups, sessions }: SellerOptions): void {
  api.operation(operations.showRefund, async ({ request, params: { id: refundId }, deadline }) => {
    const body = await sessions.checkAndRead(request, deadline, async (sellerId) => {
      const request = { context: {}, refundId, sellerId }
      return refundId.startsWith(TRADED)
        ? tradedRefundBody(await groups.products.getTradedRefund(request, { deadline }))
        : refundBody((await groups.customers.getRefund(request, { deadline })).refund)
    })
    return { body }
  })
}
