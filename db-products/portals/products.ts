/**
 * The products of the portals. Each is an ordinary item that the marketplace sells itself. The id
 * that a business has chosen for it is its SKU.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { HOUSE_SELLER, ITEM_PREFIX } from '../../common/ids.ts'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import { removeItem } from '../editing/revise.ts'
import * as field from '../fields.ts'
import { showItem } from '../items/feed.ts'
import { asMarked, markingsIn } from '../items/hidden.ts'
import { withWords } from '../items/listings.ts'
import { addItem } from '../items/new-item.ts'
import { withUnits } from '../items/stock.ts'
import { items, skus } from '../items/tables.ts'
import { chosenId, putFields } from './fields.ts'
import { findProduct, productNotFound, queryById, skuOf } from './find.ts'

const ownProductId = chosenId.refine((id) => !id.startsWith(ITEM_PREFIX), {
  error: `must not begin with ${ITEM_PREFIX} here: only its seller can change such an item`,
})

const givenProduct = putFields
  .extend({
    id: ownProductId,
    name: field.itemName,
    price: integer(1, AMOUNT_MAX),
    quantity: integer(0, QUANTITY_MAX).optional(),
    category: field.category,
  })
  .transform((fields): typeof fields & { countsRename?: true | undefined } => ({
    ...fields,
    // Carts notice a new name. Commands of versions before 10 lack this.
    countsRename: true,
  }))

export const productCalls = {
  putProduct: command('putProduct', {
    callers: ['partners'],
    refusals: ['ID_TAKEN', 'ITEM_NOT_FOUND', 'QUANTITY_LIMIT'],
    shape: givenProduct,
    apply: putProduct,
    reply: () => ({}),
  }),

  /** Its id is free again. */
  deleteProduct: command('deleteProduct', {
    callers: ['partners'],
    refusals: ['ITEM_NOT_FOUND'],
    shape: z.object({ id: ownProductId }),
    async apply({ id }, tables) {
      const item = await findProduct(id, tables)
      if (item === undefined) return productNotFound(id)
      await removeItem({ ...item, product: { id, fields: '{}' } }, tables)
      tables.remove(skus, skuOf(id))
      return succeed({})
    },
    reply: () => ({}),
  }),

  /** It does not find a hidden one. */
  getProduct: queryById(async ({ id }, rows) => {
    const due = await markingsIn(rows)
    const item = await findProduct(id, rows)
    return item && asMarked(item, due).hidden === null ? item : undefined
  }, showItem),
}

async function putProduct(
  command: z.output<typeof givenProduct>,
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
