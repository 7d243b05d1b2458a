/**
 * Counts a refund in the sales and for their sellers, and puts its units back on sale if it says
 * so. The customers group has decided that there is such a refund, and the buyer has the money.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import { isRefundOfOrder } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { CountRefund } from '../commands/command.ts'
import { cancelUndelivered } from '../stores/orders.ts'
import { withMoreForSale } from '../stores/units.ts'
import { items, refunds, type SaleRow, sales } from '../tables.ts'
import { salesOfPurchase } from './sales.ts'
import { countForSeller } from './sellers.ts'

/** Idempotent by refund id. NOT_REFUNDABLE if these units were not sold. */
export async function countRefund(
  { refundId: refund_id, purchaseId, lines, restock }: CountRefund,
  tables: TableSession,
): Promise<Outcome<object>> {
  if (await tables.get(refunds, { refund_id })) return succeed({})
  const sold = await salesOfPurchase(purchaseId, tables)
  for (const { itemId, quantity } of lines) {
    const sale = sold.find(({ serial }) => serial === itemId.serial)
    if (sale === undefined || sale.refunded + quantity > sale.quantity) {
      return refuse('NOT_REFUNDABLE', { message: `Purchase ${purchaseId} lacks these units` })
    }
    const { serial, seller_id } = sale
    tables.put(sales, { ...sale, refunded: sale.refunded + quantity })
    await countForSeller(seller_id, { items_sold: -quantity }, tables)
    // Its order was cancelled first, and that has moved the units.
    if (isRefundOfOrder(refund_id)) continue
    const isInStores = Boolean((await tables.get(items, { serial }))?.stores)
    const undelivered = isInStores
      ? await cancelUndelivered(purchaseId, { serial, quantity }, tables)
      : 0
    if (restock) await takeBack(sale, quantity - undelivered, tables)
  }
  tables.put(refunds, { refund_id })
  return succeed({})
}

async function takeBack({ sale_serial, serial }: SaleRow, units: number, tables: TableSession) {
  const sale = await tables.get(sales, { sale_serial })
  const item = await tables.get(items, { serial })
  assert(sale !== undefined && item !== undefined, 'the rows of sales and items stay for ever')
  // A removed item is sold out for good, and no item has more than the limit.
  const room = item.is_removed ? 0 : QUANTITY_MAX - item.quantity - item.held
  // The units of a cancelled order are back already.
  const returned = Math.min(units, room, sale.quantity - sale.returned)
  if (returned <= 0) return
  tables.put(items, withMoreForSale(item, returned))
  tables.put(sales, { ...sale, returned: sale.returned + returned })
}
