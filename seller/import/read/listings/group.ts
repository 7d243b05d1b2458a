/** Gathers the rows of each product, in the way that its layout names. */
import { allCombinations, countCombinations } from '../../../../common/listings.ts'
import type { Field } from '../catalogue.ts'
import type { VariantRows } from '../layouts/layout.ts'
import type { Report } from '../report.ts'
import type { Row, Table } from '../table.ts'
import { splitAtCommas } from '../values/lists.ts'
import { cleanLine } from '../values/text.ts'
import { type Group, type Product, runs, single, type Variant, withParent } from './product.ts'
import { listedOptions, namedOptions, pairs, titleOf, varyingColumns } from './raw-options.ts'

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

// Gathers variants whose listing has a row of its own, which is no item.

function* belowTheirParent(table: Table): Iterable<Product> {
  const optionsOf = (row: Row) => pairs(table.cell(row, 'options'), '|')
  const continues = (row: Row, first: Row): boolean => {
    const handle = table.cell(row, 'handle')
    if (table.cell(row, 'options') === '') return false
    if (handle !== '') return handle === table.cell(first, 'handle')
    const name = table.cell(row, 'name')
    const listsValues = table.cell(row, 'options').includes(';')
    return name === '' || (name === table.cell(first, 'name') && !listsValues)
  }
  for (const [first, ...rest] of runs(table.rows, continues)) {
    const variants = rest.map((row) => ({ row, options: optionsOf(row) }))
    const [own, next] = [first, rest[0] ?? first].map((row) => table.cell(row, 'options'))
    // Rows that name the cars that a part fits look like variants, but have no price or stock.
    if (
      own === '' &&
      !rest.some((row) => table.cell(row, 'price') || table.cell(row, 'quantity'))
    ) {
      yield* [first, ...rest].map(single)
      continue
    }
    const isParent = own === '' || own === next || own?.includes(';')
    const all = isParent ? variants : [{ row: first, options: optionsOf(first) }, ...variants]
    yield withParent(first, all)
  }
}

function* nameTheirParent(table: Table, report: Report): Iterable<Product> {
  const parents = table.rows.filter((row) => table.cell(row, 'parent') === '')
  const byName = new Map<string, Row>()
  for (const row of parents.toReversed()) {
    const id = table.cell(row, 'row id')
    byName.set(id, row).set(`id:${id}`, row)
  }
  for (const row of parents.toReversed()) byName.set(table.cell(row, 'sku'), row)
  const children = new Map<Row, Variant[]>(parents.map((row) => [row, []]))
  for (const row of table.rows) {
    const name = table.cell(row, 'parent')
    if (name === '') continue
    const parent = byName.get(name)
    if (parent !== undefined)
      children.get(parent)?.push({ row, options: namedOptions(table, row, row) })
    else report.refuse(row.line, 'is a variant of a product that is not in the file')
  }
  for (const [parent, variants] of children) yield withParent(parent, variants)
}

function* namedByTheirParent(table: Table, report: Report): Iterable<Product> {
  const rows = withoutStoreViews(table, report)
  const bySku = new Map(rows.toReversed().map((row) => [table.cell(row, 'sku'), row]))
  const taken = new Set<Row>()
  const products = rows.map((head) => {
    const listed = table.cell(head, 'variants').split('|').filter(Boolean)
    const variants = listed.flatMap((entry) => {
      const all = pairs(entry, /,(?=\s*[\w-]+=)/)
      const sku = all.find(({ name }) => name === 'sku')?.value ?? ''
      const row = bySku.get(sku)
      if (row === undefined || taken.has(row) || table.cell(row, 'variants') !== '') {
        const cause = row === undefined ? 'is not in the file' : 'belongs to another product'
        report.leaveOut(head.line, `a variant that ${cause}`, sku)
        return []
      }
      taken.add(row)
      const options = all.filter(({ name }) => !/^(sku|default|display|price|image)$/.test(name))
      return [{ row, options: options.map(({ name, value }) => ({ name: titleOf(name), value })) }]
    })
    return listed.length > 0 && variants.length === 0 ? undefined : withParent(head, variants)
  })
  for (const product of products) if (product && !taken.has(product.head)) yield product
}

/** Of several rows for one SKU, the one for all stores counts, or else the first. */
function withoutStoreViews(table: Table, report: Report): Row[] {
  const isView = (row: Row) => table.cell(row, 'store view') !== ''
  const skus = new Set(
    table.rows.filter((row) => !isView(row)).map((row) => table.cell(row, 'sku')),
  )
  return table.rows.filter((row) => {
    const sku = table.cell(row, 'sku')
    const isRepeated = isView(row) && skus.has(sku)
    if (isRepeated) report.leaveOut(row.line, 'repeats a product for one store view', sku)
    skus.add(sku)
    return !isRepeated
  })
}
