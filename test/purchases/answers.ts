/** What the SQL of the groups finds, for tables that are in memory. */
import { isOpen, isRefundOpen } from '../../common/purchase-states.ts'
import { openOrderStates } from '../../common/stores.ts'
import { purchases, refunds } from '../../db-customers/tables.ts'
import { salesOfPurchaseSql } from '../../db-products/apply/refunds.ts'
import { ordersSql } from '../../db-products/stores/orders.ts'
import {
  type StoreOrderRow,
  shelves,
  storeOrders,
  stores,
} from '../../db-products/stores/tables.ts'
import { items, sales } from '../../db-products/tables.ts'
import type { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import type { Answers } from './group.ts'

export const customersAnswers: Answers = {
  stalled: (tables, [before, now, limit]) =>
    tables
      .all(purchases)
      .filter(({ state }) => isOpen(state) && state !== 'queued')
      .filter((row) => row.stepped_at_ms < Number(before) || row.claimed_by === '')
      .filter((row) => row.claim_expires_at_ms <= Number(now))
      .sort((a, b) => a.stepped_at_ms - b.stepped_at_ms || a.serial - b.serial)
      .slice(0, Number(limit)),
  'open refunds': (tables) => tables.all(refunds).filter(({ state }) => isRefundOpen(state)),
  refunds: (tables, [ids]) =>
    tables.all(refunds).filter(({ purchase_id }) => (ids as string[]).includes(purchase_id)),
  ended: (tables, [ids]) =>
    tables
      .all(purchases)
      .filter(({ id, state }) => !isOpen(state) && (ids as string[]).includes(id)),
}

const ordersIn = (tables: MemoryTables, isMeant: (order: StoreOrderRow) => boolean) =>
  tables
    .all(storeOrders)
    .filter(isMeant)
    .sort((a, b) => a.id - b.id)

export const productsAnswers: Answers = {
  [salesOfPurchaseSql]: (tables, [id]) => tables.all(sales).filter((one) => one.purchase_id === id),
  [ordersSql.due]: (tables, [now]) =>
    ordersIn(tables, ({ due_at_ms }) => due_at_ms !== null && due_at_ms <= Number(now)),
  [ordersSql.waiting]: (tables) => ordersIn(tables, ({ state }) => state === 'waiting'),
  [ordersSql.ofPurchase]: (tables, [id]) =>
    ordersIn(
      tables,
      (one) => one.purchase_id === id && openOrderStates.some((state) => state === one.state),
    ).reverse(),
  'orders to refund': (tables) => ordersIn(tables, ({ state }) => state === 'refunding'),
  news(tables, [id, since]) {
    const store = tables.all(stores).find((one) => one.id === id)
    const changed = tables
      .all(shelves)
      .filter(({ store_id, position }) => store_id === id && position > Number(since))
      .map((shelf) => ({
        ...tables.all(items).find((one) => one.serial === shelf.serial),
        ...shelf,
      }))
    return [
      {
        ...store,
        changed,
        open: ordersIn(tables, (one) => !!store?.orders.some((at) => at.id === one.id)),
      },
    ]
  },
}
