/** Planted bugs about postage, orders and addresses: see ../bugs.ts. */
import { refuse, succeed } from '../../../../common/errors.ts'
import { groupOfItem } from '../../../../common/product-groups.ts'
import { purchases } from '../../../../db-customers/purchases/tables.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { ordersOfPurchaseSql } from '../../../../db-products/orders/access.ts'
import { type OrderLine, sellerOrders } from '../../../../db-products/orders/tables.ts'
import { sales } from '../../../../db-products/sales/tables.ts'
import type { TableSession } from '../../../../platform/postgres/tables/tables.ts'
import type { MemoryTables } from '../../../../replication/state-machine/memory-tables.fixture.ts'
import { type PlantedBug, replacing } from '../bugs.ts'
import { recipientOf } from './ledger.ts'

const inMemory = (tables: TableSession) => tables as MemoryTables

/** The command takes these units of its order for open ones. */
function overlooking(type: 'shipOrder' | 'cancelOrder', what: 'shipped' | 'cancelled'): PlantedBug {
  return {
    products: replacing(type, async (apply, body, tables, nowMs) => {
      const change = async (to: (line: OrderLine, place: number) => number) => {
        const order = await tables.get(sellerOrders, { id: body.orderId })
        const lines =
          order?.lines.map((line, place) => ({ ...line, [what]: to(line, place) })) ?? []
        if (order) tables.put(sellerOrders, { ...order, lines })
        return order?.lines ?? []
      }
      const before = await change((line) => (line.returned > 0 ? line[what] : 0))
      const outcome = await apply(body, tables, nowMs)
      await change((line, place) => before[place]?.[what] ?? line[what])
      return outcome
    }),
  }
}

const postageBugs: Readonly<Record<string, PlantedBug>> = {
  'the postage that was seen is no ceiling': {
    products: replacing('reserve', (apply, body, tables, nowMs) => {
      const postage = ['1', '2'].map((sender) => ({ sender, amount: 1_000 }))
      const delivery = body.delivery && { ...body.delivery, postage }
      return apply({ ...body, delivery }, tables, nowMs)
    }),
  },
  'each unit pays for a parcel of its own': {
    products: replacing('setShipping', (apply, body, tables, nowMs) => {
      const zones = body.zones.map((zone) => ({ ...zone, further: zone.first }))
      return apply({ ...body, zones }, tables, nowMs)
    }),
  },
  'the postage of one group is not charged': {
    customers: replacing('advancePurchase', (apply, body, tables, nowMs) =>
      apply({ ...body, postage: body.postage?.slice(0, 1) }, tables, nowMs),
    ),
  },
  'each refund of an order includes the postage': {
    customers: replacing('openRefund', (apply, body, tables, nowMs) =>
      apply(body.reason ? { ...body, postageOf: ['1', '2'] } : body, tables, nowMs),
    ),
  },
  'a cancelled order keeps its postage': {
    customers: replacing('openRefund', (apply, body, tables, nowMs) =>
      apply(body.postageOf ? { ...body, postageOf: [] } : body, tables, nowMs),
    ),
  },
}

