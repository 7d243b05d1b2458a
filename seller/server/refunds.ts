/**
 * The REST operations for refunds. A seller server only opens a refund. The buyer servers drive it,
 * because only they can call the payment service.
 */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { parsePurchaseId } from '../../common/ids.ts'
import type { Api } from '../../platform/http/api.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { writeContext } from '../../roles/server/groups.ts'
import { refundBody } from '../../roles/server/wire.ts'
import { keyOf, type SellerOptions } from './options.ts'

export function addRefunds(api: Api, options: SellerOptions): void {
  addOpenRefund(api, options)
  addShowRefund(api, options)
}

function addOpenRefund(api: Api, { groups, sessions, config }: SellerOptions): void {
  api.operation(
    {
      method: 'post',
      path: '/v1/sales/{id}/refunds',
      id: 'refundSale',
      tag: 'Sales',
      summary: 'Give the buyer back what was paid for units of a sale',
      session: true,
      idempotent: true,
      params: z.strictObject({ id: field.saleId }),
      body: z.strictObject({
        quantity: field.units,
        restock: z
          .boolean({ error: 'must be true or false' })
          .default(false)
          .meta({ description: 'Put the units back on sale.' }),
      }),
      replies: {
        202: {
          description:
            'The refund has begun, and takes a few seconds. Location shows how far it is',
          schema: bodies.refund,
          headers: { Location: 'The path of the refund' },
        },
      },
      problems: ['SALE_NOT_FOUND', 'NOT_REFUNDABLE', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, params: { id }, body: { quantity, restock }, deadline }) => {
      const session = await sessions.check(request, deadline)
      const sellerId = session.account.id
      const sale = await groups.products.getSale({ context: {}, id, sellerId }, { deadline })
      if (parsePurchaseId(sale.purchaseId) === undefined) {
        const message = `Sale ${id} is from an order at a portal, which was not paid by card.`
        throw new AppError('NOT_REFUNDABLE', { message })
      }
      const idempotency = keyOf(request, session, config)
      const { refund, replayed } = await groups.customers.openRefund(
        {
          context: writeContext(idempotency, 'open'),
          refundId: `r${idempotency.requestIdFor('refund').slice(0, 22)}`,
          purchaseId: sale.purchaseId,
          lines: [{ itemId: sale.itemId, quantity }],
          ...{ sellerId, restock },
        },
        { deadline },
      )
      assert(refund !== null, 'the group returns the new refund')
      const headers = { Location: `/v1/refunds/${refund.id}` }
      return { status: 202, body: refundBody(refund), headers, replayed }
    },
  )
}

function addShowRefund(api: Api, { groups, sessions }: SellerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/refunds/{id}',
      id: 'showRefund',
      tag: 'Sales',
      summary: 'Show one of your refunds',
      session: true,
      params: z.strictObject({ id: field.refundId }),
      replies: { 200: { description: 'The refund', schema: bodies.refund } },
      problems: ['REFUND_NOT_FOUND'],
    },
    async ({ request, params: { id: refundId }, deadline }) => {
      const { refund } = await sessions.checkAndRead(request, deadline, (sellerId) =>
        groups.customers.getRefund({ context: {}, refundId, sellerId }, { deadline }),
      )
      return { body: refundBody(refund) }
    },
  )
}
