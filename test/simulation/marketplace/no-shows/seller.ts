/** A seller whose buyer does not come. A run lasts minutes, so the week passes only for that order. */
import type { Deadline } from '../../../../common/deadline.ts'
import { AppError } from '../../../../common/errors.ts'
import { groupOfNumber } from '../../../../common/product-groups.ts'
import { DAY_MS } from '../../../../common/time.ts'
import { withTimePassed } from '../../../../db-products/fulfilment/pickups.ts'
import { orderAt } from '../../../../db-products/orders/access.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import type { ProductGroup } from '../../../../roles/server/groups.ts'
import type { World } from '../world.ts'

type Request = {
  readonly context: { readonly requestId: string }
  readonly orderId: number
  readonly sellerId: number
}

/** It can be repeated after any error. The end may be refused. */
export async function endAsNoShow(
  world: World,
  group: ProductGroup,
  request: Request,
  by: { readonly deadline: Deadline },
): Promise<void> {
  const { context, orderId } = request
  const readying = { ...request, context: { ...context, requestId: `${context.requestId}-ready` } }
  await group.markReady(readying, by).catch((error: unknown) => {
    // A store may have all of it.
    if (!(error instanceof AppError && error.code === 'ILLEGAL_TRANSITION')) throw error
  })
  const { tables } = world.groups[groupOfNumber(orderId) - 1] ?? world.products
  for (const days of [0, 4, 8]) {
    const nowMs = world.groupTimeMs() + days * DAY_MS
    tables.put(sellerOrders, await withTimePassed(await orderAt(orderId, tables), tables, nowMs))
  }
  await group.endPickup(request, by)
}
