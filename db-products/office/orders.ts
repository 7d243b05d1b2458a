/** The office's queries for orders. They also say who has bought. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { type OrderTrouble, orderTroubles } from '../../common/orders/orders.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type {
  CountWaitingOrdersRequest,
  ListWaitingOrdersRequest,
  WaitingOrders__Output,
  ListManagedOrdersRequest,
  Order__Output,
  OrderList__Output,
} from '../gen/index.ts'
import type { ProductGroup } from '../route.ts'
import { orderMessage } from '../orders/messages.ts'
import {
  asDecided,
  listed,
  listOrders,
  mergePages,
  type Shown,
  shownSql,
} from '../orders/queries.ts'
import { serialNumber } from '../stores/access.ts'
import { COUNTED_MAX, countsSql, troubleSql } from './waiting-orders.ts'

const pageOfOrders = listed
  .pick({ purchaseId: true, cursor: true, limit: true })
  .extend({ buyerId: field.accountId.optional(), sellerId: field.sellerId.optional() })
  .refine(
    ({ purchaseId, buyerId, sellerId }) =>
      [purchaseId || undefined, buyerId, sellerId].filter((one) => one !== undefined).length <= 1,
    { error: 'must name at most one of a purchase, a buyer and a seller' },
  )

export const managedOrderQueries = {
  getManagedOrder: query({
    // Only the operator.
    callers: [],
    route: 'order',
    refusals: ['ORDER_NOT_FOUND'],
    shape: z.object({ orderId: serialNumber }),
    async answer({ orderId }, { pool }, { currency }) {
      const text = `${shownSql} WHERE id = $1`
      const [order] = await selectRows<Shown>(pool, 'seller order', text, [orderId])
      if (order !== undefined) return { order: managedOrder(order, currency), replayed: false }
      throw new AppError('ORDER_NOT_FOUND', { message: `There is no order ${orderId}` })
    },
  }),

  listManagedOrders: query({
    // Only the operator.
    callers: [],
    route: listInAllGroups,
    shape: pageOfOrders,
    answer({ buyerId, sellerId, ...page }, { pool }, { currency }) {
      const request = { ...page, state: '', hasOpenReturn: false, addressId: '' } as const
      const show = (order: Shown): Order__Output => managedOrder(order, currency)
      if (buyerId !== undefined)
        return listOrders(pool, { ...request, of: ['buyer_id', buyerId] }, show)
      if (sellerId === undefined) return listOrders(pool, request, show)
      return listOrders(pool, { ...request, of: ['seller_id', sellerId] }, show)
    },
  }),

  listWaitingOrders: query({
    callers: onlyOperator,
    route: listWaitingInAllGroups,
    shape: listed.pick({ cursor: true, limit: true }).extend({ trouble: z.enum(orderTroubles) }),
    answer({ trouble, ...page }, { pool }, { currency }) {
      const all = { state: '', hasOpenReturn: false, purchaseId: '', addressId: '' } as const
      const only = { name: trouble, sql: troubleSql[trouble] }
      return listOrders(pool, { ...page, ...all, only }, (order) => managedOrder(order, currency))
    },
  }),

  countWaitingOrders: query({
    callers: onlyOperator,
    route: countInAllGroups,
    shape: z.object({}),
    async answer(_, { pool }) {
      const [counts] = await selectRows<WaitingOrders__Output>(
        pool,
        'waiting orders',
        countsSql,
        [],
      )
      return counts as WaitingOrders__Output
    },
  }),
}

export function managedOrder(order: Shown, currency: string): Order__Output {
  const { buyer_id: buyerId } = order
  return { ...orderMessage(asDecided(order), currency), ...(buyerId !== null && { buyerId }) }
}

async function listWaitingInAllGroups(
  groups: readonly ProductGroup[],
  request: ListWaitingOrdersRequest,
  deadline: Deadline,
): Promise<OrderList__Output> {
  const pages = await Promise.all(groups.map((one) => one.listWaitingOrders(request, { deadline })))
  return mergePages(pages, request)
}

async function countInAllGroups(
  groups: readonly ProductGroup[],
  request: CountWaitingOrdersRequest,
  deadline: Deadline,
): Promise<WaitingOrders__Output> {
  const all = await Promise.all(groups.map((one) => one.countWaitingOrders(request, { deadline })))
  const sumOf = (trouble: OrderTrouble): number =>
    Math.min(
      COUNTED_MAX,
      all.reduce((sum, counts) => sum + counts[trouble], 0),
    )
  return {
    late: sumOf('late'),
    claim: sumOf('claim'),
    refund: sumOf('refund'),
    dispute: sumOf('dispute'),
  }
}

async function listInAllGroups(
  groups: readonly ProductGroup[],
  request: ListManagedOrdersRequest,
  deadline: Deadline,
): Promise<OrderList__Output> {
  const pages = await Promise.all(groups.map((one) => one.listManagedOrders(request, { deadline })))
  return mergePages(pages, request)
}
