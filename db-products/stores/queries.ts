/** Queries about stores. Each is one statement, so that its numbers are of one moment. */
import type { Pool } from 'pg'
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import type { TillUpdate } from '../../common/stores.ts'
import {
  cutPage,
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { extent, theOne } from '../../replication/feed/feed.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import { decodeCursor, encodeCursor, serialBefore } from '../cursor.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import { briefColumns } from '../items/brief.ts'
import type { ItemRow } from '../items/tables.ts'
import { noStore, serialNumber, tillsStore, wrongKey } from './access.ts'
import {
  jsonList,
  updateJson,
  type ShelfWithItem,
  showOffer,
  showOrder,
  showReceipt,
  showShelf,
  showStock,
  showStore,
  timeOf,
  type Whole,
} from './messages.ts'
import {
  IS_OPEN,
  NO_TILL,
  type ReportRow,
  type ShelfRow,
  type StoreOrderRow,
  type StoreRow,
  stores,
} from './tables.ts'

/** Recording that a till is there is an ordered write, so it is not done at each of its calls. */
const TOUCH_AFTER_MS = 8_000
/** A shelf may take 2 kB. The last part also has the orders, in up to 3 MB. */
const PART_SHELVES = 500

const ofSeller = z.object({ sellerId: field.accountId })
const paged = ofSeller.extend({ cursor: z.string(), limit: pageLimit })

const counted = integer(0, Number.MAX_SAFE_INTEGER)

export const storeQueries = {
  getTillNews: query({
    callers: ['sellers', 'buyers'],
    route: 'store',
    refusals: ['UNAUTHENTICATED'],
    shape: tillsStore.extend({
      epoch: counted,
      position: counted,
      inParts: z.boolean().optional(),
    }),
    async answer(request, source, { currency, groupTimeMs }) {
      const store = await findTill(source, request)
      const { news: update, hasMore } = await readUpdate(source, store, { ...request, currency })
      const needsTouch = groupTimeMs() - (store.heard_at_ms ?? 0) >= TOUCH_AFTER_MS
      return { json: updateJson(update), needsTouch, hasMore }
    },
  }),

  listTillAddresses: query({
    callers: ['sellers'],
    route: 'store',
    refusals: ['UNAUTHENTICATED'],
    shape: tillsStore,
    async answer(request, source) {
      const { id: storeId, position } = await findTill(source, request)
      const values = [storeId, position, PART_SHELVES]
      const [now] = await selectRows<UpdateRow>(source.pool, 'news', updateSql, values)
      const parts = (now?.open ?? []).flatMap((part) => {
        const addressId = part.state === 'accepted' && now && wholeOf(part, now)?.address_id
        return addressId ? { id: part.id, offer: part.offer, addressId } : []
      })
      return { parts }
    },
  }),

  listStores: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    shape: ofSeller,
    async answer({ sellerId }, { pool }, { groupTimeMs }) {
      const rows = await listStores(pool, sellerId)
      return jsonList({ rows }, (store) => showStore(store, groupTimeMs()))
    },
  }),

  listStock: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    shape: paged.extend({ item: field.itemReference.optional() }),
    answer: async (request, { pool }) =>
      jsonList(await listStock(pool, request), (item) => showStock(item, item.shelves)),
  }),

  listStoreOrders: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    shape: paged.extend({ onlyOpen: z.boolean() }),
    answer: async (request, { pool }) => jsonList(await listOrders(pool, request), showOrder),
  }),

  listReceipts: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    refusals: ['STORE_NOT_FOUND'],
    shape: paged.extend({ storeId: serialNumber }),
    answer: async (request, source, { currency }) =>
      jsonList(await listReceipts(source, request), (row) => showReceipt(row, currency)),
  }),
}

/** Throws UNAUTHENTICATED, also if there is no such store. */
async function findTill(
  source: ReadSource,
  { storeId: id, keyHash }: z.output<typeof tillsStore>,
): Promise<StoreRow> {
  const [store] = await findRows(source, stores, [{ id }])
  if (store?.key_hash === keyHash) return store
  throw new AppError('UNAUTHENTICATED', wrongKey(id))
}

