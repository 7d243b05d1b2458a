/** Planted bugs about stores: see ../bugs.ts. */
import { routeDueOrders } from '../../../../db-products/fulfilment/parts.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { ordersSql, withdraw } from '../../../../db-products/stores/orders.ts'
import { giveBack } from '../../../../db-products/stores/shelves.ts'
import { shelves, storeOrders, stores } from '../../../../db-products/stores/tables.ts'
import type { TableSession } from '../../../../platform/postgres/tables/tables.ts'
import type { MemoryTables } from '../../../../replication/state-machine/memory-tables.fixture.ts'
import { type PlantedBug, replacing } from '../bugs.ts'

const inMemory = (tables: TableSession) => tables as MemoryTables
const lastReportOf = async (id: number, tables: TableSession): Promise<number> =>
  (await tables.get(stores, { id }))?.last_report ?? 0

export const storeBugs: Readonly<Record<string, PlantedBug>> = {
  'a repeated report counts again': {
    products: replacing('takeReports', async (apply, body, tables, nowMs) => {
      const last = await lastReportOf(body.storeId, tables)
      const reports = body.reports.map((one, place) =>
        one.kind === 'sale' && one.number <= last ? { ...one, id: `again${nowMs}${place}` } : one,
      )
      return apply({ ...body, reports }, tables, nowMs)
    }),
  },
  'only the number of a report is compared': {
    products: replacing('takeReports', async (apply, body, tables, nowMs) => {
      const last = await lastReportOf(body.storeId, tables)
      const reports = body.reports.filter(({ number }) => number > last)
      return apply({ ...body, reports }, tables, nowMs)
    }),
  },
  'a return leaves its units sold': {
    products: replacing('takeReports', (apply, body, tables, nowMs) => {
      const reports = body.reports.map((one) =>
        one.kind === 'return' ? { ...one, lines: [] } : one,
      )
      return apply({ ...body, reports }, tables, nowMs)
    }),
  },
  'a lost disk leads to no count': {
    products: replacing('takeReports', async (apply, body, tables, nowMs) => {
      const outcome = await apply(body, tables, nowMs)
      const store = await tables.get(stores, { id: body.storeId })
      if (store) tables.put(stores, { ...store, count_round: 0 })
      return outcome
    }),
  },
  'own units go on sale without asking the till': {
    products: replacing('setStock', async (apply, body, tables, nowMs) => {
      const outcome = await apply(body, tables, nowMs)
      const key = { store_id: body.storeId, serial: body.itemId.serial }
      if (outcome.ok) await giveBack(key, Infinity, tables)
      return outcome
    }),
  },
  'an online unit stays on sale after the counter has sold it': {
    products: replacing('takeReports', async (apply, body, tables, nowMs) => {
      const before = inMemory(tables).all(items)
      const outcome = await apply(body, tables, nowMs)
      for (const [place, item] of inMemory(tables).all(items).entries()) {
        const quantity = Math.max(item.quantity, before[place]?.quantity ?? 0)
        tables.put(items, { ...item, quantity })
      }
      return outcome
    }),
  },
  'orders go to stores that are offline': {
    products: replacing('confirm', (apply, body, tables, nowMs) => {
      for (const store of inMemory(tables).all(stores)) {
        tables.put(stores, { ...store, heard_at_ms: nowMs })
      }
      return apply(body, tables, nowMs)
    }),
  },
  'offers never end': {
    async groupTimeMoved(tables, nowMs) {
      for (const order of inMemory(tables).all(storeOrders)) {
        if (order.state === 'offered') tables.put(storeOrders, { ...order, due_at_ms: 2 ** 50 })
      }
      return await routeDueOrders(tables, nowMs)
    },
  },
  'an offer that ends leaves its units set aside': {
    async groupTimeMoved(tables, nowMs) {
      const before = inMemory(tables).all(shelves)
      const outcome = await routeDueOrders(tables, nowMs)
      for (const [place, shelf] of inMemory(tables).all(shelves).entries()) {
        const promised = Math.max(shelf.promised, before[place]?.promised ?? 0)
        tables.put(shelves, { ...shelf, promised })
      }
      return outcome
    },
  },
  'a late answer counts for the offer to the next store': {
    products: replacing('takeReports', async (apply, body, tables, nowMs) => {
      for (const { kind, order: named } of body.reports) {
        const order = named && (await tables.get(storeOrders, { id: named.id }))
        if (kind !== 'accept' || order?.state !== 'offered') continue
        tables.put(storeOrders, { ...order, state: 'accepted', due_at_ms: null })
      }
      return apply(body, tables, nowMs)
    }),
  },
  'a refusal is ignored': {
    products: replacing('takeReports', (apply, body, tables, nowMs) => {
      const reports = body.reports.map((one) =>
        one.kind === 'refuse' ? { ...one, order: null } : one,
      )
      return apply({ ...body, reports }, tables, nowMs)
    }),
  },
  'an order is closed before its refund is opened': {
    ports: (ports) => ({
      ...ports,
      reservations: {
        ...ports.reservations,
        async listDueRefunds(limit, deadline) {
          const orders = await ports.reservations.listDueRefunds(limit, deadline)
          for (const order of orders) await ports.reservations.closeDueRefund(order, deadline)
          return orders
        },
      },
    }),
  },
  'an order refunds its whole purchase': {
    customers: replacing('openRefund', (apply, body, tables, nowMs) =>
      apply(body.reason === undefined ? body : { ...body, lines: [] }, tables, nowMs),
    ),
  },
  'a refund leaves its order with the store': {
    products: replacing('countRefund', (apply, body, tables, nowMs) => {
      const select: TableSession['select'] = async (sql, values) =>
        sql === ordersSql.ofPurchase ? { rows: [] } : await tables.select(sql, values)
      return apply(body, Object.assign(Object.create(tables), { select }), nowMs)
    }),
  },
  'a sale takes the units of an accepted order unasked': {
    products: replacing('takeReports', async (apply, body, tables, nowMs) => {
      const isSale = body.reports.some(({ kind }) => kind === 'sale')
      for (const order of isSale ? inMemory(tables).all(storeOrders) : []) {
        if (order.state === 'accepted')
          await withdraw(order, { why: 'gone', asksAgain: true }, tables)
      }
      return apply(body, tables, nowMs)
    }),
  },
}
