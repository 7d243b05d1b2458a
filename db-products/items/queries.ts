/**
 * Queries on the state of the products group; search has a file of its own. They use rows that are
 * in memory, and otherwise SQL on a read connection. Statements are named, so that each connection
 * plans them once.
 */
import type { Pool } from 'pg'
import { AppError } from '../../common/errors.ts'
import { isTimeout } from '../../platform/postgres/errors.ts'
import {
  cutPage,
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { belongsTo } from './rows.ts'
import { newSeller } from '../sellers/counts.ts'
import { encodeCursor } from '../cursor.ts'
import type {
  BoughtTogether,
  GetItems,
  GetSale,
  GetVote,
  ListCatalogue,
  ListSales,
  ListSellerItems,
} from '../read-requests.ts'
import {
  type BoughtRow,
  bought,
  type ItemRow,
  items as itemsTable,
  listings,
  type PictureRow,
  pictures,
  type SaleRow,
  sales as salesTable,
  type SellerRow,
  sellers,
} from './tables.ts'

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
  readonly items: readonly ItemRow[]
  /** Empty on the last page. */
  readonly nextCursor: string
}

/** In the order of the ids, each item once. Unknown ids and other sellers' items are left out. */
export async function findItems(source: ReadSource, request: GetItems): Promise<ItemRow[]> {
  const wanted = new Map(
    request.items.map(({ id, serial, category }) => [id, { serial, category }]),
  )
  if (wanted.size === 0) return []
  const serials = [...wanted.values()].map(({ serial }) => serial)
  const found = knownItems(source, serials) ?? (await selectItems(source, serials))
  const { sellerId } = request
  const asked = found.filter((item) => sellerId === 0 || belongsTo(item, sellerId))
  const bySerial = new Map(asked.map((item) => [item.serial, item]))
  return [...wanted.values()]
    .map(({ serial, category }) => ({ item: bySerial.get(serial), category }))
    .flatMap(({ item, category }) => (item?.category === category ? [item] : []))
}

/** Undefined unless all of them are known from memory. */
function knownItems({ rows }: ReadSource, serials: readonly number[]): ItemRow[] | undefined {
  const found: ItemRow[] = []
  for (const serial of serials) {
    const known = rows.find(itemsTable, { serial })
    if (known === undefined) return undefined
    if (known.row !== undefined) found.push(known.row)
  }
  return found
}

function selectItems({ pool }: ReadSource, serials: readonly number[]): Promise<ItemRow[]> {
  const text = 'SELECT * FROM state.items WHERE serial = ANY($1::bigint[])'
  return selectRows<ItemRow>(pool, 'items', text, [serials])
}

/** The items of its listing, with itself. None if it is no variant. */
export async function findVariants(source: ReadSource, item: ItemRow): Promise<ItemRow[]> {
  if (item.listing === null) return []
  const key = { seller_id: item.seller_id, handle: item.listing.handle }
  const [listing] = await findRows(source, listings, [key])
  const keys = listing?.serials.map((serial) => ({ serial })) ?? []
  if (keys.length < 2 && item.listing.options.length === 0) return []
  return (await findRows(source, itemsTable, keys)).filter((variant) => variant !== undefined)
}

const cataloguePageRows = 250
/** In UTF-16 units, which take up to three bytes each. A gRPC message has at most 4 MiB. */
const cataloguePageLengthMax = 1_000_000

