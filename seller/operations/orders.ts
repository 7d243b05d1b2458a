/** The REST operations with which a seller ships an order. */
import { z } from 'zod'
import * as field from '../../roles/api/fields.ts'
import { orderParams, orderUnits } from '../../roles/api/order-fields.ts'
import { order } from '../../roles/api/orders.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { tracking } from '../api/shipping-fields.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Orders')

export const shipOrder = define({
  route: 'POST /v1/orders/{id}/shipments',
  summary: 'Say that units have left, or that the buyer has collected them from you',
  description:
    'You can also ship units that wait for a store or are offered to one, if your warehouse ' +
    'has them. Those that a store has accepted are for its till to hand over.',
  step: 'order',
  params: orderParams,
  body: z.strictObject({
    lines: orderUnits.meta({ description: 'Without it: all that you can ship.' }),
    ...tracking,
  }),
  replies: { 201: { description: 'The order, with its new shipment last', schema: order } },
  problems: ['ORDER_NOT_FOUND', 'ORDER_NOT_OPEN', 'QUANTITY_LIMIT'],
  async run(call, { changeOrder, groups }) {
    const shipment = { ...call.body, lines: call.body.lines ?? [] }
    const reply = await changeOrder(call, groups.products.shipOrder, shipment)
    return { ...reply, status: 201 }
  },
})

export const correctShipment = define({
  route: 'PUT /v1/orders/{id}/shipments/{number}/tracking',
  summary: "Correct a shipment's carrier and tracking number",
  description: 'Shipments are numbered from 1. The buyer gets an email.',
  step: 'order',
  params: orderParams.extend({ number: field.shipmentNumber }),
  body: z.strictObject(tracking),
  replies: { 200: { description: 'The order', schema: order } },
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  run(call, { changeOrder, groups }) {
    const corrected = { number: call.params.number, ...call.body }
    return changeOrder(call, groups.products.correctShipment, corrected)
  },
})
