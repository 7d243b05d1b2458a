/** Books the sale of a purchase that this group has lost, for `./agora settle`. */
import { type Outcome, refuse } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { ItemReference } from '../fields.ts'
import { findItem, itemNotFound } from '../items/rows.ts'
import { HELD_AT_LOST_TIME } from '../stores/tables.ts'
import { confirm, hold, reservedLine } from './holds.ts'
import { type ReservationLine, reservations, type ReservationView } from './tables.ts'

type LostSale = {
  readonly purchaseId: string
  readonly buyerId: number
  /** `ceiling`: the price that was paid. The item may have another one here. */
  readonly lines: readonly {
    readonly item: ItemReference
    readonly quantity: number
    readonly ceiling: number
  }[]
}

/** All lines or none. If the purchase has a reservation, it only confirms that. */
export async function bookSale(
  { purchaseId, buyerId, lines: sold }: LostSale,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ReservationView>> {
  if ((await tables.get(reservations, { purchase_id: purchaseId })) === undefined) {
    const lines: ReservationLine[] = []
    for (const line of sold) {
      const item = await findItem(line.item, tables)
      if (item === undefined) return itemNotFound(line.item)
      // Only the partner knows what has become of that trade.
      if (item.origin) return refuse('PARTNER_UNAVAILABLE')
      if (item.quantity < line.quantity) return refuse('OUT_OF_STOCK')
      lines.push({ ...reservedLine(item, line.quantity), price: line.ceiling })
    }
    await hold({ purchase_id: purchaseId, buyer_id: buyerId, lines }, tables, HELD_AT_LOST_TIME)
  }
  return await confirm({ purchaseId }, tables, groupTimeMs)
}
