/**
 * Queries on the state of the products group; search has a file of its own. They use rows that are
 * in memory, and otherwise SQL on a read connection. Statements are named, so that each connection
 * plans them once.
 */
import type { Pool } from 'pg'
import { AppError } from '../common/errors.ts'
import { isTimeout } from '../platform/postgres/errors.ts'
import { cutPage, type ReadSource, selectRows } from '../platform/postgres/tables/committed-rows.ts'
import type { ItemView } from './apply/outcomes.ts'
import { encodeCursor } from './cursor.ts'
import type { GetItems, ListSales, ListSellerItems } from './read-requests.ts'
import { items as itemsTable, type SaleRow, type SellerRow, sellers } from './tables.ts'

/**
 * Settings of the read connections. Each query has one index that suits it, whatever it asks for. The
 * timeout keeps a slow one from holding up others.
 */
export const readSettings = {
  enable_seqscan: 'off',
  random_page_cost: '1.1',
  statement_timeout: '1s',
} as const

export type ItemPage = {
  readonly items: readonly ItemView[]
  /** Empty on the last page. */
  readonly nextCursor: string
}

/** In the order of the ids, each item once. Unknown ids and other sellers' items are left out. */
export async function findItems(source: ReadSource, request: GetItems): Promise<ItemView[]> {
  const wanted = new Map(
    request.items.map(({ id, serial, category }) => [id, { serial, category }]),
  )
  if (wanted.size === 0) return []
  const serials = [...wanted.values()].map(({ serial }) => serial)
  const found = knownItems(source, serials) ?? (await selectItems(source, serials))
  const { sellerId } = request
  const asked = found.filter((item) => sellerId === 0 || item.seller_id === sellerId)
  const bySerial = new Map(asked.map((item) => [item.serial, item]))
  return [...wanted.values()]
    .map(({ serial, category }) => ({ item: bySerial.get(serial), category }))
    .flatMap(({ item, category }) => (item?.category === category ? [item] : []))
}

/** Undefined unless all of them are known from memory. */
function knownItems({ rows }: ReadSource, serials: readonly number[]): ItemView[] | undefined {
  const found: ItemView[] = []
  for (const serial of serials) {
    const known = rows.find(itemsTable, { serial })
    if (known === undefined) return undefined
    if (known.row !== undefined) found.push(known.row)
  }
  return found
}

function selectItems({ pool }: ReadSource, serials: readonly number[]): Promise<ItemView[]> {
  const text = 'SELECT * FROM state.items WHERE serial = ANY($1::bigint[])'
  return selectRows<ItemView>(pool, 'items', text, [serials])
}

/** Newest first, sold out or not. */
export async function listSellerItems(
  pool: Pool,
  { filters, before, limit }: ListSellerItems,
): Promise<ItemPage> {
  const available = {
    ALL: 'true',
    ON_SALE: 'quantity > 0',
    SOLD_OUT: 'quantity = 0',
  }[filters.availability]
  const text = `
    SELECT * FROM state.items
    WHERE seller_id = $1 AND serial < $2 AND ${available}
    ORDER BY serial DESC LIMIT $3`
  const values = [filters.sellerId, before, limit + 1]
  const found = await selectRows<ItemView>(
    pool,
    `seller's items ${filters.availability}`,
    text,
    values,
  ).catch(refuseTooBroad)
  const { page: items, last } = cutPage(found, limit)
  return { items, nextCursor: last ? encodeCursor(filters, [last.serial]) : '' }
}

/** It would take as long at every replica, so no other one is asked. */
function refuseTooBroad(cause: unknown): never {
  const message = 'Finding this takes too long. Ask for something more specific'
  throw isTimeout(cause) ? new AppError('TOO_BROAD', { message, cause }) : cause
}

export type SalePage = { readonly sales: readonly SaleRow[]; readonly nextCursor: string }

/** Newest first. */
export async function listSales(
  pool: Pool,
  { filters, before, limit }: ListSales,
): Promise<SalePage> {
  const text = `
    SELECT * FROM state.sales
    WHERE seller_id = $1 AND sale_serial < $2
    ORDER BY sale_serial DESC LIMIT $3`
  const found = await selectRows<SaleRow>(pool, 'sales', text, [filters.salesOf, before, limit + 1])
  const { page: sales, last } = cutPage(found, limit)
  return { sales, nextCursor: last ? encodeCursor(filters, [last.sale_serial]) : '' }
}

/** Zeros for a seller without votes and sales. */
export async function findSeller({ pool, rows }: ReadSource, sellerId: number): Promise<SellerRow> {
  const none: SellerRow = { seller_id: sellerId, up: 0, down: 0, items_sold: 0, items: 0 }
  const known = rows.find(sellers, { seller_id: sellerId })
  if (known !== undefined) return known.row ?? none
  const text = 'SELECT * FROM state.sellers WHERE seller_id = $1'
  const [seller] = await selectRows<SellerRow>(pool, 'seller', text, [sellerId])
  return seller ?? none
}
