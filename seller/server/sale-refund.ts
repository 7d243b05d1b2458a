/** Shows a sale, and refunds one to our own buyer. Its order decides that, if it has one. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { RefundReply__Output } from '../../db-customers/api.ts'
import type { Order__Output, Sale__Output } from '../../db-products/api.ts'
import type { Groups, WriteContext } from '../../roles/server/groups.ts'
import { findRefund, refundAtOrder } from '../../roles/server/refunds.ts'
import { moneyOf, timeOf } from '../../roles/server/wire.ts'
import type { SaleBody } from '../api/bodies.ts'

export function saleBody(sale: Sale__Output): SaleBody {
  const { purchaseId, itemId, name, quantity, refunded, returned } = sale
  const [id, price, soldAt] = [String(sale.id), moneyOf(sale.price), timeOf(sale.soldAtMs)]
  return { id, purchaseId, itemId, name, quantity, price, soldAt, refunded, returned }
}

type SaleRefund = {
  readonly refundId: string
  readonly purchaseId: string
  readonly sellerId: number
  readonly lines: { itemId: string; quantity: number }[]
  readonly restock: boolean
  readonly from: string
  readonly contextFor: (step: string) => WriteContext
}

async function orderOfSale(
  { products }: Pick<Groups, 'products'>,
  { sellerId, purchaseId }: Pick<SaleRefund, 'sellerId' | 'purchaseId'>,
  deadline: Deadline,
): Promise<Order__Output | undefined> {
  // A partner may name its purchases in a way that no search takes.
  if (!/^[\w/-]{1,128}$/.test(purchaseId)) return undefined
  const request = { context: {}, sellerId, purchaseId, limit: 1 }
  return (await products.searchSellerOrders(request, { deadline })).orders[0]
}

export async function refundSale(
  groups: Pick<Groups, 'customers' | 'products'>,
  { purchaseId, contextFor, from, ...wanted }: SaleRefund,
  deadline: Deadline,
): Promise<RefundReply__Output> {
  const known = await findRefund(groups.customers, wanted.refundId, deadline)
  const order = known ? undefined : await orderOfSale(groups, { ...wanted, purchaseId }, deadline)
  const atOrder = order && { ...wanted, from, orderId: order.id }
  const decided = atOrder && (await refundAtOrder(groups, { ...atOrder, contextFor }, deadline))
  if (typeof decided === 'object') return decided
  // A repeat gets its first answer from this, too.
  const opening = { ...wanted, refundId: known?.id ?? wanted.refundId, purchaseId }
  return await groups.customers
    .openRefund({ ...opening, context: contextFor('open') }, { deadline })
    .catch((error: unknown) => {
      // The first try came before the purchase was completed, and its refusal is stored. A buyer
      // server has opened the refund since. A seller who is told no would refund once more.
      const isRefused = error instanceof AppError && error.code === 'NOT_REFUNDABLE'
      if (known && isRefused) return { refund: known, replayed: true }
      throw error
    })
}
