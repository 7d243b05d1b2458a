/** Takes units out of a sale: out of its counts, and back on sale in the seller's warehouse. */
import { assert } from '../../common/assert.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { withMoreForSale, withOwedDeducted } from '../items/stock.ts'
import { itemAt, items } from '../items/tables.ts'
import { countForSeller } from '../sellers/counts.ts'
import { type SaleRow, sales } from './tables.ts'

export async function saleAt(sale_serial: number, tables: TableSession): Promise<SaleRow> {
  const sale = await tables.get(sales, { sale_serial })
  assert(sale !== undefined, 'sales are never deleted')
  return sale
}

export const salesOfPurchaseSql =
  'SELECT * FROM state.sales WHERE purchase_id = $1 ORDER BY sale_serial'

export async function salesOfPurchase(id: string, tables: TableSession): Promise<SaleRow[]> {
  return (await tables.select(salesOfPurchaseSql, [id])).rows as SaleRow[]
}

/** The units no longer count as sold. Returns the new row. */
export async function countInSale(
  serial: number,
  units: number,
  tables: TableSession,
): Promise<SaleRow> {
  // Without the old row in the session, the feed would call the change a new sale.
  const before = await saleAt(serial, tables)
  const sale = { ...before, refunded: before.refunded + units }
  tables.put(sales, sale)
  await countForSeller(sale.seller_id, { items_sold: -units }, tables)
  return sale
}

type Restocked = {
  readonly units: number
  /** Units of the sale that have yet to be delivered. */
  readonly stillOpen: number
  /** The units were delivered, so they exist, whatever the item owes. */
  readonly isReturn?: true
}

export async function restock(
  saleSerial: number,
  { units, stillOpen, isReturn }: Restocked,
  tables: TableSession,
): Promise<void> {
  if (units <= 0) return
  const sale = await saleAt(saleSerial, tables)
  const item = await itemAt(sale.serial, tables)
  // A removed item is sold out for good, and no item has more than the limit.
  const room = item.is_removed ? 0 : QUANTITY_MAX - item.quantity - item.held
  // Units that the buyer still gets cannot come back.
  const returned = Math.min(units, room, sale.quantity - sale.returned - stillOpen)
  if (returned <= 0) return
  tables.put(items, withOwedDeducted(withMoreForSale(item, returned), isReturn ? 0 : returned))
  tables.put(sales, { ...sale, returned: sale.returned + returned })
}
