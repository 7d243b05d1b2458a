/**
 * The products of the portals. Each is an ordinary item that the marketplace sells itself. The id
 * that a partner has chosen for it is its SKU.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { HOUSE_SELLER, ITEM_PREFIX, parseItemId } from '../../common/ids.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { findBySku, findItem, removeItem } from '../items/rows.ts'
import { withWords } from '../items/listings.ts'
import { addItem } from '../items/new-item.ts'
import { withUnits } from '../stores/units.ts'
import { type ItemRow, items, skus } from '../items/tables.ts'
import type { DeleteProduct, PutProduct } from './commands.ts'

export const skuOf = (productId: string) => ({ seller_id: HOUSE_SELLER, sku: productId })

/** `id`: that of a product, or the item of a seller, as in `item:3-1042`. */
export async function findProduct(
  id: string,
  tables: Pick<TableSession, 'get'>,
): Promise<ItemRow | undefined> {
  if (!id.startsWith(ITEM_PREFIX)) return await findBySku(skuOf(id), tables)
  const reference = parseItemId(id.slice(ITEM_PREFIX.length))
  const item = reference && (await findItem(reference, tables))
  // A product has only its own id, so that an order cannot have it in two lines.
  return item?.product === null && item.origin === null ? item : undefined
}

/** ID_TAKEN, ITEM_NOT_FOUND, QUANTITY_LIMIT. */
export async function putProduct(
  command: PutProduct,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const { id, isNew, fields, name, price, category } = command
  const item = await findProduct(id, tables)
  if (isNew && item) return refuse('ID_TAKEN', { message: `The product ${id} exists already` })
  if (!isNew && !item) return productNotFound(id)
  const product = { id, fields }
  const quantity = command.quantity ?? item?.quantity ?? 0
  if (item === undefined) {
    const offer = { name, category, keywords: [], condition: 'new' as const, price, quantity }
    const added = await addItem(
      { ...offer, sku: id },
      { sellerId: HOUSE_SELLER },
      tables,
      groupTimeMs,
    )
    if (!added.ok) return added
    tables.put(items, { ...added.value, product })
    return succeed({})
  }
  const changed = withUnits(item, quantity)
  if (!changed.ok) return changed
  const named = command.countsRename
    ? withWords(changed.value, { ...item, name })
    : { ...changed.value, name }
  tables.put(items, { ...named, price, product, version: item.version + 1 })
  return succeed({})
}

/** Its id is free again. ITEM_NOT_FOUND. */
export async function deleteProduct(
  { id }: DeleteProduct,
  tables: TableSession,
): Promise<Outcome<object>> {
  const item = await findProduct(id, tables)
  if (item === undefined) return productNotFound(id)
  await removeItem({ ...item, product: { id, fields: '{}' } }, tables)
  tables.remove(skus, skuOf(id))
  return succeed({})
}

export function productNotFound(id: string): Outcome<never> {
  const hint = parseItemId(id) ? `. The item of a seller would be ${ITEM_PREFIX}${id}` : ''
  return refuse('ITEM_NOT_FOUND', { message: `There is no product ${id}${hint}` })
}
