/** Queries about stores. Each is one statement, so that its numbers are of one moment. */
import type { Pool } from 'pg'
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import {
  cutPage,
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { decodeCursor, encodeCursor, serialBefore } from '../cursor.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import { briefColumns } from '../items/brief.ts'
import type { ItemRow } from '../items/tables.ts'
import { noStore, serialNumber } from './access.ts'
import { jsonList, showOrder, showReceipt, showStock, showStore } from './messages.ts'
import {
  IS_OPEN,
  NO_TILL,
  type ReportRow,
  type ShelfRow,
  type StoreOrderRow,
  type StoreRow,
  stores,
} from './tables.ts'

const ofSeller = z.object({ sellerId: field.accountId })
const paged = ofSeller.extend({ cursor: z.string(), limit: pageLimit })

export const storeQueries = {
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
