/** The orders of the marketplace's own items. Nobody can log in as their seller. */
import { z } from 'zod'
import { HOUSE_SELLER } from '../../common/ids.ts'
import type { FieldProblem } from '../../common/errors.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import type { Order__Output, OrderReply__Output } from '../../db-products/api.ts'
import { invalid, parse } from '../../platform/http/route.ts'
import { cancellation, orderUnits, typedIfAny } from '../../roles/api/order-fields.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import type { OrderContext } from '../../roles/cli/orders/commands.ts'
import { orderBody, orderIn, readRecipients } from '../../roles/server/order-bodies.ts'
import type { Shipper } from '../../seller/cli/orders.ts'
import { type Desk, newWrite, soon } from './desk.ts'

const sellerId = HOUSE_SELLER

const shipment = z.object({
  lines: orderUnits,
  carrier: typedIfAny(orderLimits.carrier, ''),
  trackingNumber: typedIfAny(orderLimits.trackingNumber, ''),
})
const decision = z.object({ answer: typedIfAny(orderLimits.reason, '') })

/** As a seller server does: buyers see these texts. Throws INVALID_ARGUMENT. */
function checked<Output>(schema: z.ZodType<Output>, given: object): Output {
  const problems: FieldProblem[] = []
  const value = parse(schema, given, problems)
  if (value === undefined) throw invalid(problems)
  return value
}

export function houseOrders(desk: Desk): OrderContext<Shipper> {
  const { json, currencyDecimals } = desk
  return { client: shipperAt(desk), json, currencyDecimals, typed: (words) => `./agora ${words}` }
}

function shipperAt({ customers, products }: Desk): Shipper {
  const bodiesOf = async (orders: readonly Order__Output[]): Promise<OrderBody[]> => {
    const ids = orders.map(({ addressId }) => addressId)
    const recipients = await readRecipients(customers, ids, soon().deadline)
    return orders.map((order) => orderBody(order, recipients.get(order.addressId)))
  }
  const bodyOf = async (reply: Promise<OrderReply__Output>): Promise<OrderBody> =>
    (await bodiesOf([orderIn(await reply)]))[0] as OrderBody
  const write = (orderId: number) => ({ context: newWrite(), sellerId, orderId })
  return {
    me: async () => ({ name: 'The marketplace' }),
    async listOrders({ returns, state = '', purchaseId = '', cursor = '', limit = 20 } = {}) {
      const asked = { context: {}, sellerId, state, purchaseId, cursor, limit }
      const page = await products.listSellerOrders({ ...asked, hasOpenReturn: !!returns }, soon())
      const next = page.nextCursor ? `?${new URLSearchParams({ cursor: page.nextCursor })}` : null
      return { items: await bodiesOf(page.orders), next }
    },
    getOrder: (orderId) => bodyOf(products.getOrder({ context: {}, sellerId, orderId }, soon())),
    async shipOrder(id, body = {}) {
      const { lines = [], ...told } = checked(shipment, body)
      return await bodyOf(products.shipOrder({ ...write(id), lines, ...told }, soon()))
    },
    async cancelOrder(id, body = {}) {
      const { lines = [], reason } = checked(cancellation, body)
      return await bodyOf(products.cancelOrder({ ...write(id), lines, reason }, soon()))
    },
    async decideReturn({ orderId, number }, { state, restock = false, answer }) {
      const told = {
        number,
        refund: state === 'refunded',
        restock,
        ...checked(decision, { answer }),
      }
      return await bodyOf(products.decideReturn({ ...write(orderId), ...told }, soon()))
    },
  }
}