/** Oldest first. A page with long texts has fewer items. */
export async function listCatalogue(
  pool: Pool,
  { filters, after }: ListCatalogue,
): Promise<ItemPage> {
  const text = `
    SELECT * FROM state.items WHERE seller_id = $1 AND serial > $2 AND NOT is_removed
    ORDER BY serial LIMIT $3`
  const values = [filters.catalogueOf, after, cataloguePageRows + 1]
  const found = await selectRows<ItemRow>(pool, 'catalogue', text, values).catch(refuseTooBroad)
  let length = 0
  const fitting = found.filter((item) => {
    length += JSON.stringify(item).length
    return length <= cataloguePageLengthMax
  })
  const { page: items, last } = cutPage(found, Math.min(cataloguePageRows, fitting.length))
  return { items, nextCursor: last ? encodeCursor(filters, [last.serial]) : '' }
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
    WHERE seller_id = $1 AND serial < $2 AND NOT is_removed AND ${available}
    ORDER BY serial DESC LIMIT $3`
  const values = [filters.sellerId, before, limit + 1]
  const found = await selectRows<ItemRow>(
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

/** Throws SALE_NOT_FOUND, also for that of another seller. */
export async function findSale(source: ReadSource, { id, sellerId }: GetSale): Promise<SaleRow> {
  const [sale] = await findRows(source, salesTable, [{ sale_serial: id }])
  if (sale?.seller_id === sellerId) return sale
  throw new AppError('SALE_NOT_FOUND', { message: `You have no sale ${id}.` })
}

/** Zeros for a seller without votes and sales. */
export async function findSeller({ pool, rows }: ReadSource, sellerId: number): Promise<SellerRow> {
  const none = newSeller(sellerId)
  const known = rows.find(sellers, { seller_id: sellerId })
  if (known !== undefined) return known.row ?? none
  const text = 'SELECT * FROM state.sellers WHERE seller_id = $1'
  const [seller] = await selectRows<SellerRow>(pool, 'seller', text, [sellerId])
  return seller ?? none
}

export async function knowsSeller(source: ReadSource, sellerId: number): Promise<boolean> {
  if ((await findSeller(source, sellerId)).items > 0) return true
  const [stores] = await findRows(source, counters, [{ name: `stores of ${sellerId}` }])
  return stores !== undefined
}

/** An item, and the count by which it is ranked. */
export type Counted = ItemRow & { readonly count: number }

/** So the list follows what sells now, and costs the same however much was ever sold. */
const salesCounted = 1_000

/** The items with the most units among the latest sales, if they are still for sale. */
export function listBestsellers(pool: Pool, limit: number): Promise<Counted[]> {
  const text = `
    SELECT items.*, sold::bigint AS count
    FROM (
      SELECT serial, sum(quantity - refunded) AS sold, max(sale_serial) AS latest
      FROM (SELECT * FROM state.sales ORDER BY sale_serial DESC LIMIT ${salesCounted}) AS sales
      GROUP BY serial
    ) AS counted
    -- OFFSET 0 makes PostgreSQL look each item up, instead of walking through all of them.
    CROSS JOIN LATERAL (SELECT * FROM state.items WHERE serial = counted.serial OFFSET 0) AS items
    WHERE items.quantity > 0 AND sold > 0
    ORDER BY sold DESC, latest DESC LIMIT $1`
  return selectRows<Counted>(pool, 'bestsellers', text, [limit])
}

/** The items that are asked about share them. So a long cart costs no more than one item. */
const salesCompared = 200

/**
 * Up to three other items for sale that were in the same purchases as the latest sales of these.
 * It counts buyers, so nobody can lift an item by buying it again and again.
 */
export function listBoughtTogether(pool: Pool, { items }: BoughtTogether): Promise<Counted[]> {
  const text = `
    SELECT items.*, buyers AS count
    FROM (
      SELECT other.serial, count(DISTINCT other.buyer_id) AS buyers, max(other.sale_serial) AS latest
      FROM unnest($1::bigint[]) AS asked (serial)
      CROSS JOIN LATERAL (
        SELECT purchase_id FROM state.sales WHERE serial = asked.serial
        ORDER BY sale_serial DESC LIMIT $2
      ) AS own
      CROSS JOIN LATERAL (
        SELECT * FROM state.sales WHERE purchase_id = own.purchase_id OFFSET 0
      ) AS other
      WHERE other.serial <> ALL ($1) AND other.buyer_id IS NOT NULL
        AND other.refunded < other.quantity
      GROUP BY other.serial
      ORDER BY buyers DESC, latest DESC LIMIT 50
    ) AS counted
    CROSS JOIN LATERAL (SELECT * FROM state.items WHERE serial = counted.serial OFFSET 0) AS items
    WHERE items.quantity > 0
    ORDER BY buyers DESC, latest DESC LIMIT 3`
  const serials = [...new Set(items.map(({ serial }) => serial))]
  const each = Math.ceil(salesCompared / serials.length)
  return selectRows<Counted>(pool, 'bought together', text, [serials, each])
}

export async function findPicture(
  source: ReadSource,
  hash: string,
): Promise<PictureRow | undefined> {
  return (await findRows(source, pictures, [{ hash }]))[0]
}

/** Null until the buyer has voted. Throws NOT_PURCHASED. */
export async function findVote(
  source: ReadSource,
  { buyerId, itemId: { serial, category } }: GetVote,
): Promise<BoughtRow['vote']> {
  const [item] = await findRows(source, itemsTable, [{ serial }])
  const [purchase] = await findRows(source, bought, [{ buyer_id: buyerId, serial }])
  if (item?.category !== category || purchase === undefined) throw new AppError('NOT_PURCHASED')
  return purchase.vote
}
