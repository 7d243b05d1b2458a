/** The REST operations for sales, their refunds, and the seller's rating. */
import { z } from 'zod'
import { defineOperation } from '../../platform/http/operation.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { unitSource } from '../../roles/api/order-fields.ts'
import { sale } from '../api/bodies.ts'

export const listSales = defineOperation({
  method: 'get',
  path: '/v1/sales',
  id: 'listSales',
  tag: 'Sales',
  summary: 'List your sales, newest first',
  session: true,
  query: z.strictObject(field.page),
  replies: { 200: { description: 'A page of sales', schema: bodies.page(sale) } },
})

export const showRating = defineOperation({
  method: 'get',
  path: '/v1/me/rating',
  id: 'showRating',
  tag: 'Sales',
  summary: 'Get your votes and the number of units you have sold',
  session: true,
  replies: { 200: { description: 'The rating', schema: bodies.rating } },
})

export const refundSale = defineOperation({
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
})

export const showRefund = defineOperation({
  method: 'get',
  path: '/v1/refunds/{id}',
  id: 'showRefund',
  tag: 'Sales',
  summary: 'Show one of your refunds',
  session: true,
  params: z.strictObject({ id: field.refundId }),
  replies: { 200: { description: 'The refund', schema: bodies.refund } },
  problems: ['REFUND_NOT_FOUND'],
})
