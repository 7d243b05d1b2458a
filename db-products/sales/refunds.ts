/**
 * Counts a refund in the sales and for their sellers, and puts its units back on sale if it says
 * so. The customers group has decided that there is such a refund, and the buyer has the money.
 */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { items } from '../items/tables.ts'
import { countForSeller } from '../sellers/counts.ts'
import { dropRefunded } from '../stores/orders.ts'
import { withMoreForSale } from '../stores/units.ts'
import { refunds, type SaleRow, sales } from './tables.ts'

const refund = z.object({
  refundId: field.purchaseId,
  purchaseId: field.purchaseId,
  lines: z
    .array(z.object({ itemId: field.itemReference, quantity: field.lineQuantity }))
    .max(field.LINES_MAX)
    .refine((lines) => new Set(lines.map(({ itemId }) => itemId.serial)).size === lines.length, {
      error: 'must name each item once',
    }),
  restock: z.boolean(),
})

export const refundCalls = {
  countRefund: command('countRefund', {
    since: 7,
    callers: ['buyers'],
    route: 'chosen',
    refusals: ['NOT_REFUNDABLE'],
    shape: refund,
    prefetch: ({ refundId }, keys) => keys.add(refunds, { refund_id: refundId }),
    apply: countRefund,
    reply: () => ({}),
  }),
}

export const salesOfPurchaseSql =
  'SELECT * FROM state.sales WHERE purchase_id = $1 ORDER BY sale_serial'

/** Idempotent by refund id. NOT_REFUNDABLE if these units were not sold. */
async function countRefund(
  { refundId: refund_id, purchaseId, lines, restock }: z.output<typeof refund>,
  tables: TableSession,
): Promise<Outcome<object>> {
  if (await tables.get(refunds, { refund_id })) return succeed({})
  const sold = (await tables.select(salesOfPurchaseSql, [purchaseId])).rows as SaleRow[]
  for (const { itemId, quantity } of lines) {
    const before = sold.find(({ serial }) => serial === itemId.serial)
    // The sale of a partner's item is the partner's to count.
    if (!before && (await tables.get(items, { serial: itemId.serial }))?.origin) continue
    if (before === undefined || before.refunded + quantity > before.quantity) {
      return refuse('NOT_REFUNDABLE', { message: `Purchase ${purchaseId} lacks these units` })
    }
    // Without the old row in the session, the feed would call the change a new sale.
    const { item } = await rowsOf(before, tables)
    const sale = { ...before, refunded: before.refunded + quantity }
    tables.put(sales, sale)
    const { backOnSale = 0, stillOpen = 0 } = item.stores ? await dropRefunded(sale, tables) : {}
    if (restock) await takeBack(sale, { units: quantity - backOnSale, stillOpen }, tables)
    await countForSeller(sale.seller_id, { items_sold: -quantity }, tables)
  }
  tables.put(refunds, { refund_id })
  return succeed({})
}

async function rowsOf({ sale_serial, serial }: SaleRow, tables: TableSession) {
  const sale = await tables.get(sales, { sale_serial })
  const item = await tables.get(items, { serial })
  assert(sale !== undefined && item !== undefined, 'the rows of sales and items stay for ever')
  return { sale, item }
}

/** `stillOpen`: units of the sale that have yet to be delivered. */
async function takeBack(
  refunded: SaleRow,
  { units, stillOpen }: { readonly units: number; readonly stillOpen: number },
  tables: TableSession,
): Promise<void> {
  const { sale, item } = await rowsOf(refunded, tables)
  // A removed item is sold out for good, and no item has more than the limit.
  const room = item.is_removed ? 0 : QUANTITY_MAX - item.quantity - item.held
  // Only units that have left can come back.
  const returned = Math.min(units, room, sale.quantity - sale.returned - stillOpen)
  if (returned <= 0) return
  tables.put(items, withMoreForSale(item, returned))
  tables.put(sales, { ...sale, returned: sale.returned + returned })
}
