/**
 * Counts a refund in the sales and for their sellers, and puts its units back on sale if it says
 * so. The customers group has decided that there is such a refund, and the buyer has the money.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { CountRefund } from '../commands/command.ts'
import { items, refunds, type SaleRow, sales } from '../tables.ts'
import { countForSeller } from './sellers.ts'

const salesOfPurchaseSql = 'SELECT * FROM state.sales WHERE purchase_id = $1 ORDER BY sale_serial'

/** Idempotent by refund id. NOT_REFUNDABLE if these units were not sold. */
export async function countRefund(
  { refundId: refund_id, purchaseId, lines, restock }: CountRefund,
  tables: TableSession,
): Promise<Outcome<object>> {
  if (await tables.get(refunds, { refund_id })) return succeed({})
  const sold = (await tables.select(salesOfPurchaseSql, [purchaseId])).rows as SaleRow[]
  for (const { itemId, quantity } of lines) {
    const sale = sold.find(({ serial }) => serial === itemId.serial)
    if (sale === undefined || sale.refunded + quantity > sale.quantity) {
      return refuse('NOT_REFUNDABLE', { message: `Purchase ${purchaseId} lacks these units` })
    }
    // Without the old row in the session, the feed would call the change a new sale.
    await tables.get(sales, { sale_serial: sale.sale_serial })
    const item = await tables.get(items, { serial: sale.serial })
    assert(item !== undefined, 'the row of an item stays for ever')
    // A removed item is sold out for good, and no item has more than the limit.
    const room = item.is_removed ? 0 : QUANTITY_MAX - item.quantity - item.held
    const returned = restock ? Math.min(quantity, room) : 0
    if (returned > 0) tables.put(items, { ...item, quantity: item.quantity + returned })
    tables.put(sales, {
      ...sale,
      refunded: sale.refunded + quantity,
      returned: sale.returned + returned,
    })
    await countForSeller(sale.seller_id, { items_sold: -quantity }, tables)
  }
  tables.put(refunds, { refund_id })
  return succeed({})
}
