/**
 * Runs the checks of `./agora audit` on the tables of a world, after each command. So it meets every
 * state that a purchase can be caught in, and must take none of them for a difference.
 */
import type { Currency } from '../../../common/money.ts'
import { reservationIdOf } from '../../../common/trades.ts'
import { addresses } from '../../../db-customers/addresses/tables.ts'
import { purchases } from '../../../db-customers/purchases/tables.ts'
import { refunds } from '../../../db-customers/refunds/tables.ts'
import { type TradeRow, trades } from '../../../db-products/trades/tables.ts'
import { items } from '../../../db-products/items/tables.ts'
import { orderBooks } from '../../../db-products/ledger/tables.ts'
import { sellerOrders } from '../../../db-products/orders/tables.ts'
import { reservations } from '../../../db-products/reservations/tables.ts'
import { sales } from '../../../db-products/sales/tables.ts'
import { shelves, storeOrders } from '../../../db-products/stores/tables.ts'
import type { GroupBooks, PurchaseBooks } from '../../../operations/audit/checks/books.ts'
import { checkHolds, checkItem } from '../../../operations/audit/checks/items.ts'
import { checkPurchase } from '../../../operations/audit/checks/purchase.ts'
import { type Difference, type Differences, sum } from '../../../operations/audit/difference.ts'
import type { MemoryTables } from '../../../replication/state-machine/memory-tables.fixture.ts'
import type { Takings } from './payments.ts'

type Group = { readonly tables: MemoryTables }

export type Market = {
  readonly customers: Group
  readonly groups: readonly Group[]
  readonly payments: Takings
  readonly currency: Currency
}

/** Rows never change in place, so the same rows give the same findings. */
type Checked = { readonly rows: readonly unknown[]; readonly found: readonly Difference[] }

/** What was checked last in each market. Most commands change none of it, or one purchase. */
const lastSeen = new WeakMap<
  MemoryTables,
  { readonly rows: readonly unknown[]; readonly byPurchase: Map<string, Checked> }
>()

export const areSame = (some: readonly unknown[], others: readonly unknown[]): boolean =>
  some.length === others.length && some.every((row, place) => row === others[place])

/** The sentences of the audit. */
export function auditAfter({ type }: { readonly type: string }, market: Market): string[] {
  const { customers, groups, payments } = market
  const recorded = rowsOfCustomers(customers)
  const stocks = groups.map(rowsOfProducts)
  const rows: unknown[] = [...payments.ledger.values(), ...payments.repaid]
  for (const tables of [recorded, ...stocks]) {
    for (const some of Object.values(tables)) rows.push(...some)
  }
  const before = lastSeen.get(customers.tables)
  if (areSame(rows, before?.rows ?? [])) return []
  const byPurchase = before?.byPurchase ?? new Map<string, Checked>()
  lastSeen.set(customers.tables, { rows, byPurchase })

  return [
    ...allBooksOf(market).flatMap((books) => differencesIn(books, byPurchase)),
    ...stocks.flatMap((stock) => [...checkItems(stock)]),
  ].map(({ sentence }) => `audit after ${type}: ${sentence}`)
}

/** Of each purchase, as the views of the audit have them. */
export function allBooksOf({ customers, groups, payments, currency }: Market): PurchaseBooks[] {
  const recorded = rowsOfCustomers(customers)
  const stocks = groups.map(rowsOfProducts)
  const ids = new Set([
    ...recorded.purchases.map(({ id }) => id),
    ...stocks.flatMap((stock) => stock.reservations.map(({ purchase_id }) => purchase_id)),
  ])
  const lostAddresses = stocks
    .flatMap((stock) => stock.sellerOrders.flatMap(({ address_id }) => address_id ?? []))
    .filter((id) => !recorded.addresses.some((address) => address.id === id))
  return [...ids].map((id) => ({
    id,
    purchase: recorded.purchases.find((row) => row.id === id) ?? null,
    refunds: recorded.refunds.filter((row) => row.purchase_id === id),
    payment: paymentOf(id, payments, currency),
    checkoutId: recorded.purchases.find((row) => row.id === id)?.checkout?.id,
    groups: stocks.map((stock) => groupBooksOf(id, stock)),
    lostAddresses,
    // The verdicts know how long a purchase may take.
    nowMs: 0,
    currency: currency.currency,
    decimals: currency.currencyDecimals,
  }))
}

