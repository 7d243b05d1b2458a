/** The REST operations for a buyer's returns, withdrawals and addresses. */
import { z } from 'zod'
import { orderLimits } from '../../common/orders/orders.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import * as field from '../../roles/api/fields.ts'
import {
  orderParams,
  orderUnits,
  formText,
  optionalFormText,
} from '../../roles/api/order-fields.ts'
import { order } from '../../roles/api/orders.ts'
import { rememberedAddress } from '../api/delivery-bodies.ts'

export const requestReturn = defineOperation({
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
    reason: formText([1, orderLimits.reason], 'It is too small.'),
  }),
  replies: { 201: { description: 'The order, with its new return last', schema: order } },
  problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE', 'IDEMPOTENCY_MISMATCH'],
})

export const withdrawFromOrder = defineOperation({
  method: 'post',
  path: '/v1/orders/{id}/withdrawals',
  id: 'withdrawFromOrder',
  tag: 'Orders',
  summary: "Withdraw from a trader's sale, without a reason",
  description:
    'Open units are cancelled. Shipped ones become a return that the seller cannot decline, ' +
    'unless they are sealed. You get an email with the date and the time.',
  session: true,
  idempotent: true,
  params: orderParams,
  body: z.strictObject({
    lines: orderUnits.meta({ description: 'Without it: all that is not exempt.' }),
  }),
  replies: { 201: { description: 'The order, with the new withdrawal last', schema: order } },
  problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
})

export const changeReturn = defineOperation({
  method: 'patch',
  path: '/v1/orders/{id}/returns/{number}',
  id: 'changeReturn',
  tag: 'Orders',
  summary: 'Withdraw an open return, or appeal one that is declined or paid in part',
  session: true,
  idempotent: true,
  params: orderParams.extend({ number: field.returnNumber }),
  body: z.strictObject({
    stage: z.enum(['withdrawn', 'appealed'], { error: 'must be withdrawn or appealed' }),
    appeal: optionalFormText(orderLimits.reason, 'It was cracked when it came.').meta({
      description: 'Only for `appealed`. The operator and the seller see it.',
    }),
  }),
  replies: { 200: { description: 'The order', schema: order } },
  problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE', 'IDEMPOTENCY_MISMATCH'],
})

const addresses = z.object({ items: z.array(rememberedAddress) })

export const listAddresses = defineOperation({
  method: 'get',
  path: '/v1/addresses',
  id: 'listAddresses',
  tag: 'Orders',
  summary: 'List the addresses that you have chosen for a cart',
  session: true,
  replies: { 200: { description: 'Up to 100, the latest first', schema: addresses } },
})

export const eraseAddress = defineOperation({
  method: 'delete',
  path: '/v1/addresses/{id}',
  id: 'eraseAddress',
  tag: 'Orders',
  summary: 'Erase an address, also from the orders that went there',
  session: true,
  idempotent: true,
  params: z.strictObject({ id: field.addressId }),
  replies: { 204: { description: 'It is erased' } },
  problems: ['ADDRESS_NOT_FOUND', 'ADDRESS_IN_USE', 'IDEMPOTENCY_MISMATCH'],
})
