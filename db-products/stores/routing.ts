/**
 * Decides who delivers an order. It depends on nothing but rows and group time, so no coordinator
 * is needed: whichever replicas are alive decide the same.
 */
import { assert } from '../../common/assert.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type ItemRow, items } from '../tables.ts'
import {
  type Setback,
  type StoreOrderLine,
  type StoreOrderRow,
  type StoreRow,
  stores,
} from './tables.ts'
import { shelvesOf, storeAt, warehouseOf } from './units.ts'

/** A till says every ten seconds or so that it is there. */
const ONLINE_FOR_MS = 30_000
/** A store with so many open orders gets no more. Its till is told of them all at once. */
const OPEN_ORDERS_MAX = 200
/** A waiting order is looked at this often, and when a store of its seller comes back. */
const RETRY_MS = 60_000

export function isOnline({ heard_at_ms }: StoreRow, groupTimeMs: number): boolean {
  return heard_at_ms !== null && groupTimeMs - heard_at_ms <= ONLINE_FOR_MS
}

type Lines = readonly StoreOrderLine[]

/** Some units of an order, and what becomes of them. */
export type Part = { readonly lines: Lines } & (
  | { readonly to: 'store'; readonly store: StoreRow }
  | { readonly to: 'warehouse' }
  | { readonly to: 'wait'; readonly untilMs: number }
  | { readonly to: 'nobody'; readonly why: Setback }
)

/** How many units somebody has, by serial. */
type Stock = Map<number, number>
type Holder = { readonly store: StoreRow; readonly stock: Stock }

/**
 * Splits a waiting order. Stores that are online come first, then the seller's warehouse. What is
 * left waits for a store that has it but cannot be asked now.
 */
export async function partsOf(
  order: StoreOrderRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Part[]> {
  const wanted = await itemsOf(order, tables)
  const holders = await holdersOf(wanted, tables)
  const willing = holders.filter(({ store }) => !order.passed_by.includes(store.id))
  const canAsk = ({ store }: Holder): boolean =>
    isOnline(store, groupTimeMs) && store.orders.length < OPEN_ORDERS_MAX
  const { parts, rest } = shareAmong(willing.filter(canAsk), order.lines)

  const warehouse = new Map(wanted.map((item) => [item.serial, warehouseOf(item)]))
  const [shipped, unserved] = split(rest, warehouse)

  const limitOf = ({ store }: Holder): number => order.placed_at_ms + 1_000 * store.wait_s
  const away = willing.filter((holder) => !canAsk(holder))
  const awaited = away.filter((holder) => groupTimeMs < limitOf(holder))
  const [waiting, hopeless] = split(unserved, sumOf(awaited))
  const untilMs = Math.min(groupTimeMs + RETRY_MS, ...awaited.map(limitOf))

  const isAt = (some: readonly Holder[]): boolean => split(hopeless, sumOf(some))[0].length > 0
  const passed = holders.filter((holder) => !willing.includes(holder))
  const byPassing = order.setback === 'unanswered' ? 'unanswered' : 'refused'
  const tooLate = away.filter((holder) => !awaited.includes(holder))
  const why = isAt(tooLate) ? 'unanswered' : isAt(passed) ? byPassing : 'gone'

  parts.push(
    { to: 'warehouse', lines: shipped },
    { to: 'wait', lines: waiting, untilMs },
    { to: 'nobody', lines: hopeless, why },
  )
  return parts.filter(({ lines }) => lines.length > 0)
}

/**
 * Again and again, takes the store that has most of what is left. Among equals, that is the one
 * that was asked longest ago. So a store that has everything gets the whole order.
 */
function shareAmong(holders: readonly Holder[], lines: Lines): { parts: Part[]; rest: Lines } {
  const parts: Part[] = []
  let others = holders.toSorted(
    ({ store: a }, { store: b }) => a.last_offer - b.last_offer || a.id - b.id,
  )
  let rest = lines
  while (rest.length > 0) {
    const covered = others.map(({ stock }) => unitsIn(split(rest, stock)[0]))
    const best = others[covered.indexOf(Math.max(1, ...covered))]
    if (best === undefined) break
    const [taken, left] = split(rest, best.stock)
    parts.push({ to: 'store', store: best.store, lines: taken })
    others = others.filter((holder) => holder !== best)
    rest = left
  }
  return { parts, rest }
}

/** What the stock is enough for, and the rest. */
export function split(lines: Lines, stock: ReadonlyMap<number, number>): [Lines, Lines] {
  const there = (line: StoreOrderLine) => Math.min(line.quantity, stock.get(line.serial) ?? 0)
  const resized = (quantityOf: (line: StoreOrderLine) => number): Lines =>
    lines.map((line) => ({ ...line, quantity: quantityOf(line) })).filter((one) => one.quantity > 0)
  return [resized(there), resized((line) => line.quantity - there(line))]
}

export const unitsIn = (lines: Lines): number => lines.reduce((sum, one) => sum + one.quantity, 0)

function sumOf(holders: readonly Holder[]): Stock {
  const sum: Stock = new Map()
  for (const { stock } of holders) {
    for (const [serial, units] of stock) sum.set(serial, (sum.get(serial) ?? 0) + units)
  }
  return sum
}

async function itemsOf({ lines }: StoreOrderRow, tables: TableSession): Promise<ItemRow[]> {
  const found: ItemRow[] = []
  for (const { serial } of lines) {
    const item = await tables.get(items, { serial })
    assert(item !== undefined, 'the row of an item stays for ever')
    found.push(item)
  }
  return found
}

/** The stores that have online units of these items. */
async function holdersOf(wanted: readonly ItemRow[], tables: TableSession): Promise<Holder[]> {
  const stocks = new Map<number, Stock>()
  for (const item of wanted) {
    for (const { store_id, serial, online } of await shelvesOf(item, tables)) {
      if (online > 0) stocks.set(store_id, (stocks.get(store_id) ?? new Map()).set(serial, online))
    }
  }
  await tables.prefetch(
    stores,
    [...stocks.keys()].map((id) => ({ id })),
  )
  const holders: Holder[] = []
  for (const [id, stock] of stocks) holders.push({ store: await storeAt(id, tables), stock })
  return holders
}
