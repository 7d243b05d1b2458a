/** Queries about orders. Each reads an order and its parts in one statement. */
import type { Pool } from 'pg'
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { orderLimits, orderStates } from '../../common/orders/orders.ts'
import { fittingSql, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { versionOf } from '../../replication/state-machine/versions.ts'
import { decodeCursor, encodeCursor } from '../cursor.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { FindOrdersRequest, Order__Output, OrderList__Output } from '../gen/index.ts'
import type { ProductGroup } from '../route.ts'
import { dueMessage, payableOf } from './money/due.ts'
import { addressId } from '../shipping/fields.ts'
import { serialNumber } from '../stores/access.ts'
import { jsonList, showOrder } from '../stores/messages.ts'
import { IS_OPEN, type StoreOrderRow } from '../stores/tables.ts'
import { isOwn, noOrder, ownOrder } from './access.ts'
import { orderMessage, orderReply, type OrderView, withOwed } from './messages.ts'
import { withPostageRequested } from './money/returns.ts'
import { IS_DISPUTED, type SellerOrderRow } from './tables.ts'

export const listed = z.object({
  state: z.enum([...orderStates, '']),
  hasOpenReturn: z.boolean(),
  purchaseId: z.string().regex(/^[\w/-]{0,128}$/),
  addressId,
  cursor: z.string(),
  limit: pageLimit,
})

const searched = listed
  .extend({
    sellerId: field.sellerId,
    oldestFirst: z.boolean(),
    orderIds: z.array(serialNumber).max(orderLimits.atOnce),
    isPickup: z.boolean(),
  })
  // No index has the pickups, so they are looked for only among the few open orders.
  .refine(({ isPickup, state }) => !isPickup || state === 'open', {
    path: ['isPickup'],
    error: 'is only for open orders',
  })

/** Whoever settles a return or a dispute may need the address. */
const IS_UNSETTLED = `has_open_return OR ${IS_DISPUTED}`

export const orderQueries = {
  getOrder: query({
    callers: ['sellers', 'buyers'],
    route: 'order',
    refusals: ['ORDER_NOT_FOUND'],
    shape: ownOrder,
    async answer(named, { pool }, context) {
      const text = `${shownSql} WHERE id = $1`
      const [order] = await selectRows<Shown>(pool, 'seller order', text, [named.orderId])
      if (isOwn(order, named)) return orderReply(asDecided(order), false, context)
      throw new AppError('ORDER_NOT_FOUND', noOrder(named.orderId))
    },
  }),

  searchSellerOrders: query({
    callers: ['sellers'],
    route: 'seller',
    shape: searched,
    answer: (request, { pool }, { currency }) =>
      listOrders(pool, { ...request, of: ['seller_id', request.sellerId] }, showIn(currency)),
  }),

  listBuyerOrders: query({
    callers: ['buyers'],
    route: listInAllGroups,
    shape: listed.extend({ buyerId: field.accountId, isUnsettled: z.boolean().optional() }),
    answer({ isUnsettled, ...request }, { pool }, { currency }) {
      const only = isUnsettled && { only: { name: 'unsettled', sql: IS_UNSETTLED } }
      return listOrders(
        pool,
        { ...request, ...only, of: ['buyer_id', request.buyerId] },
        showIn(currency),
      )
    },
  }),

  /** `json` has the stores' orders that are not part of an order. */
  listOrdersToRefund: query({
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({ limit: pageLimit }),
    async answer({ limit }, { pool }) {
      const [found] = await selectRows<Due>(pool, 'orders to refund', dueSql, [limit])
      const refunds = (found?.orders ?? [])
        .flatMap((order) => payableOf(order).map((due) => dueMessage(order, due)))
        .slice(0, limit)
      return { ...jsonList({ rows: found?.parts ?? [] }, showOrder), refunds }
    },
  }),
}

type Due = { readonly parts: StoreOrderRow[] | null; readonly orders: SellerOrderRow[] | null }

/**
 * At most: each shipment, return, refund and dispute may name all lines, with units and amounts, and
 * there are names and words.
 */
export const orderBytes = `40 * jsonb_array_length(lines) * (28 + jsonb_array_length(shipments)
  + 3 * jsonb_array_length(returns) + 2 * jsonb_array_length(refunds)
  + 2 * coalesce(jsonb_array_length(disputes), 0))
  + 10000 * jsonb_array_length(returns) + 2000 * coalesce(jsonb_array_length(remarks), 0)
  + 1000 * coalesce(jsonb_array_length(repayments), 0)`

/** Picked by chance, because the oldest may be those that Stripe cannot refund now. */
function someOf(from: string, bytes: string): string {
  const some = `SELECT *, random() AS chance FROM ${from} ORDER BY chance LIMIT $1`
  const fitting = fittingSql(some, { bytes, order: 'chance' })
  return `(SELECT jsonb_agg(one ORDER BY id) FROM (${fitting}) AS one)`
}

const partBytes = '1000 * jsonb_array_length(lines)'

const dueSql = `
  SELECT ${someOf("state.store_orders WHERE state = 'refunding'", partBytes)} AS parts,
         ${someOf('state.seller_orders WHERE is_due', orderBytes)} AS orders`

export type Shown = SellerOrderRow &
  Pick<OrderView, 'parts'> & { readonly group_version?: number | null }

/** A return shows the postage only once its group would refund that (money/versions.ts). */
export function asDecided(order: Shown): OrderView {
  // Before 0.6.0, no return asks for the postage.
  const showsPostage = (order.group_version ?? 1) >= versionOf['0.6.0']
  return withOwed(showsPostage ? withPostageRequested(order) : order)
}

export const shownSql = `
  SELECT whole.*, (SELECT version FROM state.group_version) AS group_version, (
    SELECT coalesce(jsonb_agg(part ORDER BY id), '[]') FROM (
      SELECT id, state, store_id, lines,
        (SELECT name FROM state.stores WHERE id = store_id) AS store_name
      FROM state.store_orders
      WHERE purchase_id = whole.purchase_id AND ${IS_OPEN}
        AND order_id = whole.id AND state <> 'warehouse'
    ) AS part
  ) AS parts FROM state.seller_orders AS whole`

type Search = Partial<Pick<z.output<typeof searched>, 'oldestFirst' | 'orderIds' | 'isPickup'>>

type Listed = z.output<typeof listed> &
  Search & {
    /** Undefined: those of everybody. */
    readonly of?: readonly ['seller_id' | 'buyer_id', number]
    /** A further condition in SQL, and its name. */
    readonly only?: { readonly name: string; readonly sql: string }
  }

const showIn = (currency: string) => (order: Shown) => orderMessage(asDecided(order), currency)

/** By the time of the sale. The place in this order is the same in all groups, and so is the cursor. */
export async function listOrders(
  pool: Pool,
  request: Listed,
  show: (order: Shown) => Order__Output,
): Promise<OrderList__Output> {
  const { of, only, state, hasOpenReturn, purchaseId, addressId, cursor, limit } = request
  const { oldestFirst = false, orderIds = [], isPickup = false } = request
  const [way, beyond, edge] = oldestFirst
    ? ['ASC', '>', -1]
    : ['DESC', '<', Number.MAX_SAFE_INTEGER]
  const from = decodeCursor(cursor, filtersOf(request), z.tuple([z.int(), z.int()])) ?? [edge, edge]
  // A purchase or a list of ids has few orders. Without statistics, the planner would take the index
  // of the owner, or that of the time.
  const noIndex = purchaseId === '' && orderIds.length === 0 ? '' : ' + 0'
  const matches = Object.entries({
    ...(purchaseId !== '' && { 'purchase_id = ': purchaseId }),
    ...(addressId !== '' && { 'address_id = ': addressId }),
    ...(orderIds.length > 0 && { 'id = ANY': orderIds }),
    ...(of && { [`${of[0]}${noIndex} = `]: of[1] }),
  })
  // The state is part of the statement, so that its plan can use the partial index.
  const conditions = [
    ...matches.map(([test], place) => `${test}($${4 + place})`),
    ...(state === '' ? [] : [`state = '${state}'`]),
    ...(hasOpenReturn ? ['has_open_return'] : []),
    ...(isPickup ? ['pickup IS NOT NULL'] : []),
    ...(only ? [`(${only.sql})`] : []),
    `(placed_at_ms${noIndex}, id) ${beyond} ($1, $2)`,
  ].join(' AND ')
  const text = fittingSql(
    `${shownSql} WHERE ${conditions} ORDER BY placed_at_ms${noIndex} ${way}, id ${way} LIMIT $3`,
    { bytes: orderBytes, order: `placed_at_ms ${way}, id ${way}` },
  )
  // PostgreSQL keeps only 63 bytes of a name.
  const flags = [hasOpenReturn, isPickup, oldestFirst, purchaseId, addressId, orderIds.length]
  const name = `orders ${of?.[0]} ${only?.name} ${state} ${flags.map((one) => (one ? 1 : 0)).join('')}`
  const values = [...from, limit + 1, ...matches.map(([, value]) => value)]
  const rows = await selectRows<Shown & { found: number }>(pool, name, text, values)
  const orders = rows.slice(0, limit).map(show)
  return pageOf(orders, (rows[0]?.found ?? 0) > orders.length, request)
}

type Filters = Pick<
  FindOrdersRequest,
  'state' | 'hasOpenReturn' | 'purchaseId' | 'addressId' | keyof Search
>

function filtersOf(filters: Filters) {
  const { state = '', hasOpenReturn = false, purchaseId = '', addressId = '' } = filters
  const { oldestFirst, orderIds = [], isPickup } = filters
  return {
    ...{ list: 'seller orders', state, hasOpenReturn, purchaseId, addressId },
    ...(oldestFirst && { oldestFirst }),
    ...(orderIds.length > 0 && { orderIds }),
    ...(isPickup && { isPickup }),
  }
}

function pageOf(orders: Order__Output[], hasMore: boolean, filters: Filters): OrderList__Output {
  const last = hasMore ? orders.at(-1) : undefined
  const nextCursor = last ? encodeCursor(filtersOf(filters), [last.placedAtMs, last.id]) : ''
  return { orders, nextCursor }
}

const newestFirst = (a: Order__Output, b: Order__Output): number =>
  b.placedAtMs - a.placedAtMs || b.id - a.id

/** It needs all groups: a list that lacks some orders would look complete. */
async function listInAllGroups(
  groups: readonly ProductGroup[],
  request: FindOrdersRequest,
  deadline: Deadline,
): Promise<OrderList__Output> {
  const pages = await Promise.all(groups.map((one) => one.listBuyerOrders(request, { deadline })))
  return mergePages(pages, request)
}

/** `pages`: what each group has answered to the request. */
export function mergePages(
  pages: readonly OrderList__Output[],
  request: Filters & Pick<FindOrdersRequest, 'limit'>,
): OrderList__Output {
  const all = pages.flatMap(({ orders }) => orders).sort(newestFirst)
  // Beyond the end of a page that has a next one, that group may have orders that come first.
  const ends = pages.flatMap(({ orders, nextCursor }) => (nextCursor ? orders.slice(-1) : []))
  const sure = all.filter((order) => ends.every((end) => newestFirst(order, end) <= 0))
  const orders = sure.slice(0, pageLimit.parse(request.limit ?? 0))
  return pageOf(orders, ends.length > 0 || all.length > orders.length, request)
}
