/**
 * The open units of an order. Those of items that lie in stores are in its *parts*, which the
 * stores deliver (stores/orders.ts). The others are *loose*: they lie in the seller's warehouse.
 */
import type { StoreOrderState } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Units } from '../items/tables.ts'
import { minus, plus } from '../items/units.ts'
import { ordersSql, selectOrders } from '../stores/orders.ts'
import type { StoreOrderRow } from '../stores/tables.ts'
import type { SellerOrderRow } from './tables.ts'
import { openOf } from './units.ts'

export type Placed = { readonly order: SellerOrderRow; readonly parts: readonly StoreOrderRow[] }

/** The order with its open parts, oldest first. */
export async function withParts(order: SellerOrderRow, tables: TableSession): Promise<Placed> {
  const ofPurchase = await selectOrders(ordersSql.ofPurchase, order.purchase_id, tables)
  return { order, parts: ofPurchase.filter(({ order_id }) => order_id === order.id).reverse() }
}

export function unitsIn({ parts }: Placed, ...states: readonly StoreOrderState[]): Units[] {
  return plus(...parts.map(({ state, lines }) => (states.includes(state) ? lines : [])))
}

/** The order in which parts give up units: those come last that a cashier has worked on. */
export const givingWay = ['warehouse', 'waiting', 'offered', 'accepted'] as const

export const looseOf = (placed: Placed): Units[] =>
  minus(openOf(placed.order), unitsIn(placed, ...givingWay))
