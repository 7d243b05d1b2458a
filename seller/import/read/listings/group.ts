/** Gathers the rows of each product, in the way that its layout names. */
import type { Option } from '../../../../common/listings.ts'
import type { VariantRows } from '../layouts/layout.ts'
import type { Report } from '../report.ts'
import type { Row, Table } from '../table.ts'
import { splitAtCommas } from '../values/lists.ts'
import { combinations, namedOptions, pairs, titleOf, varyingColumns } from './raw-options.ts'

export type Variant = { readonly row: Row; readonly options: readonly Option[] }

/** A listing, or a single item. */
export type Product = {
  /** It says what the variants share. It is the first of them, or a parent that is no item. */
  readonly head: Row
  readonly variants: readonly Variant[]
  /** All of its rows, also those that only add a picture. */
  readonly rows: readonly Row[]
}

type Group = [Row, ...Row[]]
type Grouping = (table: Table, report: Report) => Iterable<Product>

/** Etsy's own limit: two options of 70 values. */
const COMBINATIONS_MAX = 4_900

const groupings: Record<VariantRows, Grouping> = {
  'same handle': (table) => byKey(table, (row) => table.cell(row, 'handle')),
  'same handle or name': byHandleOrName,
  'rows below': (table) =>
    runs(table.rows, (row) => table.cell(row, 'name') === '' && hasOptions(table, row)).map(
      (rows) => ofEquals(table, rows),
    ),
  'below their parent': belowTheirParent,
  'name their parent': nameTheirParent,
  'named by their parent': namedByTheirParent,
  'in one row': inOneRow,
}

export function productsOf(table: Table, report: Report): Iterable<Product> {
  return groupings[table.layout.variants](table, report)
}

const single = (row: Row): Product => ({ head: row, variants: [{ row, options: [] }], rows: [row] })

function withParent(head: Row, variants: readonly Variant[]): Product {
  if (variants.length === 0) return single(head)
  return { head, variants, rows: [head, ...variants.map(({ row }) => row)] }
}

function hasOptions(table: Table, row: Row): boolean {
  return table.cell(row, 'option value') !== '' || table.cell(row, 'option') !== ''
}

/** Rows of which none is a parent. */
function ofEquals(table: Table, rows: Group): Product {
  const [head] = rows
  const isItem = (row: Row) =>
    row === head ||
    hasOptions(table, row) ||
    (['price', 'sku', 'quantity'] as const).some((field) => table.cell(row, field) !== '')
  const items = rows.filter(isItem)
  const ofColumns = varyingColumns(table, items)
  const variants = items.map((row) => ({
    row,
    options: [...namedOptions(table, row, head), ...ofColumns(row)],
  }))
  return { head, variants, rows }
}

function runs(rows: readonly Row[], continues: (row: Row, first: Row) => boolean): Group[] {
  const groups: Group[] = []
  for (const row of rows) {
    const last = groups.at(-1)
    if (last !== undefined && continues(row, last[0])) last.push(row)
    else groups.push([row])
  }
  return groups
}

/** A row with an empty key stands alone. */
function groupsBy(rows: readonly Row[], keyOf: (row: Row) => string): Group[] {
  const groups = new Map<string | Row, Group>()
  for (const row of rows) {
    const key = keyOf(row) || row
    if (groups.get(key)?.push(row) === undefined) groups.set(key, [row])
  }
  return [...groups.values()]
}

function* byKey(table: Table, keyOf: (row: Row) => string): Iterable<Product> {
  for (const rows of groupsBy(table.rows, keyOf)) yield ofEquals(table, rows)
}

function* byHandleOrName(table: Table): Iterable<Product> {
  let above = ''
  const keyOf = (row: Row): string => {
    const [handle, name] = [table.cell(row, 'handle'), table.cell(row, 'name')]
    if (handle !== '') above = `handle ${handle}`
    else if (!hasOptions(table, row)) above = ''
    else if (name !== '') above = `name ${name}`
    return above
  }
  for (const product of byKey(table, keyOf)) {
    const isListing = product.variants.some(({ options }) => options.length > 0)
    if (isListing || table.cell(product.head, 'handle') !== '') yield product
    else yield* product.rows.map(single)
  }
}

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
      if (row === undefined || taken.has(row)) {
        const cause = row === undefined ? 'is not in the file' : 'belongs to an earlier product'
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

function* inOneRow(table: Table, report: Report): Iterable<Product> {
  for (const row of table.rows) {
    const choices = namedOptions(table, row, row)
      .map(({ name, value }) =>
        [...new Set(splitAtCommas(value))].map((one) => ({ name, value: one })),
      )
      .filter((values) => values.length > 0)
    if (choices.reduce((count, values) => count * values.length, 1) > COMBINATIONS_MAX) {
      report.refuse(row.line, `has more than ${COMBINATIONS_MAX} combinations of options`)
      continue
    }
    const variants = combinations(choices).map((options) => ({ row, options }))
    yield { head: row, variants, rows: [row] }
  }
}