type UpdateRow = StoreRow & {
  changed: ShelfWithItem[]
  open: StoreOrderRow[]
  wholes: Whole[]
  /** The position of the first shelf that is left for the next part. */
  rest_at: number | null
}

const wholeOf = ({ order_id }: StoreOrderRow, { wholes }: UpdateRow): Whole | undefined =>
  wholes.find(({ id }) => id === order_id)

const updateSql = `
  SELECT store.*, rest.position AS rest_at,
    (SELECT coalesce(jsonb_agg(to_jsonb(shelf) || to_jsonb(item) ORDER BY shelf.serial), '[]')
     FROM state.shelves AS shelf
     CROSS JOIN LATERAL (
       SELECT category, name, price, is_removed, sku, details ->> 'barcode' AS barcode
       FROM state.items WHERE serial = shelf.serial OFFSET 0
     ) AS item
     WHERE shelf.store_id = store.id AND shelf.position > $2
       AND (rest.position IS NULL OR shelf.position < rest.position)
       AND ($2 > 0 OR NOT item.is_removed OR own + online + promised > 0)) AS changed,
    parts.open,
    (SELECT coalesce(json_agg(whole), '[]') FROM (
       SELECT id, address_id, pickup, cancel_request, is_restored,
         CASE WHEN pickup IS NULL THEN '[]' ELSE lines END AS lines
       FROM state.seller_orders WHERE id = ANY (parts.order_ids)
     ) AS whole) AS wholes
  FROM state.stores AS store
  CROSS JOIN LATERAL (
    SELECT coalesce(jsonb_agg(one ORDER BY one.id), '[]') AS open, array_agg(order_id) AS order_ids
    FROM state.store_orders AS one
    WHERE one.id = ANY (ARRAY(SELECT (jsonb_array_elements(store.orders) ->> 'id')::bigint))
  ) AS parts
  LEFT JOIN LATERAL (
    SELECT position FROM state.shelves WHERE store_id = store.id AND position > $2
    ORDER BY position OFFSET $3 LIMIT 1
  ) AS rest ON true
  WHERE store.id = $1`

type Wanted = Pick<TillUpdate, 'epoch' | 'position'> & {
  readonly currency: string
  readonly inParts?: boolean | undefined
}

/** What has changed since the till's `position`. Null: nothing. For parts, see whole-update.ts. */
async function readUpdate(
  source: ReadSource,
  store: StoreRow,
  { currency, inParts, ...known }: Wanted,
): Promise<{ readonly news: TillUpdate | null; readonly hasMore: boolean }> {
  const [{ epoch = 0 } = {}] = await findRows(source, extent, [theOne])
  const since = known.epoch === epoch && known.position <= store.position ? known.position : 0
  const none = { news: null, hasMore: false }
  if (since === store.position) return none
  const values = [store.id, since, inParts ? PART_SHELVES : Number.MAX_SAFE_INTEGER]
  const [now] = await selectRows<UpdateRow>(source.pool, 'news', updateSql, values)
  if (now === undefined) return none
  const hasMore = now.rest_at !== null
  const update = {
    name: now.name,
    openedAt: timeOf(now.opened_at_ms),
    epoch,
    position: now.rest_at === null ? now.position : now.rest_at - 1,
    lastReport: now.last_report,
    countRound: now.count_round,
    isWhole: since === 0,
    shelves: now.changed.map((shelf) => showShelf(shelf, currency)),
    orders: hasMore ? [] : now.open.map((part) => showOffer(part, wholeOf(part, now), now.open)),
  }
  return { news: update, hasMore }
}

function listStores(pool: Pool, sellerId: number) {
  const text = `
    SELECT store.*, EXISTS (
      SELECT FROM state.shelves
      WHERE store_id = store.id AND count_round < store.count_round AND own + online + promised > 0
    ) AS must_count
    FROM state.stores AS store WHERE seller_id = $1 AND key_hash <> '${NO_TILL}' ORDER BY id`
  return selectRows<StoreRow & { must_count: boolean }>(pool, 'stores', text, [sellerId])
}

