/** Reads the price of a variant, and says when the file leaves it unclear. */
import type { DecimalMark, Field } from '../catalogue.ts'
import { yes } from '../layouts/layout.ts'
import { excerpt, RefusedRow, type Tell } from '../report.ts'
import { cellAt, type Row, type Table } from '../table.ts'
import {
  amountOf,
  decimalMarkOf,
  isNumber,
  type PriceRules,
  requireCurrency,
} from '../values/numbers.ts'
import { isMeasure } from '../values/words.ts'
import { isOneRow, type Product, parentOf } from './product.ts'

export function markOf(table: Table, ...fields: Field[]): DecimalMark | undefined {
  return decimalMarkOf(table.rows.flatMap((row) => fields.map((field) => table.cell(row, field))))
}

/** In minor units. Throws RefusedRow. */
export function priceOf(
  table: Table,
  { row, product }: { readonly row: Row; readonly product: Product },
  rules: PriceRules,
  tell: Tell,
): number {
  const priced = table.cell(row, 'price') === '' ? (parentOf(product) ?? row) : row
  const slot = table.filled(priced, 'price')
  if (slot === undefined) throw new RefusedRow('has no price')
  if (priced !== row && table.layout.variants !== 'after their product') {
    tell('changed', 'price', 'no price, so that of its product is taken')
  }
  const stated =
    table.cell(row, 'currency') || table.cell(product.head, 'currency') || table.currency
  for (const mark of [stated, slot.currency]) if (mark) requireCurrency(mark, rules.currency)
  const cell = cellAt(priced, slot)
  const surcharge = priced === row ? '' : table.cell(row, 'surcharge')
  const price =
    amountOf(cell, { ...rules, isInCents: slot.isInCents }, tell) +
    (surcharge === '' ? 0 : amountOf(surcharge, rules, tell))
  if (price <= 0) {
    const written = surcharge === '' ? cell : `${cell} + ${surcharge}`
    throw new RefusedRow(`price must be above 0, not ${excerpt(written)}`)
  }
  const regularCell = table.cell(priced, 'regular price')
  const regular = isNumber(regularCell) ? amountOf(regularCell, rules, tell) : 0
  if (regular <= price) return price
  const column = excerpt(table.filled(priced, 'regular price')?.name ?? '')
  tell('changed', 'price', `on sale, so the regular price in "${column}" is taken`, regularCell)
  return regular
}

/** Marks the rows of a product whose prices may not be what a buyer pays for one variant. */
export function doubtPrices(table: Table, product: Product): void {
  const { head, variants, rows } = product
  const isPriced = (row: Row) =>
    /[1-9]/.test(table.cell(row, 'price') + table.cell(row, 'surcharge'))
  const offered = new Set([head, ...variants.map(({ row }) => row)])
  // There, an empty cell means the same price. Elsewhere it may be a gap.
  const mayInherit = table.layout.variants === 'after their product'
  const hasOnePrice =
    isOneRow(variants) || !(mayInherit || variants.some(({ row }) => isPriced(row)))
  if (mayInherit && rows.some((row) => !offered.has(row) && isPriced(row))) {
    const message =
      'rules or options change this price, and they are not read. Set the price of each variant'
    table.doubt(head, { field: 'price', message })
  } else if (hasOnePrice && variants.length > 1) {
    const message =
      'the file has one price for all variants, but some may cost more. Confirm it, or set the price of each'
    table.doubt(head, { field: 'price', message, confirms: 'one price' })
  }
  const [unit] = table.slots('unit')
  if (unit === undefined) return
  // `500 g` is the size of a pack.
  const isByMeasure = (cell: string) => yes.test(cell) || (isMeasure(cell) && !/^\d/.test(cell))
  const measured = variants.map(({ row }) => row).filter((row) => isByMeasure(cellAt(row, unit)))
  const message = `the price may be for a weight or measure. Set the price of one item, or ignore the column "${excerpt(unit.name)}"`
  table.ask(measured, 'price', { field: 'price', message, columns: [], ignorable: [unit.name] })
}
