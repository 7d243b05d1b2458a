/**
 * Counts a refund in the sales, their orders and their sellers, and puts its units back on sale if
 * it says so. The buyer has the money. An order that has decided the refund has moved its units then.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { refundDecision } from '../../platform/rpc/refund-decision.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { countInTrades } from '../consortium/repaying.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { itemAt, items } from '../items/tables.ts'
import { showIfEarlier } from '../ledger/orders.ts'
import { type Counted, countInOrders, type Repaid } from '../orders/refunds.ts'
import { openOf } from '../orders/rows.ts'
import { countOf, minus } from '../orders/units.ts'
import { sender } from '../shipping/fields.ts'
import { RefundedParts } from '../stores/refunded.ts'
import { countInSale, restock } from './restock.ts'
import { refunds, type SaleRow } from './tables.ts'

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
  postageOf: unlessEmpty(z.array(sender).max(field.LINES_MAX)),
  isReturn: unlessEmpty(z.boolean()),
  decision: unlessEmpty(refundDecision),
})

/** `tellsPartners`: not while a replica lacks that. */
type Refund = z.output<typeof refund> & { readonly tellsPartners?: true | undefined }

export const refundCalls = {
  countRefund: command('countRefund', {
    since: 7,
    mustApply: true,
    callers: ['buyers'],
    route: 'chosen',
    refusals: ['NOT_REFUNDABLE'],
    shape: refund.transform((fields): Refund => ({ ...fields, tellsPartners: true })),
    prefetch: ({ refundId }, keys) => keys.add(refunds, { refund_id: refundId }),
    apply: countRefund,
    reply: () => ({}),
  }),
}

export const salesOfPurchaseSql =
  'SELECT * FROM state.sales WHERE purchase_id = $1 ORDER BY sale_serial'

export async function salesOfPurchase(id: string, tables: TableSession): Promise<SaleRow[]> {
  return (await tables.select(salesOfPurchaseSql, [id])).rows as SaleRow[]
}

/** Idempotent by refund id. NOT_REFUNDABLE if these units were not sold. */
async function countRefund(
  {
    refundId,
    purchaseId,
    lines: named,
    restock: isRestocked,
    postageOf = [],
    isReturn,
    decision,
    tellsPartners,
  }: Refund,
  tables: TableSession,
): Promise<Outcome<object>> {
  if (await tables.get(refunds, { refund_id: refundId })) return succeed({})
  const lines = named.map(({ itemId: { serial }, quantity }) => ({ serial, quantity }))
  const sold = await salesOfPurchase(purchaseId, tables)
  for (const { serial, quantity } of lines) {
    const sale = sold.find((one) => one.serial === serial)
    // The sale of a partner's item is the partner's to count.
    if (!sale && (await tables.get(items, { serial }))?.origin) continue
    if (sale === undefined || sale.refunded + quantity > sale.quantity) {
      return refuse('NOT_REFUNDABLE', { message: `Purchase ${purchaseId} lacks these units` })
    }
  }
  const repaid = { refundId, purchaseId, lines, postageOf, isReturn, decision }
  const orders = await countUnits(repaid, { sold, isRestocked }, tables)
  const moved = orders.flatMap((one) => one.moved)
  if (tellsPartners) await countInTrades({ ...repaid, lines: minus(lines, moved) }, tables)
  tables.put(refunds, { refund_id: refundId })
  return succeed({})
}

/** `sold`: the sales of its purchase, which have these units. */
export async function countUnits(
  repaid: Repaid,
  { sold, isRestocked }: { readonly sold: readonly SaleRow[]; readonly isRestocked: boolean },
  tables: TableSession,
): Promise<Counted[]> {
  const orders = await countInOrders(repaid, tables)
  const parts = new RefundedParts(tables)
  for (const { serial, quantity } of repaid.lines) {
    const found = sold.find((one) => one.serial === serial)
    if (found === undefined) continue
    const sale = await countInSale(found.sale_serial, quantity, tables)
    const { order, moved = [] } = orders.find((one) => one.order.seller_id === sale.seller_id) ?? {}
    await showIfEarlier({ ...sale, quantity }, order, tables)
    const units = quantity - countOf(serial, moved)
    if (units === 0) continue
    const open = order && countOf(serial, openOf(order))
    await moveUnits(sale, { units, open, isRestocked, parts }, tables)
  }
  parts.store()
  return orders
}

/** `open`: the units of the sale that its order has yet to ship. Undefined without an order. */
type Refunded = {
  readonly units: number
  readonly open: number | undefined
  readonly isRestocked: boolean
  readonly parts: RefundedParts
}

async function moveUnits(
  sale: SaleRow,
  { units, open, isRestocked, parts }: Refunded,
  tables: TableSession,
): Promise<void> {
  const { stores } = await itemAt(sale.serial, tables)
  const owed = open ?? sale.quantity - sale.refunded
  const { backOnSale = 0, stillOpen = 0 } = stores ? await parts.drop(sale, owed) : {}
  const counts = { units: units - backOnSale, stillOpen: open ?? stillOpen }
  if (isRestocked) await restock(sale.sale_serial, counts, tables)
}
