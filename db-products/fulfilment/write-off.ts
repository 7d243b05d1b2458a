/** Takes cancelled units out of the stock, because whoever has cancelled them says that they are gone. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { addToItem, warehouseOf } from '../items/stock.ts'
import { itemAt, items, type Units } from '../items/tables.ts'
import { atMost, minus, plus } from '../items/units.ts'
import { looseOf, type Placed, unitsIn } from '../orders/units.ts'
import { putBackOnSale } from '../stores/orders.ts'
import { NOTIFIED_AT_ONCE, shelvesOf, updateShelf } from '../stores/shelves.ts'
import type { StoreOrderLine, StoreOrderRow } from '../stores/tables.ts'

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
