/**
 * Decides who delivers an order. It depends on nothing but rows and group time, so no coordinator
 * is needed: whichever replicas are alive decide the same.
 */
import { storeLimits } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { warehouseOf } from '../items/stock.ts'
import { itemAt, type ItemRow } from '../items/tables.ts'
import { orderAt } from '../orders/access.ts'
import { coveredBy, split, type Stock, unitsOf } from '../stores/orders.ts'
import { isOnline, shelvesOf, storeAt } from '../stores/shelves.ts'
import {
  isRestored,
  type Setback,
  type StoreOrderLine,
  type StoreOrderRow,
  type StoreRow,
  stores,
} from '../stores/tables.ts'
/** A store with so much open gets no more. This bounds its updates, and the work of its reports. */
const OPEN_MAX = { orders: 200, lines: 1_000 }
/** A waiting order is looked at this often, and when a store of its seller comes back. */
const RETRY_MS = 60_000

function hasRoom({ orders }: StoreRow): boolean {
  const lines = orders.reduce((sum, order) => sum + order.lines, 0)
  return orders.length < OPEN_MAX.orders && lines < OPEN_MAX.lines
}

type Lines = readonly StoreOrderLine[]

/** Some units of an order, and what becomes of them. */
export type Part = { readonly lines: Lines } & (
  | { readonly to: 'store'; readonly store: StoreRow }
  | { readonly to: 'warehouse' }
  | { readonly to: 'wait'; readonly untilMs: number | null; readonly why?: Setback }
  | { readonly to: 'nobody'; readonly why: Setback }
)
type Holder = { readonly store: StoreRow; readonly stock: Stock }

/**
 * Splits a waiting order. Stores that are online come first, then the seller's warehouse. What is
 * left waits for a store that has it but cannot be asked now. If the buyer collects the order, only
 * that store counts, and it comes first even while it is offline.
 */
export async function partsOf(
  order: StoreOrderRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Part[]> {
  const wanted: ItemRow[] = []
  for (const { serial } of order.lines) wanted.push(await itemAt(serial, tables))
  const pickup = order.order_id === null ? null : (await orderAt(order.order_id, tables)).pickup
  const holders = (await holdersOf(wanted, tables)).filter(
    ({ store }) => pickup === null || store.id === pickup.storeId,
  )
  const willing = holders.filter(({ store }) => !order.passed_by.includes(store.id))
  if (isRestored(order)) return [placeOfRestored(order, holders)]
  const canAsk = ({ store }: Holder): boolean => isOnline(store, groupTimeMs) && hasRoom(store)
  const { parts, rest } = shareAmong(willing.filter(canAsk), order.lines)

  const limitOf = ({ store }: Holder): number => order.placed_at_ms + 1_000 * store.wait_s
  const away = willing.filter((holder) => !canAsk(holder))
  const awaited = away.filter((holder) => groupTimeMs < limitOf(holder))
  const warehouse = new Map(wanted.map((item) => [item.serial, warehouseOf(item)]))
  const [shipped] = split(pickup ? split(rest, sumOf(awaited))[1] : rest, warehouse)
  const [waiting, hopeless] = split(split(rest, unitsOf(shipped))[1], sumOf(awaited))
  const untilMs = Math.min(groupTimeMs + RETRY_MS, ...awaited.map(limitOf))

  const why = whyNobody(hopeless, order, {
    late: away.filter((holder) => !awaited.includes(holder)),
    passed: holders.filter((holder) => !willing.includes(holder)),
  })

  parts.push(
    { to: 'warehouse', lines: shipped },
    { to: 'wait', lines: waiting, untilMs },
    { to: 'nobody', lines: hopeless, why },
  )
  return parts.filter(({ lines }) => lines.length > 0)
}

/**
 * Each part may become a shipment in the row of its order, which must not grow without end. So at
 * the limit, the last part takes the rest, and waits until somebody can deliver it as a whole.
 */
export async function withinLimit(
  parts: readonly Part[],
  { order_id, lines }: StoreOrderRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<readonly Part[]> {
  const open = parts.filter(({ to }) => to !== 'nobody')
  if (open.length <= 1 || order_id === null) return parts
  if (!(await isGroupAt('0.4.0', tables))) return parts
  const splits = `splits of order ${order_id}`
  const room = storeLimits.parts - 1 - (await lastNumber(splits, tables))
  await nextNumber(splits, tables, Math.min(room, open.length - 1))
  if (open.length - 1 <= room) return parts
  const kept = [...open.slice(0, room), ...parts.filter((part) => !open.includes(part))]
  const rest = kept.reduce((left, part) => split(left, unitsOf(part.lines))[1], lines)
  const warehouse: Stock = new Map()
  for (const { serial } of rest) warehouse.set(serial, warehouseOf(await itemAt(serial, tables)))
  const last: Part =
    split(rest, warehouse)[1].length === 0
      ? { to: 'warehouse', lines: rest }
      : { to: 'wait', lines: rest, untilMs: groupTimeMs + RETRY_MS, why: 'scattered' }
  return kept.toSpliced(room, 0, last)
}

/**
 * Any store that has its units may have delivered it since the backup. So it is offered only if
 * there is no other, and then also to a store that is offline. Otherwise it waits for its seller.
 */
function placeOfRestored({ lines, passed_by }: StoreOrderRow, holders: readonly Holder[]): Part {
  const [only, another] = holders
  const isAsked = only && !another && !passed_by.includes(only.store.id) && hasRoom(only.store)
  if (isAsked && split(lines, only.stock)[1].length === 0)
    return { to: 'store', store: only.store, lines }
  return { to: 'wait', lines, untilMs: null }
}

/** `late`: the order has waited for them in vain. `passed`: they were asked. */
function whyNobody(
  lines: Lines,
  { setback }: StoreOrderRow,
  { late, passed }: Readonly<Record<'late' | 'passed', readonly Holder[]>>,
): Setback {
  const lieAt = (holders: readonly Holder[]): boolean => split(lines, sumOf(holders))[0].length > 0
  if (lieAt(late)) return 'unanswered'
  if (!lieAt(passed)) return 'gone'
  return setback === 'unanswered' ? 'unanswered' : 'refused'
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
    const covered = others.map(({ stock }) =>
      rest.reduce((sum, line) => sum + coveredBy(stock, line), 0),
    )
    const best = others[covered.indexOf(Math.max(1, ...covered))]
    if (best === undefined) break
    const [taken, left] = split(rest, best.stock)
    parts.push({ to: 'store', store: best.store, lines: taken })
    others = others.filter((holder) => holder !== best)
    rest = left
  }
  return { parts, rest }
}

function sumOf(holders: readonly Holder[]): Stock {
  const sum: Stock = new Map()
  for (const { stock } of holders) {
    for (const [serial, units] of stock) sum.set(serial, (sum.get(serial) ?? 0) + units)
  }
  return sum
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
