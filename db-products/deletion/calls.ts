/** This group's part in deleting an account. db-customers/deletion/calls.ts describes the steps. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { succeed } from '../../common/errors.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Addressee } from '../../replication/mail/rows.ts'
import {
  mapObjects,
  rewriteTraces,
  traceCursor,
  type Traces,
} from '../../replication/state-machine/traces.ts'
import type { OrderUpdate } from '../consortium/orders/shapes.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { GetOpenBusinessRequest, OpenBusiness__Output } from '../gen/index.ts'
import { troubleSql } from '../office/waiting-orders.ts'
import { ERASED, erasedText, erasedPlace, withoutWords } from '../orders/erased.ts'
import type { OrderView } from '../orders/messages.ts'
import { IS_DISPUTED, sellerOrders } from '../orders/tables.ts'
import type { ProductGroup } from '../route.ts'
import type { PickupPlace } from '../sellers/tables.ts'
import { stores } from '../stores/tables.ts'
import { eraseWords, rowCursor } from './erase.ts'

const account = z.object({ role: z.enum(['seller', 'buyer']), id: field.accountId })

const ORDERS_NAMED_MAX = 20

/** No shipment ever reaches the copy of an order that its partner does not share. */
const isOpenSql = "state = 'open' AND (origin IS NULL OR sharing IS NOT NULL)"

/** Only the seller can pay it, and only the order says to whom. */
const owesCashSql = `at_pickup ? 'paidAtMs' AND ${troubleSql.refund}`

/**
 * A seller may have very many orders, so each condition uses a partial index. `+ 0` keeps the
 * planner from the index of all the seller's orders.
 */
const openOrdersSql = {
  buyer: `
    SELECT id FROM state.seller_orders
    WHERE buyer_id = $1
      AND (${isOpenSql} OR has_open_return OR is_due OR ${IS_DISPUTED} OR ${owesCashSql})`,
  seller: [
    `seller_id = $1 AND ${isOpenSql}`,
    'seller_id = $1 AND has_open_return',
    'seller_id + 0 = $1 AND is_due',
    `seller_id + 0 = $1 AND ${IS_DISPUTED}`,
    `seller_id + 0 = $1 AND ${owesCashSql}`,
  ]
    .map((one) => `(SELECT id FROM state.seller_orders WHERE ${one} LIMIT ${ORDERS_NAMED_MAX})`)
    .join(' UNION '),
} as const

const orderIdsSql = (role: keyof typeof openOrdersSql): string => `
  SELECT coalesce(jsonb_agg(id ORDER BY id), '[]') AS "orderIds"
  FROM (SELECT id FROM (${openOrdersSql[role]}) AS found LIMIT ${ORDERS_NAMED_MAX}) AS open`

const amountSql = (name: string): string => `coalesce((totals ->> '${name}')::numeric, 0)`

const hasBalanceSql = `
  SELECT EXISTS (
    SELECT FROM state.balances
    WHERE seller_id = $1 AND (totals ? 'inTransit' OR ${amountSql('pending')} + ${amountSql('available')} <> 0)
  ) AS "hasBalance"`

/**
 * One statement each, so that units cannot slip through while a hold becomes an order. It is asked
 * again and again while orders or a balance are open, so a seller's items are read only after that.
 */
const openBusinessSql = {
  buyer: `SELECT *, false AS "holdsUnits", false AS "hasBalance" FROM (${orderIdsSql('buyer')}) AS orders`,
  seller: `
    SELECT *, "orderIds" = '[]' AND NOT "hasBalance" AND (
      EXISTS (SELECT FROM state.items WHERE seller_id = $1 AND held > 0) OR EXISTS (
        SELECT FROM state.store_orders
        WHERE seller_id = $1 AND state IN ('waiting', 'offered', 'accepted', 'warehouse')
      )) AS "holdsUnits"
    FROM (${orderIdsSql('seller')}) AS orders, (${hasBalanceSql}) AS balance`,
} as const

