/**
 * The *part* of an order that lies in another group than the first: a reservation that follows the
 * revisions of the order (revisions.ts).
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import { findItem } from '../items/rows.ts'
import { confirm, hold, release } from '../reservations/holds.ts'
import { type ReservationLine, reservations } from '../reservations/tables.ts'
import { orderedUnits, partLines, positive, reservationOfOrder } from './fields.ts'
import { findProduct } from './find.ts'
import { grownLine, orderedLine, productIdOf } from './lines.ts'
import { orderParts } from './tables.ts'

const givenPart = z.object({
  purchaseId: reservationOfOrder,
  revision: positive,
  state: z.enum(['open', 'delivered', 'cancelled']),
  /** What the order has in this group. */
  lines: partLines,
  /** What an attempt needs besides. */
  wanted: orderedUnits,
})

type HeldPart = { readonly isStale: boolean; readonly lines: ReservationLine[] }

export const partCalls = {
  holdPart: command('holdPart', {
    mustApply: true,
    callers: ['partners'],
    refusals: ['ITEM_NOT_FOUND', 'OUT_OF_STOCK', 'ILLEGAL_TRANSITION'],
    shape: givenPart,
    apply: holdPart,
    reply: ({ isStale, lines }) => ({ isStale, lines }),
  }),
}

/** Can be repeated, and may come late. */
async function holdPart(
  { purchaseId, revision, state, lines, wanted }: z.output<typeof givenPart>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<HeldPart>> {
  const key = { purchase_id: purchaseId }
  const known = (await tables.get(orderParts, key))?.revision ?? 0
  if (revision < known) return succeed({ isStale: true, lines: [] })
  const before = await tables.get(reservations, key)
  if (before !== undefined && before.state !== 'held') {
    if (wanted.length === 0) return succeed({ isStale: false, lines: [] })
    const message = 'This order has ended in a time that a restore has lost. Ask the operator'
    return refuse('ILLEGAL_TRANSITION', { message })
  }
  const held = before?.lines ?? []
  // Another call of the same attempt may rely on what is held.
  const kept = new Map((revision === known ? held : lines).map((line) => [line.serial, line]))
  const lack = await lackOf([...kept.values()], held, tables)
  if (lack !== undefined) return lack
  const grown: ReservationLine[] = []
  for (const one of wanted) {
    const item = await findProduct(one.productId, tables)
    const line = await orderedLine(one, item, unitsOf(item?.serial, held), tables)
    if (!line.ok) return line
    grown.push(line.value)
    const { serial, quantity } = line.value
    if (quantity > (kept.get(serial)?.quantity ?? 0)) kept.set(serial, line.value)
  }

  tables.put(orderParts, { ...key, revision })
  await hold({ ...key, buyer_id: null, lines: [...kept.values()] }, tables, groupTimeMs)
  if (state === 'delivered') await confirm({ purchaseId }, tables, groupTimeMs)
  if (state === 'cancelled') await release({ purchaseId }, tables, groupTimeMs)
  return succeed({ isStale: false, lines: grown })
}

function unitsOf(serial: number | undefined, lines: readonly ReservationLine[]): number {
  return lines.find((line) => line.serial === serial)?.quantity ?? 0
}

/** Only after a restore can an order have units that are not held yet. Their item may be hidden. */
async function lackOf(
  lines: readonly ReservationLine[],
  held: readonly ReservationLine[],
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  for (const line of lines) {
    const units = unitsOf(line.serial, held)
    if (line.quantity <= units) continue
    const wanted = { productId: productIdOf(line), quantity: line.quantity }
    const grown = grownLine(wanted, await findItem(line, tables), units)
    if (!grown.ok) return grown
  }
  return undefined
}
