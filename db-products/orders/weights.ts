/** Estimates what a command about an order will weigh (costly-writes.ts). */
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { rowBytes, rowWeight } from '../../platform/postgres/tables/row-bytes.ts'
import type { Estimate } from '../../replication/replica/costly-writes.ts'
import { estimateItems } from '../items/weights.ts'
import { sellerOrders } from './tables.ts'

/** The whole order is written to its table, the feed and the stored result. */
const copies = 3

/** Any of the order's items may get units back. */
export async function estimateOrder(
  { orderId }: { readonly orderId: number },
  source: ReadSource,
): Promise<Estimate> {
  const [order] = await findRows(source, sellerOrders, [{ id: orderId }])
  const { weight } = await estimateItems(order?.lines ?? [], source)
  return { weight: copies * (rowWeight + rowBytes(order)) + weight }
}
