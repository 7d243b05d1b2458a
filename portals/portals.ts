/**
 * The AdminPortal and the OrderPortal. They keep nothing but the names of the categories: the first
 * products group decides each call.
 */
import { AppError } from '../common/errors.ts'
import { portalIdProblem } from '../common/ids.ts'
import type { Currency } from '../common/money.ts'
import { pagesFrom } from '../common/pages.ts'
import { groupOfProduct } from '../common/product-groups.ts'
import type { PortalOrders, PortalsGroupClient, ShownOrder } from '../db-products/api.ts'
import { SETTINGS_READ_MS, type Settings } from '../roles/server/settings.ts'
import type { Admit } from './access.ts'
import type { Calls } from './calls.ts'
import * as documents from './documents.ts'
import type {
  AdminPortalHandlers,
  Client__Output,
  Order,
  Order__Output,
  OrderPortalHandlers,
  Product__Output,
} from './gen/index.ts'

export type PortalOptions = Currency & {
  /** The first one. It has the clients, products and orders of the portals. */
  readonly group: PortalsGroupClient
  /** All of them, for the items of sellers. */
  readonly groups: readonly PortalsGroupClient[]
  readonly orders: PortalOrders
  readonly calls: Calls
  readonly admit: Admit
  readonly settings: Settings
}

export function adminHandlers(portal: PortalOptions): AdminPortalHandlers {
  const { group, groups, calls, admit, currency, currencyDecimals, settings } = portal
  const putClient = (isNew: boolean) =>
    calls.write<Client__Output>(admit, ({ CID, data, business }, context, options) => {
      const client = { id: checked('CID', CID), ...documents.readClient(data) }
      return group.putClient({ ...client, business, isNew, context }, options)
    })
  const putProduct = (isNew: boolean) =>
    calls.write(admit, async ({ PID, data }: Product__Output, context, options) => {
      // A category counts only at creation.
      const categoryNames = isNew ? (await settings.current(SETTINGS_READ_MS)).categoryNames : {}
      const product = {
        id: checked('PID', PID),
        ...documents.readProduct(data, { currency, currencyDecimals, categoryNames, isNew }),
      }
      return await group.putProduct({ ...product, isNew, context }, options)
    })
  return {
    CreateClient: putClient(true),
    UpdateClient: putClient(false),
    DeleteClient: calls.write(admit, ({ ID: id, business }, context, options) =>
      group.deleteClient({ id, business, context }, options),
    ),
    RetrieveClient: calls.read(admit, async ({ ID: id, business }, options) => {
      const [json] = (await group.getClient({ id, business }, options)).json
      if (json === undefined) return { CID: '0', data: '' }
      return { CID: id, data: JSON.stringify(documents.clientDocument(JSON.parse(json))) }
    }),

    CreateProduct: putProduct(true),
    UpdateProduct: putProduct(false),
    DeleteProduct: calls.write(admit, ({ ID: id }, context, options) =>
      group.deleteProduct({ id, context }, options),
    ),
    RetrieveProduct: calls.read(admit, async ({ ID: id }, options) => {
      const owner = groups[groupOfProduct(id) - 1] ?? group
      const [json] = (await owner.getProduct({ id }, options)).json
      if (json === undefined) return { PID: '0', data: '' }
      return {
        PID: id,
        data: JSON.stringify(documents.productDocument(JSON.parse(json), currencyDecimals)),
      }
    }),
  }
}

export function orderHandlers(portal: PortalOptions): OrderPortalHandlers {
  const { group, orders, calls, admit, currencyDecimals } = portal
  const messageOf = (order: ShownOrder): Order => orderMessage(order, currencyDecimals)
  const putOrder = (isNew: boolean) =>
    calls.write<Order__Output>(admit, ({ OID, CID, data, business }, context, options) => {
      const clientId = isNew || CID !== '' ? checked('CID', CID) : ''
      const order = { id: checked('OID', OID), clientId, ...documents.readOrder(data) }
      return orders.put({ ...order, business, isNew, context }, options)
    })
  return {
    CreateOrder: putOrder(true),
    UpdateOrder: putOrder(false),
    DeleteOrder: calls.write(admit, ({ ID: id, business }, context, options) =>
      orders.delete({ id, business, context }, options),
    ),
    RetrieveOrder: calls.read(admit, async ({ ID: id, business }, options) => {
      const [json] = (await group.getOrder({ id, business }, options)).json
      return json === undefined ? { OID: '0', CID: '0', data: '' } : messageOf(JSON.parse(json))
    }),
    RetrieveClientOrders: calls.stream(admit, async function* (request, { options }) {
      const { ID: clientId, business } = request
      if (portalIdProblem(clientId) !== undefined) return
      const read = async (afterId: string): Promise<ShownOrder[]> => {
        const { json } = await group.listOrders({ clientId, afterId, business }, options())
        return json.map((text) => JSON.parse(text))
      }
      for await (const page of pagesFrom('', read, (orders) => orders.at(-1)?.id))
        yield* page.map(messageOf)
    }),
  }
}

function orderMessage(order: ShownOrder, decimals: number): Order {
  const data = JSON.stringify(documents.orderDocument(order, decimals))
  return { OID: order.id, CID: order.clientId, data }
}

/** The group would refuse it, too, but under the name that its own field has. */
function checked(field: string, id: string): string {
  const problem = portalIdProblem(id)
  if (problem === undefined) return id
  throw new AppError('INVALID_ARGUMENT', { message: `${field} ${problem}` })
}
