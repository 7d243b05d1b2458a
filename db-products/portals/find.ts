/** Finds what businesses name by their ids, for commands and for queries. */
import { z } from 'zod'
import { type BusinessId, keysVisibleAs } from '../../common/businesses.ts'
import { type Outcome, refuse } from '../../common/errors.ts'
import { HOUSE_SELLER, ITEM_PREFIX, parseItemId, portalIdProblem } from '../../common/ids.ts'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { Table } from '../../platform/postgres/tables/tables.ts'
import type { Estimate } from '../../replication/replica/costly-writes.ts'
import { query, type Rows, rowsIn } from '../declare.ts'
import { findBySku, findItem } from '../items/rows.ts'
import { type ItemRow, skus } from '../items/tables.ts'
import { estimateItems } from '../items/weights.ts'
import { business } from './fields.ts'

/** The client or order that a business means. To it, those of other businesses do not exist. */
export async function findVisible<Row extends { readonly id: string }>(
  table: Table<Row, 'id'>,
  wanted: BusinessId,
  rows: Rows,
): Promise<Row | undefined> {
  for (const id of keysVisibleAs(wanted)) {
    const row = await rows.get(table, { id } as Pick<Row, 'id'>)
    if (row !== undefined) return row
  }
  return undefined
}

export const skuOf = (productId: string) => ({ seller_id: HOUSE_SELLER, sku: productId })

/** `id`: that of a product, or the item of a seller, as in `item:3-1042`. */
export async function findProduct(id: string, tables: Rows): Promise<ItemRow | undefined> {
  if (!id.startsWith(ITEM_PREFIX)) return await findBySku(skuOf(id), tables)
  const reference = parseItemId(id.slice(ITEM_PREFIX.length))
  const item = reference && (await findItem(reference, tables))
  // A product has only its own id, so that an order cannot have it in two lines.
  return item?.product === null && item.origin === null ? item : undefined
}

/** The weight of rewriting the items that the lines of an order name. */
export async function estimateProducts(
  lines: readonly { readonly productId: string }[],
  source: ReadSource,
): Promise<Estimate> {
  const ids = lines.map(({ productId }) => productId)
  const products = await findRows(source, skus, ids.map(skuOf))
  const named = ids.flatMap(
    (id, place) => parseItemId(products[place]?.item_id ?? id.slice(ITEM_PREFIX.length)) ?? [],
  )
  return await estimateItems(named, source)
}

export function productNotFound(id: string): Outcome<never> {
  const hint = parseItemId(id) ? `. The item of a seller would be ${ITEM_PREFIX}${id}` : ''
  return refuse('ITEM_NOT_FOUND', { message: `There is no product ${id}${hint}` })
}

export function clientNotFound(id: string): Outcome<never> {
  return refuse('CLIENT_NOT_FOUND', { message: `There is no client ${id}` })
}

/** A query for one row. It replies with the JSON of the feed. New calls use typed messages. */
export function queryById<Row>(
  find: (wanted: BusinessId, rows: Rows) => Promise<Row | undefined>,
  show: (row: Row, currency: string) => object | undefined,
) {
  return query({
    callers: ['partners'],
    shape: z.object({ id: z.string(), business }),
    async answer(wanted, source, { currency }) {
      // An id with a tab would be the key of another business's row.
      const isValid = portalIdProblem(wanted.id) === undefined
      const row = isValid ? await find(wanted, rowsIn(source)) : undefined
      const shown = row && show(row, currency)
      return { json: shown ? [JSON.stringify(shown)] : [] }
    },
  })
}
