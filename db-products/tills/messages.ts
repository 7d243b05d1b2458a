/** Shelves and parts of orders as a till sees them. The shapes are in common/stores.ts. */
import { itemId } from '../../common/ids.ts'
import { isTestMoney } from '../../common/ledger/modes.ts'
import { unitsIn } from '../../common/money.ts'
import { openUnits } from '../../common/orders/orders.ts'
import type { OrderLine, TillLine, TillOrder, TillShelf, TillUpdate } from '../../common/stores.ts'
import type { Context } from '../declare.ts'
import type { ItemRow, Units } from '../items/tables.ts'
import { atMost, countOf, plus } from '../items/units.ts'
import { amountAtPickup, isUnpaid } from '../orders/at-pickup.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { perishableAmong } from '../orders/units.ts'
import { showLine, timeOf } from '../stores/messages.ts'
import {
  isRestored,
  type ShelfRow,
  type StoreOrderLine,
  type StoreOrderRow,
} from '../stores/tables.ts'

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

/** Tills take an order without a time for accepted, so an offer that does not end has this one. */
const NEVER_MS = Date.UTC(9999, 11, 31)

/** What a till needs of the order that it has a part of. Only a pickup has its lines. */
export type Whole = Pick<
  SellerOrderRow,
  'id' | 'lines' | 'address_id' | 'pickup' | 'at_pickup' | 'cancel_request' | 'is_restored' | 'mode'
>

/** The open units of an order that none of these parts has. */
function restOf({ id, lines }: Whole, parts: readonly StoreOrderRow[]): OrderLine[] {
  const here = parts.flatMap((part) => (part.order_id === id ? part.lines : []))
  return lines
    .map((line) => showLine({ ...line, quantity: openUnits(line) - countOf(line.serial, here) }))
    .filter(({ quantity }) => quantity > 0)
}

/** The units that leave the stock when the till gives them up (fulfilment/ask-stores.ts). */
function writtenOffIn(whole: Whole): readonly Units[] {
  const { lines = [], isRestocked, isUncollected } = whole.cancel_request?.decided ?? {}
  if (isUncollected) return perishableAmong(whole, lines)
  return isRestocked ? [] : lines
}

function showWithLoss(line: StoreOrderLine, gone: readonly Units[]): TillLine {
  const writtenOff = Math.min(line.quantity, countOf(line.serial, gone))
  return { ...showLine(line), ...(writtenOff > 0 && { writtenOff }) }
}

function showWhole(
  { state, lines }: StoreOrderRow,
  whole: Whole,
  atStore: readonly StoreOrderRow[],
): Partial<TillOrder> {
  // After a restore, giving it up would grant nothing (fulfilment/cancel.ts): it would come back.
  const isForTill = !whole.is_restored && whole.cancel_request?.askedAtMs === undefined
  const { lines: buyers = [], decided } = whole.cancel_request ?? {}
  const wanted = plus(isForTill ? buyers : [], decided?.lines ?? [])
  const units = state === 'accepted' ? unitsIn(atMost(lines, wanted)) : 0
  const isDecided = units > 0 && atMost(lines, decided?.lines ?? []).length > 0
  const gone = isDecided ? writtenOffIn(whole) : []
  const fromSeller = whole.pickup ? restOf(whole, atStore) : []
  return {
    orderId: whole.id,
    delivery: whole.pickup ? 'pickup' : whole.address_id ? 'shipping' : 'none',
    ...(units > 0 && { cancelRequest: units < unitsIn(lines) ? 'some' : 'all' }),
    ...(isDecided && { cancelledBy: decided?.by }),
    ...(gone.length > 0 && { lines: lines.map((line) => showWithLoss(line, gone)) }),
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

export type Marketplace = Pick<Context, 'currency' | 'isPublic'>

function showPayment(whole: Whole, { currency, isPublic }: Marketplace): Partial<TillOrder> {
  if (isPublic && isTestMoney(whole.mode)) return { isTest: true }
  return isUnpaid(whole) ? { toPay: { amount: amountAtPickup(whole), currency } } : {}
}

/** `atStore`: all parts that its store has. */
export function showOffer(
  order: StoreOrderRow,
  whole: Whole | undefined,
  atStore: readonly StoreOrderRow[],
  marketplace: Marketplace,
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
    ...(whole && showPayment(whole, marketplace)),
  }
}
