/** Finds the purchase and the orders that something at Stripe is about. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { pagesFrom } from '../../common/pages.ts'
import type { Purchase__Output } from '../../db-customers/api.ts'
import type { Order__Output } from '../../db-products/api.ts'
import { PAGE_LIMIT_MAX } from '../../roles/api/fields.ts'
import type { Groups } from '../../roles/server/groups.ts'

export type OrderGroups = Pick<Groups, 'customers' | 'products'>

/** Undefined: a restore has lost it, or it is another marketplace's. */
export async function findPurchase(
  purchaseId: string,
  { customers }: OrderGroups,
  deadline: Deadline,
): Promise<Purchase__Output | undefined> {
  try {
    const { purchase } = await customers.getPurchase({ context: {}, purchaseId }, { deadline })
    return purchase ?? undefined
  } catch (error) {
    if (error instanceof AppError && error.code === 'PURCHASE_NOT_FOUND') return undefined
    throw error
  }
}

export async function ordersOf(
  { id: purchaseId, buyerId }: Pick<Purchase__Output, 'id' | 'buyerId'>,
  { products }: OrderGroups,
  deadline: Deadline,
): Promise<Order__Output[]> {
  const wanted = { context: {}, buyerId, purchaseId, limit: PAGE_LIMIT_MAX }
  const pages = pagesFrom(
    '',
    (cursor) => products.listBuyerOrders({ ...wanted, cursor }, { deadline }),
    ({ nextCursor }) => nextCursor || undefined,
  )
  const all: Order__Output[] = []
  for await (const { orders } of pages) all.push(...orders)
  return all
}
