/** What is counted for sellers: their items, pictures, votes and units sold. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type SellerRow, sellers } from './tables.ts'

/** A seller has a row from the first item on. Until then, this stands for it. */
export function newSeller(sellerId: number): SellerRow {
  const counts = { up: 0, down: 0, items_sold: 0, items: 0, picture_bytes: 0 }
  return { seller_id: sellerId, ...counts, holiday: null }
}

export async function findSeller(sellerId: number, tables: TableSession): Promise<SellerRow> {
  return (await tables.get(sellers, { seller_id: sellerId })) ?? newSeller(sellerId)
}

export async function countForSeller(
  sellerId: number,
  added: Partial<Omit<SellerRow, 'seller_id' | 'holiday'>>,
  tables: TableSession,
): Promise<void> {
  const seller = await findSeller(sellerId, tables)
  tables.put(sellers, {
    seller_id: sellerId,
    up: seller.up + (added.up ?? 0),
    down: seller.down + (added.down ?? 0),
    items_sold: seller.items_sold + (added.items_sold ?? 0),
    items: seller.items + (added.items ?? 0),
    picture_bytes: seller.picture_bytes + (added.picture_bytes ?? 0),
    holiday: seller.holiday,
  })
}
