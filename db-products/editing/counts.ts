/**
 * Counts of an item's warehouse. The item remembers what its latest count has changed, so that a
 * client can take exactly that back, even if it has never got the answer.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { formerIdWithoutDoubts, importedInFormerId } from '../../common/former-count-ids.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import * as field from '../fields.ts'
import { refuseField } from '../items/outcomes.ts'
import { spareOf, warehouseOf, withOwedDeducted, withUnits } from '../items/stock.ts'
import type { ItemRow } from '../items/tables.ts'

/** Without `units` and `change`, the item only remembers `id` and `imported`. */
export const warehouseCount = z.object({
  id: field.countId,
  units: integer(0, QUANTITY_MAX).optional(),
  /** Since version 19. */
  change: integer(-QUANTITY_MAX, QUANTITY_MAX).optional(),
  /** Since version 24. The item owes what `change` cannot take away yet. */
  mayOwe: z.boolean().optional(),
  /** Since version 31, like the next one. The id of the count that the client has seen. */
  ifId: field.countId.optional(),
  imported: unlessEmpty(field.imported),
})

type Count = z.output<typeof warehouseCount>

/** A count says how many units the warehouse has. Those that open purchases hold are among them. */
export async function afterCount(
  item: ItemRow,
  count: Count | undefined,
  tables: TableSession,
): Promise<Outcome<ItemRow>> {
  if (count === undefined || count.id === item.count_id) return succeed(item)
  if (count.ifId !== undefined && count.ifId !== item.count_id) {
    return refuseField('count', 'is not taken, because the item was counted again meanwhile')
  }
  if (repeatsExport(count, item)) return succeed(item)
  const owedBefore = item.counted?.owed ?? 0
  const { more, owed } = effectOf(count, item, owedBefore)
  if (item.quantity + more < 0) {
    // Otherwise, if these purchases fail, units that do not exist would be for sale.
    const least = warehouseOf(item) - item.quantity
    const message = `Open purchases and orders hold ${least} units. Count again when they have ended`
    return refuse('TOO_FEW_UNITS', { message, details: { available: item.quantity } })
  }
  // Before 0.5.0, an item does not remember what a count has changed.
  const counted = (await isGroupAt('0.5.0', tables))
    ? { added: more + owedBefore - owed, addedByHand: 0, owed }
    : null
  const imported = count.imported ?? null
  return afterChange({ ...item, count_id: count.id, counted, imported }, more)
}

/** For log entries from an importer of 0.5.0, which could not see that its export was taken already. */
function repeatsExport(count: Count, { imported }: ItemRow): boolean {
  if (count.imported !== undefined || imported?.file === undefined) return false
  const { exportVersion, quantities = [] } = importedInFormerId(count.id) ?? {}
  if (exportVersion === undefined || exportVersion > (imported.exportVersion ?? 0)) return false
  return quantities.every((quantity) => imported.quantities.includes(quantity))
}

/** For an item that is published, so that no later import takes it for its own draft. */
export function withoutDoubts({
  count_id,
  imported,
}: ItemRow): Pick<ItemRow, 'count_id' | 'imported'> {
  return {
    count_id: count_id && formerIdWithoutDoubts(count_id),
    imported: imported && { ...imported, doubts: [] },
  }
}

/** `more`: the units that go on sale, or off sale if it is negative. */
function effectOf(
  { units, change = 0, mayOwe }: Count,
  item: ItemRow,
  owed: number,
): { readonly more: number; readonly owed: number } {
  if (units !== undefined) return { more: units - warehouseOf(item), owed: 0 }
  if (!mayOwe) return { more: Math.max(change, -item.quantity), owed }
  const wanted = change - owed
  const more = Math.max(wanted, -spareOf(item))
  return { more, owed: Math.min(more - wanted, QUANTITY_MAX) }
}

/** The seller adds units, or takes them away. TOO_FEW_UNITS, QUANTITY_LIMIT. */
export function afterChangeByHand(item: ItemRow, change: number): Outcome<ItemRow> {
  const { counted: before } = item
  const counted = before && { ...before, addedByHand: before.addedByHand + change }
  return afterChange({ ...item, counted }, change)
}

function afterChange(item: ItemRow, change: number): Outcome<ItemRow> {
  const changed = withUnits(item, item.quantity + change)
  return changed.ok ? succeed(withOwedDeducted(changed.value)) : changed
}
