/**
 * The rows of stores as sellers see them. The shapes are in common/stores.ts. They travel
 * as JSON in a string, which servers of 0.6.0 expect. New calls use typed messages.
 */
import { UNDELIVERED_REASON } from '../../common/orders/refunds.ts'
import { itemId } from '../../common/ids.ts'
import type {
  OrderLine,
  ReceiptBody,
  StockBody,
  StoreBody,
  StoreOrderBody,
} from '../../common/stores.ts'
import type { JsonList__Output, JsonReply__Output } from '../gen/index.ts'
import { warehouseOf } from '../items/stock.ts'
import type { ItemRow } from '../items/tables.ts'
import { isOnline } from './shelves.ts'
import {
  isRestored,
  type ItemLine,
  type ReportRow,
  type Setback,
  type ShelfRow,
  type StoreOrderRow,
  type StoreRow,
} from './tables.ts'

export function jsonReply(value: object, replayed: boolean): JsonReply__Output {
  return { json: JSON.stringify(value), replayed }
}

export function jsonList<Row>(
  { rows, nextCursor = '' }: { readonly rows: readonly Row[]; readonly nextCursor?: string },
  show: (row: Row) => object,
): JsonList__Output {
  return { json: rows.map((row) => JSON.stringify(show(row))), nextCursor, refunds: [] }
}

export const timeOf = (unixMs: number): string => new Date(unixMs).toISOString()

export function showStore(
  store: StoreRow & { readonly must_count: boolean },
  groupTimeMs: number,
): StoreBody {
  return {
    id: store.id,
    name: store.name,
    answerWithinSeconds: store.answer_within_s,
    waitSeconds: store.wait_s,
    isOnline: isOnline(store, groupTimeMs),
    heardAt: store.heard_at_ms === null ? null : timeOf(store.heard_at_ms),
    lastReport: store.last_report,
    openOrders: store.orders.length,
    mustCount: store.must_count,
  }
}

export function showStock(item: ItemRow, shelves: readonly ShelfRow[]): StockBody {
  return {
    itemId: itemId(item.category, item.serial),
    name: item.name,
    forSale: item.quantity,
    held: item.held,
    warehouse: warehouseOf(item),
    short: item.stores?.short ?? 0,
    shelves: shelves
      .toSorted((a, b) => a.store_id - b.store_id)
      .map(({ store_id: storeId, own, online, promised, recall, sold, corrected }) => {
        return { storeId, own, online, promised, recall, sold, corrected }
      }),
  }
}

export function showLine({ category, serial, name, quantity }: ItemLine): OrderLine {
  return { itemId: itemId(category, serial), name, quantity }
}

/** Buyers read those of refunds, too. */
export const reasons: Readonly<Record<Setback, string>> = {
  refused: 'The stores that have these units cannot deliver them.',
  unanswered: 'No store that has these units has answered in time.',
  gone: 'The store no longer has these units. They were sold at its counter, or are missing.',
  scattered:
    'It has been split too often. It waits until one store, or your warehouse, has all these units.',
  seller: 'The seller has cancelled this order.',
  buyer: 'The buyer has cancelled this order.',
  refunded: UNDELIVERED_REASON,
  restored:
    'The marketplace was restored from a backup, and this order may have been delivered since. ' +
    'It waits for a till or for you, without a time limit.',
}

export function showOrder(order: StoreOrderRow): StoreOrderBody {
  const { id, state, setback } = order
  const isHeldUp = isRestored(order) || (state === 'waiting' && setback === 'scattered')
  const hasReason = state === 'refunding' || state === 'cancelled' || isHeldUp
  return {
    id,
    ...(order.order_id !== null && { orderId: order.order_id }),
    purchaseId: order.purchase_id,
    state,
    storeId: order.store_id,
    lines: order.lines.map(showLine),
    passedBy: order.passed_by,
    reason: hasReason && setback !== null ? reasons[setback] : null,
    placedAt: timeOf(order.placed_at_ms),
    ...(isRestored(order) && { isRestored: true }),
  }
}

export function showReceipt({ number, id, at_ms, sold }: ReportRow, currency: string): ReceiptBody {
  const lines = sold.map((line) => ({
    ...showLine(line),
    price: { amount: line.price, currency },
    ...(line.isUnbooked && { isUnbooked: line.isUnbooked }),
    ...(line.returned !== undefined && { returned: line.returned }),
  }))
  const isVoid = sold.some((line) => line.isVoid)
  return { number, id, soldAt: timeOf(at_ms), lines, ...(isVoid && { isVoid }) }
}