function differencesIn(books: PurchaseBooks, checked: Map<string, Checked>): readonly Difference[] {
  const { groups, refunds, payment, lostAddresses, ...others } = books
  const rows: unknown[] = [JSON.stringify([payment, lostAddresses]), ...Object.values(others)]
  rows.push(...refunds)
  for (const group of groups) {
    for (const some of Object.values(group)) rows.push(...(Array.isArray(some) ? some : [some]))
  }
  const last = checked.get(books.id)
  if (last !== undefined && areSame(rows, last.rows)) return last.found
  // The model of the payment service declines some refunds on purpose.
  const found = checkPurchase(books).filter(({ kind }) => kind !== 'refund-failed')
  checked.set(books.id, { rows, found })
  return found
}

const rowsOfCustomers = ({ tables }: Group) => ({
  purchases: tables.all(purchases),
  refunds: tables.all(refunds),
  addresses: tables.all(addresses),
})

const rowsOfProducts = ({ tables }: Group) => ({
  items: tables.all(items),
  reservations: tables.all(reservations),
  sales: tables.all(sales),
  trades: tables.all(trades),
  shelves: tables.all(shelves),
  storeOrders: tables.all(storeOrders),
  sellerOrders: tables.all(sellerOrders),
  orderBooks: tables.all(orderBooks),
})

type Stock = ReturnType<typeof rowsOfProducts>

function paymentOf(
  id: string,
  { ledger, repaid }: Takings,
  { currency }: Currency,
): PurchaseBooks['payment'] {
  const { amount = 0, payment } = ledger.get(id) ?? {}
  if (payment === undefined || payment.status === 'UNKNOWN') return null
  const own = repaid.filter(({ paymentReference }) => paymentReference === id)
  const given = own.map(({ reference, amount }) => ({ reference, amount: amount.amount }))
  return { status: payment.status, amount, currency, refunds: given }
}

function groupBooksOf(id: string, stock: Stock): GroupBooks {
  const isOwn = ({ purchase_id }: { readonly purchase_id: string }): boolean => purchase_id === id
  const idOf = ({ side, partner, purchase_id }: TradeRow): string =>
    side === 'selling' ? reservationIdOf(partner, purchase_id) : purchase_id
  const orders = stock.sellerOrders.filter(isOwn)
  return {
    reservation: stock.reservations.find(isOwn) ?? null,
    sales: stock.sales.filter(isOwn),
    trades: stock.trades.filter((trade) => idOf(trade) === id),
    storeOrders: stock.storeOrders.filter(isOwn),
    sellerOrders: orders,
    orderBooks: stock.orderBooks.filter(({ order_id }) =>
      orders.some((one) => one.id === order_id),
    ),
    order: null,
    revision: null,
  }
}

function* checkItems(stock: Stock): Differences {
  const held = stock.reservations.flatMap(({ state, lines }) => (state === 'held' ? lines : []))
  const ordered = stock.storeOrders
    .filter(({ state }) => ['waiting', 'offered', 'accepted'].includes(state))
    .flatMap(({ store_id, lines }) => lines.map((line) => ({ ...line, store_id })))
  for (const item of stock.items) {
    const isOwn = ({ serial }: { readonly serial: number }): boolean => serial === item.serial
    const sold = stock.sales.filter(isOwn)
    yield* checkItem(item.serial, {
      item,
      sold: sum(sold, ({ quantity }) => quantity),
      returned: sum(sold, ({ returned }) => returned),
      shelves: stock.shelves.filter(isOwn),
      ordered: ordered.filter(isOwn),
    })
    const reserved = sum(held.filter(isOwn), ({ quantity, origin }) => (origin ? 0 : quantity))
    yield* checkHolds(item.serial, { item, reserved })
  }
}
