/** This group's part in deleting an account. db-customers/deletion/calls.ts describes the steps. */
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { succeed } from '../../common/errors.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type Addressee, mailsOfAccount } from '../../replication/mail/rows.ts'
import { lastNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { changeSome } from '../../replication/state-machine/steps.ts'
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
import { erasePayee } from '../ledger/payees.ts'
import { troubleSql } from '../office/waiting-orders.ts'
import { orderAt } from '../orders/access.ts'
import { ERASED, erasedPlace, erasedText, withoutWords } from '../orders/erased.ts'
import type { OrderView } from '../orders/messages.ts'
import { IS_DISPUTED, type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import { reservations } from '../reservations/tables.ts'
import type { ProductGroup } from '../route.ts'
import { type PickupPlace, shipping } from '../sellers/tables.ts'
import { Step } from '../step.ts'
import { stores } from '../stores/tables.ts'

const account = z.object({ role: z.enum(['seller', 'buyer']), id: field.accountId })

const ORDERS_NAMED_MAX = 20

/** No shipment ever reaches the copy of an order that its partner does not share. */
const isOpenSql = "state = 'open' AND (origin IS NULL OR sharing IS NOT NULL)"

/** Only the seller can pay it, and only the order says to whom. */
const owesCashSql = `at_pickup ? 'paidAtMs' AND ${troubleSql.refund}`

/** Empty to begin. Then `o` with the time and the id of an order, or `r` and a reservation. */
const rowCursor = z.string().regex(/^(|o\d{1,15}-\d{1,16}|r[\x21-\x7e]{0,200})$/, {
  error: 'must be empty or an earlier cursor',
})

const ORDERS_MAX = 200
const RESERVATIONS_MAX = 5_000

const ordersSql = (owner: string): string => `
  SELECT id, placed_at_ms FROM state.seller_orders
  WHERE ${owner} = $1 AND (placed_at_ms, id) > ($2, $3)
  ORDER BY placed_at_ms, id LIMIT ${ORDERS_MAX}`

/** No index leads to them, and a released one has no order. */
const reservationsSql = `
  SELECT purchase_id, delivery -> 'sellers' @> $2::jsonb AS has_pickup FROM state.reservations
  WHERE purchase_id > $1 ORDER BY purchase_id LIMIT ${RESERVATIONS_MAX}`

/** No key has an empty hash, so their tills are locked out. */
const storesSql = "UPDATE state.stores SET name = $2, key_hash = '' WHERE seller_id = $1"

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

// Where stored results have copies of what eraseWords() has erased. The feed has none.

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

/**
 * Erases the words of a deleted account from the rows of this group: from its orders, and a
 * seller's stores, places of pickup and bank accounts. It may have very many, so each command does
 * a part. Returns the next cursor. It is empty when all is done.
 */
async function eraseWords(
  account: Addressee,
  cursor: string,
  tables: TableSession,
): Promise<string> {
  if (cursor.startsWith('r')) return await eraseInReservations(account.id, cursor.slice(1), tables)
  const [placedAtMs = 0, id = 0] = cursor.slice(1).split('-').map(Number)
  const values = [account.id, placedAtMs, id]
  const { rows } = await tables.select(ordersSql(`${account.role}_id`), values)
  const found = rows as Pick<SellerOrderRow, 'id' | 'placed_at_ms'>[]
  const step = await Step.begin(tables)
  const keepsKinds = await isGroupAt('0.6.0', tables)
  let reached = `o${placedAtMs}-${id}`
  for await (const key of step.through(sellerOrders, found)) {
    const order = await orderAt(key.id, step)
    const wordless = withoutWords(order, account.role, { keepsKinds })
    if (!isDeepStrictEqual(wordless, order)) tables.put(sellerOrders, wordless)
    reached = `o${key.placed_at_ms}-${key.id}`
  }
  if (step.isFull || found.length === ORDERS_MAX) return reached
  if (!(await changeSome(mailsOfAccount, [account.role, account.id], tables)).isDone) return reached
  if (account.role === 'buyer') return ''
  return (await erasePayee(account.id, tables)) ? await eraseStores(account.id, tables) : reached
}

async function eraseStores(seller_id: number, tables: TableSession): Promise<string> {
  if ((await lastNumber(`stores of ${seller_id}`, tables)) === 0) return ''
  await tables.execute(storesSql, [seller_id, ERASED], [stores])
  const terms = await tables.get(shipping, { seller_id })
  if (terms !== undefined) tables.put(shipping, { ...terms, pickup: [] })
  return 'r'
}

async function eraseInReservations(
  sellerId: number,
  after: string,
  tables: TableSession,
): Promise<string> {
  const wanted = JSON.stringify([{ sellerId, pickup: {} }])
  const { rows } = await tables.select(reservationsSql, [after, wanted])
  const looked = rows as { purchase_id: string; has_pickup: boolean | null }[]
  const step = await Step.begin(tables)
  for (const { purchase_id } of looked.filter(({ has_pickup }) => has_pickup)) {
    const reservation = await step.get(reservations, { purchase_id })
    if (!reservation?.delivery) continue
    const sellers = reservation.delivery.sellers.map((one) =>
      one.sellerId === sellerId && one.pickup ? { ...one, pickup: erasedPlace(one.pickup) } : one,
    )
    tables.put(reservations, { ...reservation, delivery: { ...reservation.delivery, sellers } })
    if (step.isFull) return `r${purchase_id}`
  }
  const last = looked[RESERVATIONS_MAX - 1]
  return last === undefined ? '' : `r${last.purchase_id}`
}