export const deletionCalls = {
  getOpenBusiness: query({
    callers: ['sellers', 'buyers'],
    route: inAllGroups,
    shape: z.object({ account }),
    async answer({ account: { role, id } }, { pool }) {
      const name = `open business of a ${role}`
      const [found] = await selectRows<OpenBusiness__Output>(pool, name, openBusinessSql[role], [
        id,
      ])
      return found as OpenBusiness__Output
    },
  }),

  eraseAccount: command('eraseAccount', {
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({ account, cursor: rowCursor }),
    apply: async ({ account, cursor }, tables) =>
      succeed({ nextCursor: await eraseWords(account, cursor, tables) }),
    reply: ({ nextCursor }) => ({ nextCursor }),
  }),

  eraseTraces: command('eraseTraces', {
    callers: ['buyers'],
    route: 'chosen',
    shape: z.object({ accounts: z.array(account).max(100), cursor: traceCursor }),
    apply: async ({ accounts, cursor }, tables) =>
      succeed({ nextCursor: await rewriteTraces(cursor, tracesOf(accounts, tables), tables) }),
    reply: ({ nextCursor }) => ({ nextCursor }),
  }),
}

/** Fails if any group does, because that one may have an open order. */
async function inAllGroups(
  groups: readonly ProductGroup[],
  request: GetOpenBusinessRequest,
  deadline: Deadline,
): Promise<OpenBusiness__Output> {
  const all = await Promise.all(groups.map((group) => group.getOpenBusiness(request, { deadline })))
  return {
    orderIds: all.flatMap(({ orderIds }) => orderIds),
    holdsUnits: all.some(({ holdsUnits }) => holdsUnits),
    hasBalance: all.some(({ hasBalance }) => hasBalance),
  }
}

// Where stored results have copies of what erase.ts has erased. The feed has none.

function tracesOf(erased: readonly Addressee[], tables: TableSession): Traces {
  const isErased = (role: Addressee['role'], id: number | null | undefined): boolean =>
    erased.some((one) => one.role === role && one.id === id)

  async function inOrder(view: OrderView): Promise<OrderView> {
    if (isErased('seller', view.seller_id)) {
      const parts = view.parts.map((one) => ({ ...one, store_name: one.store_name && ERASED }))
      return { ...withoutWords(view, 'seller'), parts }
    }
    const order = await tables.get(sellerOrders, { id: view.id })
    return isErased('buyer', order?.buyer_id) ? withoutWords(view, 'buyer') : view
  }

  async function inPlace(place: PickupPlace): Promise<PickupPlace> {
    const store = await tables.get(stores, { id: place.storeId })
    return isErased('seller', store?.seller_id) ? erasedPlace(place) : place
  }

  /** Knows each kind by its fields. */
  function inView(view: object): object | Promise<object> {
    if ('cancel_request' in view) return inOrder(view as OrderView)
    if ('shipmentsBefore' in view) {
      const update = view as OrderUpdate
      return isErased('seller', update.sellerId) ? updateWithoutWords(update) : update
    }
    return 'where' in view ? inPlace(view as PickupPlace) : view
  }

  return {
    resultsWith: '"(cancel_request|shipmentsBefore|where)":',
    result: async (outcome) =>
      outcome.ok ? { ...outcome, value: await mapObjects(outcome.value, inView) } : outcome,
  }
}

/** For what we have told a partner about the order of a deleted seller. */
function updateWithoutWords(update: OrderUpdate): OrderUpdate {
  const { parts, shipments, cancellation, returns } = update
  return {
    ...update,
    parts: parts.map((one) => ({ ...one, storeName: erasedText(one.storeName) })),
    shipments: shipments.map((one) => ({ ...one, storeName: erasedText(one.storeName) })),
    cancellation: cancellation && { ...cancellation, reason: erasedText(cancellation.reason) },
    returns: returns.map((one) => ({ ...one, answer: erasedText(one.answer) })),
  }
}
