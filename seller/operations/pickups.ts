/**
 * The REST operations for pickups, and their commands below `./agora seller orders`. The command line
 * loads this file, so it imports only the types of server code.
 */
import { z } from 'zod'
import { orderLimits } from '../../common/orders/orders.ts'
import { optionalFormText, orderParams } from '../../roles/api/order-fields.ts'
import { order } from '../../roles/api/orders.ts'
import { endingTexts } from '../../roles/api/pickups.ts'
import { unitsText } from '../../roles/cli/orders/show.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Orders')

/** A write to one of the seller's orders. Its `step` checks the session before `run` is called. */
export const orderChange = {
  step: 'order',
  params: orderParams,
  replies: { 200: { description: 'The order', schema: order } },
} as const

export const markReady = define({
  ...orderChange,
  route: 'POST /v1/orders/{id}/ready',
  summary: 'Say that the buyer can collect a pickup',
  description: 'The buyer gets an email.',
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  run: (call, { changeOrder, groups }) => changeOrder(call, groups.products.markReady, {}),
})

export const endPickup = define({
  ...orderChange,
  route: 'POST /v1/orders/{id}/no-show',
  summary: 'End a pickup that nobody has collected',
  description:
    'Only once its `pickupWait` is `overdue`. Its open units are cancelled, refunded and for sale ' +
    'again. Perishable ones are not for sale again, and if they were paid, they count as shipped ' +
    'and are not refunded. Units that a store has accepted end when its till agrees.',
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION', 'QUANTITY_LIMIT'],
  run: (call, { changeOrder, groups }) => changeOrder(call, groups.products.endPickup, {}),
  command: {
    name: 'end',
    description: 'end a pickup that nobody has collected in time; perishables are not refunded',
    readFirst: ({ id }, client) => client.getOrder(id),
    print({ state }, { id }, before) {
      const what = state === 'open' ? 'is being ended' : 'has ended'
      return [`Order ${id} ${what} as not collected.`, ...endingTexts(before, unitsText)]
    },
  },
})

export const declineCancellation = define({
  ...orderChange,
  route: 'POST /v1/orders/{id}/cancellation/decline',
  summary: "Decline a buyer's request to cancel a pickup that is ready",
  description:
    'Only if its `pickup` has `cancelsByRequest`. The buyer gets an email, and cannot ask again. ' +
    'To grant the request, cancel its units.',
  body: z.strictObject({ reason: optionalFormText(orderLimits.reason, 'The cake is baked.') }),
  problems: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  run: (call, { changeOrder, groups }) =>
    changeOrder(call, groups.products.declineCancellation, call.body),
  command: {
    name: 'decline-cancel',
    description: "decline a buyer's request to cancel a pickup that is ready",
    flags: { reason: 'for the buyer' },
    print: (_, { id }) => [`Declined. Order ${id} stays ready for pickup.`],
  },
})
