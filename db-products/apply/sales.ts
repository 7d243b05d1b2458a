/** Finds the sales of a purchase, for commands that change them. */
import { assert } from '../../common/assert.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type SaleRow, sales } from '../tables.ts'

export const salesOfPurchaseSql =
  'SELECT sale_serial FROM state.sales WHERE purchase_id = $1 ORDER BY sale_serial'

export async function salesOfPurchase(id: string, tables: TableSession): Promise<SaleRow[]> {
  const found: SaleRow[] = []
  for (const { sale_serial } of (await tables.select(salesOfPurchaseSql, [id])).rows as SaleRow[]) {
    // Without the old row in the session, the feed would call a change a new sale.
    const sale = await tables.get(sales, { sale_serial })
    assert(sale !== undefined, 'the sale was there just now')
    found.push(sale)
  }
  return found
}
