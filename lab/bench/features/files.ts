/** Reads catalogue files of each shape, without a marketplace. */
import { itemLimits, variantName } from '../../../common/listings.ts'
import type { CatalogueItem as OwnItem } from '../../../seller/api.ts'
import { planImport } from '../../../seller/import/plan/plan.ts'
import { readCatalogue } from '../../../seller/import/read/read.ts'
import { fileOf, type Shape, shapes } from './file-shapes.ts'
import { once, type Row, type Side, timedAfter } from './row.ts'

const options = {
  currency: 'USD',
  currencyDecimals: 2,
  categoryNames: { 0: 'Other', 3: 'Kitchen' },
  limits: itemLimits,
  update: true,
  asks: true,
}

/** A file has as many rows as a marketplace of this size has orders. */
export async function files({ size }: Pick<Side, 'size'>): Promise<Row[]> {
  // Short files go first, so that the code is compiled when the long ones are timed.
  for (const shape of shapes) await rowOf(shape, Math.min(size.orders, 2_000)).measure()
  return shapes.map((shape) => rowOf(shape, size.orders))
}

function rowOf(shape: Shape, rows: number): Row {
  const prepare = async (): Promise<Prepared> => ({
    file: fileOf(shape, rows),
    own: shape.follows && (await itemsAfter(fileOf(shape.follows, rows))),
  })
  const read = async ({ file, own }: Prepared): Promise<number> => {
    const found = await readCatalogue(file, options)
    if (own) return planImport(found, own, options).knownIds.length
    return found.items.length + found.updates.length + found.problems.length
  }
  return once(timedAfter(prepare, shape.title, read, (handled) => handled === rows))
}

/** `own`: the items that the seller has from an earlier file. Then the import is planned, too. */
type Prepared = { readonly file: File; readonly own: OwnItem[] | undefined }

async function itemsAfter(file: File): Promise<OwnItem[]> {
  const { newItems } = planImport(await readCatalogue(file, options), [], options)
  return newItems.map(({ item: { name, handle, options = [], sku, price, quantity } }, at) => ({
    id: `0-${at + 1}`,
    sellerId: 1,
    name: variantName(name, options),
    ...(handle && { handle, options: [...options], listing: { id: handle, name } }),
    ...(sku && { sku }),
    category: 0,
    keywords: [],
    condition: 'new',
    price,
    quantity,
    warehouse: quantity,
    owed: 0,
    countId: String(quantity),
    version: 1,
    feedback: { up: 0, down: 0 },
    createdAt: '2026-01-01T00:00:00.000Z',
  }))
}
