/**
 * Keeps the units of a sale that a restore has lost off sale, because somebody has paid for them
 * (decision 0083). A counter for each purchase and item says how many those are, so each step can be
 * repeated.
 */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { type Mode, modes } from '../../common/ledger/modes.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { findItem } from '../items/rows.ts'
import { deductOwed, spareOf, withMoreForSale } from '../items/stock.ts'
import { type ItemRow, items } from '../items/tables.ts'
import { isLive } from '../ledger/live.ts'
import { release } from './holds.ts'
import { reservations } from './tables.ts'

/** As many as a cart holds. */
const LINES_MAX = 100

export const lostSale = z.object({
  purchaseId: field.purchaseId,
  lines: z
    .array(
      z
        .object({ itemId: field.itemReference, quantity: field.lineQuantity })
        .transform(field.withItem),
    )
    .max(LINES_MAX),
  mode: z.enum(modes),
})

type LostSale = z.output<typeof lostSale>
type Line = { readonly item: field.ItemReference; readonly quantity: number }
type Sale = { readonly purchaseId: string; readonly lines: readonly Line[] }
type Moved = field.ItemReference & { readonly quantity: number }
export type Units = { itemId: string; quantity: number }

/** It has a row once any lost sale is counted. Until then, a checkout need not look for one. */
export const anyLostSale = { name: 'lost sales' } as const

export const counterOf = (purchaseId: string, { serial }: Pick<ItemRow, 'serial'>) => ({
  name: `lost sale ${purchaseId} of ${serial}`,
})

export const lostUnitsCalls = {
  countLostUnits: command('countLostUnits', {
    mustApply: true,
    callers: onlyOperator,
    route: 'chosen',
    shape: lostSale.extend({ restock: z.boolean() }),
    apply: count,
    reply: (moved) => ({ moved }),
  }),
}

/** Its value has the lines that this command has counted, with the units that it has moved. */
async function count(
  sale: LostSale & { readonly restock: boolean },
  tables: TableSession,
): Promise<Outcome<Units[]>> {
  if (sale.restock) {
    const back = await putBack(sale, tables)
    await deductOwed(back, tables)
    return succeed(back.map(unitsOf))
  }
  if (await isTestAmongReal(sale.mode, tables)) return succeed([])
  // The seller may have corrected the stock since the first time.
  const lines = await linesWhere(sale, (lost) => lost === undefined, tables)
  return succeed(await takeOffSale({ ...sale, lines }, tables))
}

/** Such a payment changes neither stock nor balances. */
export async function isTestAmongReal(mode: Mode, tables: TableSession): Promise<boolean> {
  return mode === 'test' && (await isLive(tables))
}

/**
 * Resolves with the units that are off sale now, for each line whose item is there. Units that are
 * held, sold again or in a store stay where they are.
 */
export async function takeOffSale(
  { purchaseId, lines }: Sale,
  tables: TableSession,
): Promise<Units[]> {
  const taken: Units[] = []
  for (const line of lines) {
    const item = await findItem(line.item, tables)
    if (item === undefined || item.origin) continue
    const before = (await lostUnitsOf(purchaseId, item, tables)) ?? 0
    const more = Math.max(0, Math.min(line.quantity - before, spareOf(item)))
    if (more > 0) tables.put(items, withMoreUnits(item, -more))
    tables.put(counters, { ...counterOf(purchaseId, item), value: before + more })
    tables.put(counters, { ...anyLostSale, value: 1 })
    taken.push(unitsOf({ ...line.item, quantity: before + more }))
  }
  return taken
}

/** Resolves with the units that are for sale again. */
export async function putBack({ purchaseId, lines }: Sale, tables: TableSession): Promise<Moved[]> {
  const back: Moved[] = []
  for (const line of lines) {
    const quantity = (await lostUnitsOf(purchaseId, line.item, tables)) ?? 0
    const item = quantity > 0 ? await findItem(line.item, tables) : undefined
    if (item === undefined) continue
    tables.put(items, withMoreUnits(item, quantity))
    tables.put(counters, { ...counterOf(purchaseId, item), value: 0 })
    back.push({ ...line.item, quantity })
  }
  return back
}

/** The item as a buyer finds it who repeats the request of a lost purchase. */
export async function withOwnUnits(
  item: ItemRow,
  purchaseId: string,
  tables: TableSession,
): Promise<ItemRow> {
  const own = await lostUnitsOf(purchaseId, item, tables)
  return own ? withMoreUnits(item, own) : item
}

/** Like release(). But if the repeat of a lost purchase fails, its units are still paid for. */
export async function releaseUnlessLost(
  command: { readonly purchaseId: string },
  tables: TableSession,
  groupTimeMs: number,
): ReturnType<typeof release> {
  const { purchaseId } = command
  const before = await tables.get(reservations, { purchase_id: purchaseId })
  const outcome = await release(command, tables, groupTimeMs)
  if (before?.state !== 'held') return outcome
  const held = before.lines.map(({ category, serial, quantity }) => ({
    item: { category, serial },
    quantity,
  }))
  const lines = await linesWhere({ purchaseId, lines: held }, (lost) => lost !== undefined, tables)
  await takeOffSale({ purchaseId, lines }, tables)
  return outcome
}

export async function hasLostSales(tables: Pick<TableSession, 'get'>): Promise<boolean> {
  return (await tables.get(counters, anyLostSale)) !== undefined
}

/** Undefined: no lost sale of this purchase and item was ever counted. */
async function lostUnitsOf(
  purchaseId: string,
  item: Pick<ItemRow, 'serial'>,
  tables: TableSession,
): Promise<number | undefined> {
  if (!(await hasLostSales(tables))) return undefined
  return (await tables.get(counters, counterOf(purchaseId, item)))?.value
}

async function linesWhere(
  { purchaseId, lines }: Sale,
  isWanted: (lostUnits: number | undefined) => boolean,
  tables: TableSession,
): Promise<Line[]> {
  const wanted: Line[] = []
  for (const line of lines) {
    if (isWanted(await lostUnitsOf(purchaseId, line.item, tables))) wanted.push(line)
  }
  return wanted
}

function unitsOf({ category, serial, quantity }: Moved): Units {
  return { itemId: itemId(category, serial), quantity }
}

function withMoreUnits(item: ItemRow, units: number): ItemRow {
  return withMoreForSale({ ...item, put_up: item.put_up + units }, units)
}