const unitBugs: Readonly<Record<string, PlantedBug>> = {
  'a cancelled unit can be shipped': overlooking('shipOrder', 'cancelled'),
  'a shipped unit can be cancelled': overlooking('cancelOrder', 'shipped'),
  'after a shipment, the rest cannot be cancelled': {
    products: replacing('cancelOrder', async (apply, body, tables, nowMs) => {
      const order = await tables.get(sellerOrders, { id: body.orderId })
      return order?.shipments.length ? refuse('ORDER_NOT_OPEN') : apply(body, tables, nowMs)
    }),
  },
  'a buyer need not wait for a till, or after a restore': {
    products: replacing('cancelOrder', async (apply, body, tables, nowMs) => {
      const sellerId = (await tables.get(sellerOrders, { id: body.orderId }))?.seller_id ?? 0
      return apply({ ...body, sellerId, buyerId: undefined }, tables, nowMs)
    }),
  },
  'a request goes on when its till gives the units up': {
    products: replacing('takeReports', async (apply, body, tables, nowMs) => {
      const isOnly = body.reports.every(({ kind }) => kind === 'give-up' || kind === 'refuse')
      const asked = inMemory(tables)
        .all(sellerOrders)
        .filter((one) => isOnly && one.cancel_request)
      for (const order of asked) tables.put(sellerOrders, { ...order, cancel_request: null })
      const outcome = await apply(body, tables, nowMs)
      for (const { id, cancel_request } of asked) {
        const order = await tables.get(sellerOrders, { id })
        if (order) tables.put(sellerOrders, { ...order, cancel_request })
      }
      return outcome
    }),
  },
  'cancelled units are not for sale again': {
    products: replacing('cancelOrder', async (apply, body, tables, nowMs) => {
      const [stock, sold] = [inMemory(tables).all(items), inMemory(tables).all(sales)]
      const outcome = await apply(body, tables, nowMs)
      if (stock.some(({ stores }) => stores)) return outcome
      for (const item of stock) tables.put(items, item)
      for (const sale of sold) tables.put(sales, sale)
      return outcome
    }),
  },
  'every return restocks': {
    products: replacing('decideReturn', (apply, body, tables, nowMs) =>
      apply({ ...body, restock: true }, tables, nowMs),
    ),
  },
  'a declined return is refunded': {
    products: replacing('decideReturn', (apply, body, tables, nowMs) =>
      apply({ ...body, refund: true }, tables, nowMs),
    ),
  },
}

const refundBugs: Readonly<Record<string, PlantedBug>> = {
  'the refund of a sale leaves its order as it is': {
    products: replacing('countRefund', (apply, body, tables, nowMs) => {
      const isHidden = (sql: string) =>
        sql === ordersOfPurchaseSql && body.refundId.startsWith('deed')
      const select: TableSession['select'] = async (sql, values) =>
        isHidden(sql) ? { rows: [] } : await tables.select(sql, values)
      return apply(body, Object.assign(Object.create(tables), { select }), nowMs)
    }),
  },
  'an order forgets a refund that no server has opened': {
    ports: (ports) => ({
      ...ports,
      reservations: {
        ...ports.reservations,
        async listDueRefunds(limit, deadline) {
          const all = await ports.reservations.listDueRefunds(limit, deadline)
          for (const due of all) await ports.reservations.closeDueRefund(due, deadline)
          return all
        },
      },
    }),
  },
  'only the first group is asked for refunds': {
    ports: (ports) => ({
      ...ports,
      reservations: {
        ...ports.reservations,
        listDueRefunds: async (limit, deadline) =>
          (await ports.reservations.listDueRefunds(limit, deadline)).filter(({ lines }) =>
            lines.every(({ itemId }) => groupOfItem(itemId) === 1),
          ),
      },
    }),
  },
}

const { name } = recipientOf(0, 'US')

const addressBugs: Readonly<Record<string, PlantedBug>> = {
  'an order loses its address': {
    products: replacing('reserve', (apply, body, tables, nowMs) =>
      apply(
        { ...body, delivery: body.delivery && { ...body.delivery, addressId: '' } },
        tables,
        nowMs,
      ),
    ),
  },
  'a stored result has the address': {
    customers: replacing('setDelivery', async (apply, body, tables, nowMs) => {
      const outcome = await apply(body, tables, nowMs)
      return outcome.ok ? succeed({ cart: outcome.value, to: body.recipient }) : outcome
    }),
  },
  'a purchase, which is in the feed, names its recipient': {
    customers: replacing('openPurchase', async (apply, body, tables, nowMs) => {
      const outcome = await apply(body, tables, nowMs)
      const row = await tables.get(purchases, { id: body.purchaseId })
      if (row?.delivery) tables.put(purchases, { ...row, card_last4: name })
      return outcome
    }),
  },
  'a row of products names a recipient': {
    products: replacing('closeOrderRefund', async (apply, body, tables, nowMs) => {
      for (const sale of inMemory(tables).all(sales)) tables.put(sales, { ...sale, name })
      return await apply(body, tables, nowMs)
    }),
  },
}

export const orderBugs = { ...postageBugs, ...unitBugs, ...refundBugs, ...addressBugs }
