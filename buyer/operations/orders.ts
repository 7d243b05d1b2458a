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
  async run(call, { changeOrder, groups }) {
    const { lines = [], reason } = call.body
    const reply = await changeOrder(call, groups.products.requestReturn, { lines, reason })
    return { ...reply, status: 201 }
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
  run(call, { changeOrder, groups }) {
    const change = { number: call.params.number, stage: call.body.stage, words: call.body.appeal }
    return changeOrder(call, groups.products.changeReturn, change)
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
  async run(call, { changeOrder, groups }) {
    const { lines = [] } = call.body
    const reply = await changeOrder(call, groups.products.withdrawFromOrder, { lines })
    return { ...reply, status: 201 }
  },
})
