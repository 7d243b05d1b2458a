/** Queries about orders. Each reads an order and its parts in one statement. */
import type { Pool } from 'pg'
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { orderStates } from '../../common/orders/orders.ts'
import { isPlain, parseOrderRefundId } from '../../common/orders/refunds.ts'
import { fittingSql, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { decodeCursor, encodeCursor } from '../cursor.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { FindOrdersRequest, Order__Output, OrderList__Output } from '../gen/index.ts'
import type { ProductGroup } from '../groups/route.ts'
import { addressId } from '../shipping/fields.ts'
import { jsonList, showOrder } from '../stores/messages.ts'
import { IS_OPEN, type StoreOrderRow } from '../stores/tables.ts'
import { isOwn, noOrder, ownOrder } from './access.ts'
import { IS_DISPUTED } from './claims.ts'
import { dueRefundsOf, orderMessage, orderReply, type OrderView, withOwed } from './messages.ts'
import type { SellerOrderRow } from './tables.ts'

export const listed = z.object({
  state: z.enum([...orderStates, '']),
  hasOpenReturn: z.boolean(),
  purchaseId: z.string().regex(/^[\w/-]{0,128}$/),
  addressId,
  cursor: z.string(),
  limit: pageLimit,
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
      if (isOwn(order, named)) return orderReply(withOwed(order), false, context)
      throw new AppError('ORDER_NOT_FOUND', noOrder(named.orderId))
    },
  }),

  listSellerOrders: query({
    callers: ['sellers'],
    route: 'seller',
    shape: listed.extend({ sellerId: field.sellerId }),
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
    shape: z.object({ limit: pageLimit, takesDecisions: z.boolean().optional() }),
    async answer({ limit, takesDecisions }, { pool }) {
      const [found] = await selectRows<Due>(pool, 'orders to refund', dueSql, [limit])
      const refunds = (found?.orders ?? [])
        .flatMap(dueRefundsOf)
        // A server of 0.3.0 would pay another amount for the others, or could not close them.
        .filter(
          ({ id, decision }) => takesDecisions || (isPlain(decision) && parseOrderRefundId(id)),
        )
        .slice(0, limit)
      return { ...jsonList({ rows: found?.parts ?? [] }, showOrder), refunds }
    },
  }),
}

type Due = { readonly parts: StoreOrderRow[] | null; readonly orders: SellerOrderRow[] | null }

/** At most: each shipment, return and refund may name all lines, and there are names and words. */
const orderBytes = `40 * jsonb_array_length(lines) * (25 + jsonb_array_length(shipments)
  + 2 * jsonb_array_length(returns) + jsonb_array_length(refunds))
  + 10000 * jsonb_array_length(returns) + 2000 * coalesce(jsonb_array_length(remarks), 0)`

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

export type Shown = SellerOrderRow & Pick<OrderView, 'parts'>

export const shownSql = `
  SELECT whole.*, (
    SELECT coalesce(jsonb_agg(part ORDER BY id), '[]') FROM (
      SELECT id, state, store_id, lines,
        (SELECT name FROM state.stores WHERE id = store_id) AS store_name
      FROM state.store_orders
      WHERE purchase_id = whole.purchase_id AND ${IS_OPEN}
        AND order_id = whole.id AND state <> 'warehouse'
    ) AS part
  ) AS parts FROM state.seller_orders AS whole`

type Listed = z.output<typeof listed> & {
  /** Undefined: those of everybody. */
  readonly of?: readonly ['seller_id' | 'buyer_id', number]
  /** A further condition in SQL, and its name. */
  readonly only?: { readonly name: string; readonly sql: string }
}

const showIn = (currency: string) => (order: Shown) => orderMessage(withOwed(order), currency)

/** Newest first. The place in this order is the same in all groups, and so is the cursor. */
export async function listOrders(
  pool: Pool,
  request: Listed,
  show: (order: Shown) => Order__Output,
): Promise<OrderList__Output> {
  const { of, only, state, hasOpenReturn, purchaseId, addressId, cursor, limit } = request
  const last = Number.MAX_SAFE_INTEGER
  const before = decodeCursor(cursor, filtersOf(request), z.tuple([z.int(), z.int()])) ?? [
    last,
    last,
  ]
  const texts = Object.entries({ purchase_id: purchaseId, address_id: addressId }).filter(
    ([, value]) => value !== '',
  )
  // A purchase has few orders. Without statistics, the planner would take the index of the owner, or
  // that of the time.
  const noIndex = purchaseId === '' ? '' : ' + 0'
  // The state is part of the statement, so that its plan can use the partial index.
  const conditions = [
    ...(of ? [`${of[0]}${noIndex} = $${4 + texts.length}`] : []),
    ...(state === '' ? [] : [`state = '${state}'`]),
    ...(hasOpenReturn ? ['has_open_return'] : []),
    ...(only ? [`(${only.sql})`] : []),
    ...texts.map(([column], place) => `${column} = $${4 + place}`),
    `(placed_at_ms${noIndex}, id) < ($1, $2)`,
  ].join(' AND ')
  const text = fittingSql(
    `${shownSql} WHERE ${conditions} ORDER BY placed_at_ms${noIndex} DESC, id DESC LIMIT $3`,
    { bytes: orderBytes, order: 'placed_at_ms DESC, id DESC' },
  )
  const name = `orders ${of?.[0]} ${only?.name} ${state} ${hasOpenReturn} ${texts.map(([column]) => column)}`
  const values = [...before, limit + 1, ...texts.map(([, value]) => value), ...(of ? [of[1]] : [])]
  const rows = await selectRows<Shown & { found: number }>(pool, name, text, values)
  const orders = rows.slice(0, limit).map(show)
  return pageOf(orders, (rows[0]?.found ?? 0) > orders.length, request)
}

type Filters = Pick<FindOrdersRequest, 'state' | 'hasOpenReturn' | 'purchaseId' | 'addressId'>

function filtersOf({
  state = '',
  hasOpenReturn = false,
  purchaseId = '',
  addressId = '',
}: Filters) {
  return { list: 'seller orders', state, hasOpenReturn, purchaseId, addressId }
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
