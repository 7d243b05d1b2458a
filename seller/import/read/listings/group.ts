/** Gathers the rows of each product, in the way that its layout names. */
import { allCombinations, countCombinations } from '../../../../common/listings.ts'
import type { Field } from '../catalogue.ts'
import type { VariantRows } from '../layouts/layout.ts'
import type { Report } from '../report.ts'
import type { Row, Table } from '../table.ts'
import { splitAtCommas } from '../values/lists.ts'
import { cleanLine } from '../values/text.ts'
import { belowTheirParent, namedByTheirParent, nameTheirParent } from './parents.ts'
import { type Group, type Product, runs, single } from './product.ts'
import { listedOptions, namedOptions, varyingColumns } from './raw-options.ts'

type Grouping = (table: Table, report: Report) => Iterable<Product>

/** Etsy's own limit: two options of 70 values. */
const COMBINATIONS_MAX = 4_900

const groupings: Record<VariantRows, Grouping> = {
  'same handle': (table) => byKey(table, (row) => table.cell(row, 'handle')),
  'same handle or name': byHandleOrName,
  'same name': (table) => byKey(table, (row) => table.cell(row, 'name')),
  'rows below': (table) =>
    runs(table.rows, (row) => table.cell(row, 'name') === '' && hasOptions(table, row)).map(
      (rows) => ofEquals(table, rows),
    ),
  'below their parent': belowTheirParent,
  'after their product': afterTheirProduct,
  'name their parent': nameTheirParent,
  'named by their parent': namedByTheirParent,
  'in one row': inOneRow,
}

export function productsOf(table: Table, report: Report): Iterable<Product> {
  return groupings[table.layout.variants](table, report)
}

function hasOptions(table: Table, row: Row): boolean {
  const fields = ['option value', 'option', 'variant name'] as const
  return fields.some((field) => table.cell(row, field) !== '')
}

/** The first row is a variant, too, unless it has neither a price nor options. */
function ofEquals(table: Table, rows: Group): Product {
  const [head] = rows
  const has = (row: Row, field: Field) => table.cell(row, field) !== ''
  const addsOnlyPictures = (row: Row) =>
    (has(row, 'pictures') || !has(row, 'name')) &&
    !(hasOptions(table, row) || has(row, 'price') || has(row, 'sku') || has(row, 'quantity'))
  const others = rows.slice(1).filter((row) => !addsOnlyPictures(row))
  const isParent = others.length > 0 && !has(head, 'price') && !hasOptions(table, head)
  const items = isParent ? others : [head, ...others]
  const ofColumns = varyingColumns(table, items)
  const variants = items.map((row) => ({
    row,
    options: [...namedOptions(table, row, head), ...ofColumns(row)],
  }))
  return { head, variants, rows }
}

/** A row with an empty key stands alone. */
function* byKey(table: Table, keyOf: (row: Row) => string): Iterable<Product> {
  const groups = Map.groupBy(
    table.rows,
    (row) => cleanLine(keyOf(row), 'name', () => undefined) || row,
  )
  for (const rows of groups.values()) yield ofEquals(table, rows)
}

function* byHandleOrName(table: Table): Iterable<Product> {
  const handles = new Set(table.isOwn ? [] : table.rows.map((row) => table.cell(row, 'handle')))
  let above = ''
  const keyOf = (row: Row): string => {
    const [sku, name] = [table.cell(row, 'sku'), table.cell(row, 'name')]
    // The handle may be the SKU of a parent.
    const handle = table.cell(row, 'handle') || (handles.has(sku) ? sku : '')
    if (handle !== '') above = `handle ${handle}`
    else if (!hasOptions(table, row)) above = ''
    else if (name !== '') above = `name ${name}`
    return above
  }
  for (const product of byKey(table, keyOf)) {
    const isListing = product.variants.some(({ options }) => options.length > 0)
    if (isListing || product.rows.some((row) => table.cell(row, 'handle') !== '')) yield product
    else yield* product.rows.map(single)
  }
}

function* inOneRow(table: Table, report: Report): Iterable<Product> {
  for (const row of table.rows) yield* withCombinations(table, [row], splitAtCommas, report)
}

/** The product whose first row lists the values of each option. Nothing if it is refused. */
function withCombinations(
  table: Table,
  rows: Group,
  split: (cell: string) => string[],
  report: Report,
): Product[] {
  const [row] = rows
  const choices = namedOptions(table, row, row)
    .map(({ name, value }) => ({ name, values: [...new Set(split(value))] }))
    .filter(({ values }) => values.length > 0)
  if (countCombinations(choices) > COMBINATIONS_MAX) {
    report.refuse(row.line, `has more than ${COMBINATIONS_MAX} combinations of options`)
    return []
  }
  const variants = allCombinations(choices).map((options) => ({ row, options }))
  return [{ head: row, variants, rows }]
}

/** Rows of other types add pictures, or rules for the price. */
function* afterTheirProduct(table: Table, report: Report): Iterable<Product> {
  const isOfType = (pattern: RegExp) => (row: Row) => pattern.test(table.cell(row, 'row type'))
  const isProduct = isOfType(/^product$/i)
  const keyOf = (row: Row) => table.cell(row, 'parent') || table.cell(row, 'handle') || row
  const groups =
    table.has('parent') || table.has('handle')
      ? Map.groupBy(table.rows, keyOf).values()
      : runs(table.rows, (row) => !isProduct(row))
  for (const group of groups) {
    const [head, ...repeats] = group.filter(isProduct)
    for (const { line } of repeats) report.refuse(line, `is the same product as line ${head?.line}`)
    if (head === undefined) {
      yield* group.map(single)
      continue
    }
    const rows: Group = [head, ...group.filter((row) => !isProduct(row))]
    const variantRows = rows.filter(isOfType(/varia|sku/i))
    const ofColumns = varyingColumns(table, variantRows)
    const variants = variantRows.map((row) => ({
      row,
      options: [...namedOptions(table, row, head), ...listedOptions(table, row), ...ofColumns(row)],
    }))
    if (variants.length > 0) yield { head, variants, rows }
    else yield* withCombinations(table, rows, (cell) => cell.split(';').filter(Boolean), report)
  }
}
