/** The orders of the marketplace's own items. Nobody can log in as their seller. */
import { z } from 'zod'
import { HOUSE_SELLER } from '../../../common/ids.ts'
import { postageChoice } from '../../../common/orders/never-came.ts'
import { orderLimits } from '../../../common/orders/orders.ts'
import type { Order__Output, OrderReply__Output } from '../../../db-products/api.ts'
import { checked } from '../../../office/work/office.ts'
import { withAuditLog } from '../../../office/work/audit-log.ts'
import { wholeReceipt } from '../../../roles/api/order-client.ts'
import {
  orderUnits,
  optionalFormText,
  sellersCancellation,
} from '../../../roles/api/order-fields.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { OrderContext } from '../../../roles/cli/orders/commands.ts'
import type { WriteContext } from '../../../roles/server/groups.ts'
import { orderIn, readOrderBodies } from '../../../roles/server/order-bodies.ts'
import { readReceipt } from '../../../roles/server/receipts.ts'
import type { Shipper } from '../../../seller/cli/orders.ts'
import { withDeadline } from '../../cluster/office/calls.ts'
import type { Connection } from '../../../office/cli/connection.ts'

const sellerId = HOUSE_SELLER

/** These are checked as at a seller server, because buyers see the texts. */
const shipment = z.object({
  lines: orderUnits,
  carrier: optionalFormText(orderLimits.carrier, ''),
  trackingNumber: optionalFormText(orderLimits.trackingNumber, ''),
})
const decision = z.object({ answer: optionalFormText(orderLimits.reason, '') })

export function houseOrders(connection: Connection): OrderContext<Shipper> {
  const { json, currencyDecimals } = connection
  return {
    client: shipperAt(connection),
    json,
    currencyDecimals,
    typed: (words) => `./agora ${words}`,
  }
}

type Write = { readonly context: WriteContext; readonly sellerId: number; readonly orderId: number }

function shipperAt({ customers, products, call }: Connection): Shipper {
  const name = 'The marketplace'
  const bodiesOf = (orders: readonly Order__Output[]): Promise<OrderBody[]> =>
    readOrderBodies(customers, orders, withDeadline().deadline)
  const bodyOf = async (reply: Promise<OrderReply__Output>): Promise<OrderBody> =>
    (await bodiesOf([orderIn(await reply)]))[0] as OrderBody
  const change = (
    action: string,
    orderId: number,
    send: (write: Write) => Promise<OrderReply__Output>,
  ): Promise<OrderBody> => {
    const entry = { action, subject: `order ${orderId}` }
    return bodyOf(
      withAuditLog(call(), entry, ({ context }) =>
        send({ context: context('order'), sellerId, orderId }),
      ),
    )
  }
  return {
    me: async () => ({ name }),
    async listOrders({ returns, state = '', purchaseId = '', cursor = '', limit = 20 } = {}) {
      const request = { context: {}, sellerId, state, purchaseId, cursor, limit }
      const page = await products.searchSellerOrders(
        { ...request, hasOpenReturn: !!returns },
        withDeadline(),
      )
      const next = page.nextCursor ? `?${new URLSearchParams({ cursor: page.nextCursor })}` : null
      return { items: await bodiesOf(page.orders), next }
    },
    getOrder: (orderId) =>
      bodyOf(products.getOrder({ context: {}, sellerId, orderId }, withDeadline())),
    receipt(orderId) {
      const { customers, config } = call().office
      const sources = {
        products,
        customers,
        currency: config.currency,
        sellerName: async () => name,
      }
      return wholeReceipt(({ skipNotes = 0 }) =>
        readReceipt(sources, { sellerId, orderId, skipNotes }, withDeadline().deadline),
      )
    },
    async shipOrder(id, body = {}) {
      const { lines = [], ...fields } = checked(shipment, body)
      return await change('ship order', id, (write) =>
        products.shipOrder({ ...write, lines, ...fields }, withDeadline()),
      )
    },
    async cancelOrder(id, body = {}) {
      const { lines = [], restock, ...fields } = checked(sellersCancellation, body)
      return await change('cancel order', id, (write) =>
        products.cancelOrder({ ...write, lines, ...fields, writesOff: !restock }, withDeadline()),
      )
    },
    async correctShipment({ orderId, number }, body) {
      const fields = checked(shipment.omit({ lines: true }), body)
      return await change('correct shipment', orderId, (write) =>
        products.correctShipment({ ...write, number, ...fields }, withDeadline()),
      )
    },
    async decideReturn(
      { orderId, number },
      { state, restock = false, answer, withPostage, amount },
    ) {
      const fields = {
        number,
        stage: state,
        restock,
        ...postageChoice(withPostage),
        amount: amount?.amount ?? 0,
        words: checked(decision, { answer }).answer,
      }
      return await change(
        state === 'declined' ? 'refuse return' : 'accept return',
        orderId,
        (write) => products.answerReturn({ ...write, ...fields }, withDeadline()),
      )
    },
    repeatRefunds: (id) =>
      change('try refund again', id, (write) => products.repeatRefunds(write, withDeadline())),
  }
}
