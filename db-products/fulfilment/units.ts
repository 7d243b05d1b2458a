/** Moves the open units of an order (orders/parts.ts) when they are sent or cancelled. */
import { assert } from '../../common/assert.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { addToItem, settleOwed, warehouseOf } from '../items/stock.ts'
import { itemAt, type Units } from '../items/tables.ts'
import { atMost, countOf, minus, plus } from '../items/units.ts'
import { givingWay, looseOf, openOf, type Placed, unitsIn } from '../orders/units.ts'
import { restock } from '../sales/restock.ts'
import {
  listAtStore,
  putBackOnSale,
  setAside,
  split,
  unassigned,
  unitsOf,
} from '../stores/orders.ts'
import { type Setback, type StoreOrderRow, storeOrders } from '../stores/tables.ts'
import { lowerOwed, writeOff } from './write-off.ts'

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

type Freed = {
  readonly units: readonly Units[]
  readonly why: Setback
  readonly fate: Fate
  /** The part that has them all. Without it, loose units go first, and then `givingWay` counts. */
  readonly from?: StoreOrderRow
  /** They are written off, but their order counts them as shipped (uncollected.ts). */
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
  await settleOwed(restocked, tables)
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
