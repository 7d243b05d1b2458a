/** The REST operations for a buyer's returns and withdrawals. */
import { z } from 'zod'
import { orderLimits } from '../../common/orders/orders.ts'
import * as field from '../../roles/api/fields.ts'
import {
  formText,
  optionalFormText,
  orderParams,
  orderUnits,
} from '../../roles/api/order-fields.ts'
import { order } from '../../roles/api/orders.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { replyWithOrder } from '../../roles/server/orders.ts'
import type { BuyerServer } from '../server/options.ts'

const define = operationsOf<BuyerServer>('Orders')

export const requestReturn = define({
  route: 'POST /v1/orders/{id}/returns',
  summary: 'Ask the seller to take back units that were shipped',
  step: 'order',
  params: orderParams,
  body: z.strictObject({
    lines: orderUnits.meta({ description: 'Without it: all that was shipped.' }),
    reason: formText([1, orderLimits.reason], 'It is too small.'),
  }),
  replies: { 201: { description: 'The order, with its new return last', schema: order } },
  problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE'],
  async run(call, options) {
    const { params, body, accountId: buyerId, context, deadline } = call
    const fields = { context, orderId: params.id, buyerId, ...body, lines: body.lines ?? [] }
    const reply = await options.groups.products.requestReturn(fields, { deadline })
    return { ...(await replyWithOrder(reply, options, call)), status: 201 }
  },
})

export const changeReturn = define({
  route: 'PATCH /v1/orders/{id}/returns/{number}',
  summary: 'Withdraw an open return, or appeal one that is declined or paid in part',
  step: 'order',
  params: orderParams.extend({ number: field.returnNumber }),
  body: z.strictObject({
    stage: z.enum(['withdrawn', 'appealed'], { error: 'must be withdrawn or appealed' }),
    appeal: optionalFormText(orderLimits.reason, 'It was cracked when it came.').meta({
      description: 'Only for `appealed`. The operator and the seller see it.',
    }),
  }),
  replies: { 200: { description: 'The order', schema: order } },
  problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE'],
  async run(call, options) {
    const { params, body, accountId: buyerId, context, deadline } = call
    const change = { number: params.number, stage: body.stage, words: body.appeal }
    const fields = { context, orderId: params.id, buyerId, ...change }
    const reply = await options.groups.products.changeReturn(fields, { deadline })
    return await replyWithOrder(reply, options, call)
  },
})

export const withdrawFromOrder = define({
  route: 'POST /v1/orders/{id}/withdrawals',
  summary: "Withdraw from a trader's sale, without a reason",
  description:
    'Open units are cancelled. Shipped ones become a return that the seller cannot decline, ' +
    'unless they are sealed. You get an email with the date and the time.',
  step: 'order',
  params: orderParams,
  body: z.strictObject({
    lines: orderUnits.meta({ description: 'Without it: all that is not exempt.' }),
  }),
  replies: { 201: { description: 'The order, with the new withdrawal last', schema: order } },
  problems: ['ORDER_NOT_FOUND', 'NOT_RETURNABLE', 'QUANTITY_LIMIT'],
  async run(call, options) {
    const { params, body, accountId: buyerId, context, deadline } = call
    const fields = { context, orderId: params.id, buyerId, lines: body.lines ?? [] }
    const reply = await options.groups.products.withdrawFromOrder(fields, { deadline })
    return { ...(await replyWithOrder(reply, options, call)), status: 201 }
  },
})
