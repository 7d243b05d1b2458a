/**
 * Moves the stock when units of an order are sent, cancelled or returned. It changes items, shelves
 * and the order's parts (orders/units.ts). The caller changes the order's row.
 */
import { assert } from '../../common/assert.ts'
import { openUnits } from '../../common/orders/orders.ts'
import type { UnitSource } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { addToItem, deductOwed, warehouseOf } from '../items/stock.ts'
import { itemAt, items, type Units } from '../items/tables.ts'
import { atMost, countOf, minus, plus } from '../items/units.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { givingWay, looseOf, openOf, type Placed, unitsIn } from '../orders/units.ts'
import { restock, saleAt } from '../sales/restock.ts'
import {
  listAtStore,
  putBackOnSale,
  setAside,
  split,
  unassigned,
  unitsOf,
} from '../stores/orders.ts'
import { NOTIFIED_AT_ONCE, shelvesOf, updateShelf } from '../stores/shelves.ts'
import {
  type Setback,
  type StoreOrderLine,
  type StoreOrderRow,
  storeOrders,
} from '../stores/tables.ts'

/** The seller can send its own units, and those that no store has accepted if it has them, too. */
export async function sendable(placed: Placed, tables: TableSession): Promise<Units[]> {
  const spare: Units[] = []
  for (const { serial, quantity } of unitsIn(placed, 'waiting', 'offered')) {
    spare.push({ serial, quantity: Math.min(quantity, warehouseOf(await itemAt(serial, tables))) })
  }
  return plus(looseOf(placed), unitsIn(placed, 'warehouse'), spare)
}

/** These units, which are sendable(), leave the warehouse. */
export async function sendUnits(
  placed: Placed,
  units: readonly Units[],
  tables: TableSession,
): Promise<void> {
  const ending = { state: 'delivered', setback: null } as const
  for (const { lines } of await endInParts(placed, { units }, ending, tables)) {
    for (const { serial, quantity } of lines)
      await addToItem(serial, { waiting: -quantity }, tables)
  }
}

/**
 * What becomes of cancelled units. `restock in stores`: only those are for sale again that the
 * seller's warehouse did not have, and so cannot have sent.
 */
export type Fate = 'restock' | 'write off' | 'restock in stores'

/** Old log entries that do not say which units they mean restock those in stores anyway. */
export async function fateOf(
  restock: boolean,
  from: UnitSource | undefined,
  tables: TableSession,
): Promise<Fate> {
  if (restock) return 'restock'
  // Before 0.6.0, units that lie in stores go back on sale although they are missing.
  const isOld = from === undefined && !(await isGroupAt('0.6.0', tables))
  return isOld ? 'restock in stores' : 'write off'
}

type Freed = {
  readonly units: readonly Units[]
  readonly why: Setback
  readonly fate: Fate
  /** The part that has them all. Without it, loose units go first, and then `givingWay` counts. */
  readonly from?: StoreOrderRow
  /** They are written off, but their order counts them as shipped (pickups.ts). */
  readonly isDelivered?: boolean
  /** They have spoiled while they waited, so they are not those that a count has missed. */
  readonly isSpoiled?: boolean
}

/** These open units are not delivered any more. Ask writeOffProblem() before you write them off. */
export async function freeUnits(
  placed: Placed,
  { units, why, fate, from, isDelivered, isSpoiled }: Freed,
  tables: TableSession,
): Promise<void> {
  const ending = isDelivered
    ? ({ state: 'delivered', setback: null } as const)
    : ({ state: 'cancelled', setback: why } as const)
  const restocked: Units[] = []
  const missing: Units[] = []
  for (const part of await endInParts(placed, { units, from }, ending, tables)) {
    if (fate === 'restock' || (fate === 'restock in stores' && part.state !== 'warehouse')) {
      await putBackOnSale(part.lines, tables)
      restocked.push(...part.lines)
    } else missing.push(...(await writeOff(part, tables)))
  }
  await deductOwed(restocked, tables)
  const loose = from ? [] : atMost(units, looseOf(placed))
  if (fate === 'write off' && !isSpoiled) await lowerOwed([...missing, ...loose], tables)
  if (fate !== 'restock') return
  const stillOpen = minus(openOf(placed.order), units)
  for (const { serial, sale } of placed.order.lines) {
    if (sale === null) continue
    const counts = { units: countOf(serial, loose), stillOpen: countOf(serial, stillOpen) }
    await restock(sale, counts, tables)
  }
}

/**
 * Takes the units that are not loose out of their parts. Returns those parts as they were, with
 * only these lines, which now count as waiting. If a part keeps some units, the others get a new id.
 */
async function endInParts(
  placed: Placed,
  { units, from }: { readonly units: readonly Units[]; readonly from?: StoreOrderRow | undefined },
  ending: Pick<StoreOrderRow, 'state' | 'setback'>,
  tables: TableSession,
): Promise<StoreOrderRow[]> {
  const ended: StoreOrderRow[] = []
  let left = from ? units : minus(units, looseOf(placed))
  const inTurn = givingWay.flatMap((way) => placed.parts.filter(({ state }) => state === way))
  for (const part of from ? [from] : inTurn) {
    const [lines, kept] = split(part.lines, unitsOf(left))
    if (lines.length === 0) continue
    left = minus(left, lines)
    if (part.store_id !== null) await setAside(part.store_id, lines, -1, tables)
    for (const { serial, quantity } of part.state === 'warehouse' ? lines : []) {
      await addToItem(serial, { waiting: quantity }, tables)
    }
    await listAtStore({ ...part, lines: kept }, tables)
    if (kept.length > 0) tables.put(storeOrders, { ...part, lines: kept })
    const id = kept.length > 0 ? await nextNumber('store_order', tables) : part.id
    tables.put(storeOrders, { ...part, ...unassigned, ...ending, id, lines })
    ended.push({ ...part, lines })
  }
  assert(left.length === 0, 'each open unit of an order is loose or in a part')
  return ended
}

