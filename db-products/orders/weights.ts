/** Estimates what a command about an order will weigh (costly-writes.ts). */
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { rowBytes, rowWeight } from '../../platform/postgres/tables/row-bytes.ts'
import { weightOfItems } from '../items/weights.ts'
import { sellerOrders } from './tables.ts'

/** The whole order is written to its table, the feed and the stored result. */
const copies = 3

/** Any of the order's items may get units back. */
export async function weightOfOrder(
  { orderId }: { readonly orderId: number },
  source: ReadSource,
): Promise<number> {
  const [order] = await findRows(source, sellerOrders, [{ id: orderId }])
  return copies * (rowWeight + rowBytes(order)) + (await weightOfItems(order?.lines ?? [], source))
}
