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
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { findItem } from '../items/rows.ts'
import { spareOf, withMoreForSale } from '../items/stock.ts'
import { type ItemRow, items } from '../items/tables.ts'
import { isLive } from '../ledger/live.ts'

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
export type Units = { itemId: string; quantity: number }

/** It has a row once a lost sale has had units. Until then, a checkout need not look for any. */
export const anyLostSale = { name: 'lost sales' } as const

export const counterOf = (purchaseId: string, { serial }: Pick<ItemRow, 'serial'>) => ({
  name: `lost sale ${purchaseId} of ${serial}`,
})

export const lostUnitsCalls = {
  countLostUnits: command('countLostUnits', {
    since: 26,
    mustApply: true,
    callers: onlyOperator,
    route: 'chosen',
    shape: lostSale.extend({ restock: z.boolean() }),
    apply: count,
    reply: (moved) => ({ moved }),
  }),
}

/** Its value has the units that this command has moved. */
async function count(
  sale: LostSale & { readonly restock: boolean },
  tables: TableSession,
): Promise<Outcome<Units[]>> {
  if (sale.restock) return succeed(await putBack(sale, tables))
  if (await isTestAmongReal(sale.mode, tables)) return succeed([])
  const lines = await takeOffSale(sale, tables)
  return succeed(
    lines.flatMap(({ itemId, added }) => (added > 0 ? { itemId, quantity: added } : [])),
  )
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
  { purchaseId, lines }: LostSale,
  tables: TableSession,
): Promise<(Units & { added: number })[]> {
  const taken = []
  for (const line of lines) {
    const item = await findItem(line.item, tables)
    if (item === undefined || item.origin) continue
    const before = await lostUnitsOf(purchaseId, item, tables)
    const added = Math.max(0, Math.min(line.quantity - before, spareOf(item)))
    if (added > 0) {
      tables.put(items, withMoreUnits(item, -added))
      tables.put(counters, { ...counterOf(purchaseId, item), value: before + added })
      tables.put(counters, { ...anyLostSale, value: 1 })
    }
    taken.push({ itemId: itemId(item.category, item.serial), quantity: before + added, added })
  }
  return taken
}

type Named = { readonly item: LostSale['lines'][number]['item'] }

/** Resolves with the units that are for sale again. */
export async function putBack(
  { purchaseId, lines }: { readonly purchaseId: string; readonly lines: readonly Named[] },
  tables: TableSession,
): Promise<Units[]> {
  const back: Units[] = []
  for (const line of lines) {
    const quantity = await lostUnitsOf(purchaseId, line.item, tables)
    const item = quantity > 0 ? await findItem(line.item, tables) : undefined
    if (item === undefined) continue
    tables.put(items, withMoreUnits(item, quantity))
    tables.put(counters, { ...counterOf(purchaseId, item), value: 0 })
    back.push({ itemId: itemId(item.category, item.serial), quantity })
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
  return own > 0 ? withMoreUnits(item, own) : item
}

export async function hasLostSales(tables: Pick<TableSession, 'get'>): Promise<boolean> {
  return (await tables.get(counters, anyLostSale)) !== undefined
}

async function lostUnitsOf(
  purchaseId: string,
  item: Pick<ItemRow, 'serial'>,
  tables: TableSession,
): Promise<number> {
  return (await hasLostSales(tables)) ? lastNumber(counterOf(purchaseId, item).name, tables) : 0
}

function withMoreUnits(item: ItemRow, units: number): ItemRow {
  return withMoreForSale({ ...item, put_up: item.put_up + units }, units)
}
