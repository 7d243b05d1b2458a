/**
 * The rows of stores as sellers and tills see them. The shapes are in common/stores.ts. They travel
 * as JSON in a string, which older servers expect. New calls use typed messages.
 */
import { itemId } from '../../common/ids.ts'
import { unitsIn } from '../../common/money.ts'
import { openUnits } from '../../common/orders/orders.ts'
import type {
  OrderLine,
  ReceiptBody,
  StockBody,
  StoreBody,
  StoreOrderBody,
  TillUpdate,
  TillOrder,
  TillShelf,
} from '../../common/stores.ts'
import type { JsonList__Output, JsonReply__Output } from '../gen/index.ts'
import type { ItemRow } from '../items/tables.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { atMost, countOf } from '../orders/units.ts'
import { isOnline } from '../fulfilment/routing.ts'
import {
  isRestored,
  type ItemLine,
  type ReportRow,
  type Setback,
  type ShelfRow,
  type StoreOrderRow,
  type StoreRow,
} from './tables.ts'
import { warehouseOf } from './shelves.ts'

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

export type ShelfWithItem = ShelfRow &
  Pick<ItemRow, 'category' | 'name' | 'price' | 'is_removed' | 'sku'> & { barcode?: string | null }

export function showShelf(shelf: ShelfWithItem, currency: string): TillShelf {
  const { name, own, online, promised, recall } = shelf
  return {
    itemId: itemId(shelf.category, shelf.serial),
    name,
    price: { amount: shelf.price, currency },
    isRemoved: shelf.is_removed,
    sku: shelf.sku,
    barcode: shelf.barcode ?? null,
    own,
    online,
    promised,
    recall,
    countRound: shelf.count_round,
  }
}

function showLine({ category, serial, name, quantity }: ItemLine): OrderLine {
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
  refunded: 'It was refunded before it was delivered.',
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

/** Tills take an order without a time for accepted, so an offer that does not end has this one. */
const NEVER_MS = Date.UTC(9999, 11, 31)

/** What a till needs of the order that it has a part of. Only a pickup has its lines. */
export type Whole = Pick<
  SellerOrderRow,
  'id' | 'lines' | 'address_id' | 'pickup' | 'cancel_request' | 'is_restored'
>

/** The open units of an order that none of these parts has. */
function restOf({ id, lines }: Whole, parts: readonly StoreOrderRow[]): OrderLine[] {
  const here = parts.flatMap((part) => (part.order_id === id ? part.lines : []))
  return lines
    .map((line) => showLine({ ...line, quantity: openUnits(line) - countOf(line.serial, here) }))
    .filter(({ quantity }) => quantity > 0)
}

function showWhole(
  { state, lines }: StoreOrderRow,
  whole: Whole,
  atStore: readonly StoreOrderRow[],
): Partial<TillOrder> {
  // After a restore, giving it up would grant nothing (orders/cancel.ts), and it would come back.
  const isForTill = !whole.is_restored && whole.cancel_request?.askedAtMs === undefined
  const wanted = state === 'accepted' && isForTill ? whole.cancel_request?.lines : []
  const units = unitsIn(atMost(lines, wanted ?? []))
  const fromSeller = whole.pickup ? restOf(whole, atStore) : []
  return {
    orderId: whole.id,
    delivery: whole.pickup ? 'pickup' : whole.address_id ? 'shipping' : 'none',
    ...(units > 0 && { cancelRequest: units < unitsIn(lines) ? 'some' : 'all' }),
    ...(fromSeller.length > 0 && { fromSeller }),
  }
}

/** A gRPC message has at most 4 MiB. */
const UPDATE_BYTES_MAX = 4_190_000
const SHORT_NAME_LENGTH = 12

/** Each of 200 pickups may name 99 lines that others bring. If that is too long, their names are cut. */
export function updateJson(update: TillUpdate | null): string {
  const json = JSON.stringify(update)
  if (update === null || Buffer.byteLength(json) <= UPDATE_BYTES_MAX) return json
  const shortened = (line: OrderLine): OrderLine => {
    const start = [...line.name].slice(0, SHORT_NAME_LENGTH).join('')
    return start === line.name ? line : { ...line, name: `${start}…` }
  }
  const orders = update.orders.map((one) => ({
    ...one,
    fromSeller: one.fromSeller?.map(shortened),
  }))
  return JSON.stringify({ ...update, orders })
}

/** `atStore`: all parts that its store has. */
export function showOffer(
  order: StoreOrderRow,
  whole: Whole | undefined,
  atStore: readonly StoreOrderRow[],
): TillOrder {
  const { id, offer, due_at_ms } = order
  return {
    id,
    offer,
    state: order.state === 'accepted' ? 'accepted' : 'offered',
    purchaseId: order.purchase_id,
    lines: order.lines.map(showLine),
    answerBy: order.state === 'accepted' ? null : timeOf(due_at_ms ?? NEVER_MS),
    ...(isRestored(order) && { isRestored: true }),
    ...(whole && showWhole(order, whole, atStore)),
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