type Paged = z.output<typeof paged>
type Page<Row> = { readonly rows: readonly Row[]; readonly nextCursor: string }

/** A page of a list whose order is by a number, highest first. */
async function pageBy<Row>(
  numberOf: (row: Row) => number,
  { cursor, limit, ...filters }: Paged & { readonly list: string },
  select: (before: number, count: number) => Promise<Row[]>,
): Promise<Page<Row>> {
  const before = serialBefore(cursor, filters)
  const { page: rows, last } = cutPage(await select(before, limit + 1), limit)
  return { rows, nextCursor: last ? encodeCursor(filters, [numberOf(last)]) : '' }
}

type StockRow = ItemRow & { shelves: ShelfRow[] }

const stockSql = `
  SELECT item.*, spread.shelves
  FROM (
    SELECT serial, jsonb_agg(shelf) AS shelves FROM state.shelves AS shelf
    WHERE seller_id = $1 AND serial >= $2 AND serial < $3
    GROUP BY serial ORDER BY serial DESC
  ) AS spread
  CROSS JOIN LATERAL (
    SELECT ${briefColumns} FROM state.items WHERE serial = spread.serial OFFSET 0
  ) AS item
  WHERE NOT item.is_removed AND ($4 < 0 OR item.category = $4)
  ORDER BY spread.serial DESC LIMIT $5`

/** The items that were handed out to stores, newest first; or only `item`. */
function listStock(
  pool: Pool,
  request: Paged & { readonly item?: Pick<ItemRow, 'serial' | 'category'> | undefined },
): Promise<Page<StockRow>> {
  const { sellerId, item } = request
  return pageBy<StockRow>(
    ({ serial }) => serial,
    { ...request, list: 'stock' },
    (before, count) => {
      const among = item ? [item.serial, item.serial + 1, item.category] : [0, before, -1]
      return selectRows(pool, 'stock', stockSql, [sellerId, ...among, count])
    },
  )
}

/** Newest first. */
function listOrders(
  pool: Pool,
  request: Paged & { readonly onlyOpen: boolean },
): Promise<Page<StoreOrderRow>> {
  const { sellerId, onlyOpen } = request
  const text = `
    SELECT * FROM state.store_orders WHERE seller_id = $1 AND id < $2
    ${onlyOpen ? `AND ${IS_OPEN}` : ''}
    ORDER BY id DESC LIMIT $3`
  const name = onlyOpen ? 'open store orders' : 'store orders'
  return pageBy<StoreOrderRow>(
    ({ id }) => id,
    { ...request, list: 'orders' },
    (before, count) => selectRows(pool, name, text, [sellerId, before, count]),
  )
}

/** Newest first. Those of a restored till may share a number. */
async function listReceipts(
  source: ReadSource,
  { sellerId, storeId, cursor, limit }: Paged & { readonly storeId: number },
): Promise<Page<ReportRow>> {
  const [store] = await findRows(source, stores, [{ id: storeId }])
  if (store?.seller_id !== sellerId) {
    throw new AppError('STORE_NOT_FOUND', noStore(storeId))
  }
  const filters = { receiptsOf: storeId }
  const place = z.tuple([z.int(), z.string().regex(/^\w*$/)])
  const before = decodeCursor(cursor, filters, place) ?? [Number.MAX_SAFE_INTEGER, '']
  const text = `
    SELECT * FROM state.reports WHERE store_id = $1 AND (number, id) < ($2, $3) AND kind = 'sale'
    ORDER BY number DESC, id DESC LIMIT $4`
  const values = [storeId, ...before, limit + 1]
  const found = await selectRows<ReportRow>(source.pool, 'receipts', text, values)
  const { page: rows, last } = cutPage(found, limit)
  return { rows, nextCursor: last ? encodeCursor(filters, [last.number, last.id]) : '' }
}