/** Shipped units are for sale again. */
export async function putBack(
  { lines }: SellerOrderRow,
  units: readonly Units[],
  tables: TableSession,
): Promise<void> {
  for (const line of lines) {
    const counts = { units: countOf(line.serial, units), stillOpen: openUnits(line) }
    if (line.sale !== null) await restock(line.sale, { ...counts, isReturn: true }, tables)
  }
}

/**
 * The refund that has failed may have restocked its units. The sale does not say which of its units
 * are back, so these count as back if any are.
 */
export async function putOwedBack(
  order: SellerOrderRow,
  units: readonly Units[],
  tables: TableSession,
): Promise<void> {
  for (const { serial, sale } of order.lines) {
    const owed = countOf(serial, units)
    if (sale === null || owed === 0) continue
    const { returned } = await saleAt(sale, tables)
    await putBack(order, [{ serial, quantity: owed - returned }], tables)
  }
}

// Writing off: whoever has cancelled the units says that they are gone, so they leave the stock.

/** A sentence, if these open units cannot be written off. */
export async function writeOffProblem(
  placed: Placed,
  units: readonly Units[],
  tables: TableSession,
): Promise<string | undefined> {
  const elsewhere = minus(units, plus(looseOf(placed), unitsIn(placed, 'warehouse')))
  return await waitingProblem(atMost(elsewhere, unitsIn(placed, 'waiting')), tables)
}

/** The same for units that wait for a store. */
export async function waitingProblem(
  waiting: readonly Units[],
  tables: TableSession,
): Promise<string | undefined> {
  let shelfCount = 0
  for (const { serial, quantity } of waiting) {
    const item = await itemAt(serial, tables)
    if (warehouseOf(item) >= quantity) continue
    if (!(await isGroupAt('0.6.0', tables))) {
      return `No store has taken ${item.name} yet. Restock it, and then correct the stock of the store that lacks it.`
    }
    shelfCount += Math.min(quantity, item.stores?.ids.length ?? 0)
  }
  if (shelfCount <= NOTIFIED_AT_ONCE) return undefined
  return 'These units are spread over too many stores. Cancel fewer items at once.'
}

/**
 * `part`: as it was before its lines were taken back. They now count as waiting. Returns the units
 * that no till had reported missing before.
 */
export async function writeOff(
  { lines, state, store_id }: Pick<StoreOrderRow, 'lines' | 'state' | 'store_id'>,
  tables: TableSession,
): Promise<readonly Units[]> {
  const isUnplaced = state === 'waiting' && (await isGroupAt('0.6.0', tables))
  const missing: Units[] = []
  for (const line of lines) {
    if (isUnplaced) missing.push(await writeOffUnplaced(line, tables))
    else await takeOut(line, store_id, tables)
  }
  return isUnplaced ? missing : lines
}

/** Without a store, they leave the warehouse. */
async function takeOut(
  { serial, quantity }: Units,
  store_id: number | null,
  tables: TableSession,
): Promise<void> {
  if (store_id !== null) {
    await updateShelf({ store_id, serial }, ({ online }) => ({ online: online - quantity }), tables)
  }
  await addToItem(serial, { waiting: -quantity }, tables)
}

/**
 * No store has taken these units, so the books do not say where they should have been. Those that
 * the item is short of are known to be missing already. The others leave the warehouse, and then the
 * fullest shelves. If that was the wrong shelf, the sum is right, and a count corrects the shelves.
 */
async function writeOffUnplaced(line: StoreOrderLine, tables: TableSession): Promise<Units> {
  const { serial } = line
  const item = await itemAt(serial, tables)
  const known = Math.min(line.quantity, item.stores?.short ?? 0)
  // That only ends the shortage, and leaves nothing for sale.
  if (known > 0) await putBackOnSale([{ ...line, quantity: known }], tables)
  let left = line.quantity - known
  const warehouse = { store_id: null, online: warehouseOf(item) }
  const shelves = left > warehouse.online ? await shelvesOf(item, tables) : []
  const places = [warehouse, ...shelves.toSorted((a, b) => b.online - a.online)]
  for (const { store_id, online } of places) {
    const quantity = Math.min(left, online)
    if (quantity > 0) await takeOut({ serial, quantity }, store_id, tables)
    left -= quantity
  }
  return { serial, quantity: line.quantity - known }
}

/**
 * An item owes units that a count has missed while orders had them (items/stock.ts). Units that are
 * written off as missing are those, so the item owes fewer. They no longer count as taken away by
 * that count, or its undo would put them on sale.
 */
export async function lowerOwed(missing: readonly Units[], tables: TableSession): Promise<void> {
  if (missing.length === 0 || !(await isGroupAt('0.6.0', tables))) return
  for (const { serial, quantity } of plus(missing)) {
    const item = await itemAt(serial, tables)
    const { counted } = item
    if (!counted?.owed) continue
    const units = Math.min(counted.owed, quantity)
    const added = counted.added < 0 ? Math.min(0, counted.added + units) : counted.added
    tables.put(items, { ...item, counted: { ...counted, added, owed: counted.owed - units } })
  }
}
