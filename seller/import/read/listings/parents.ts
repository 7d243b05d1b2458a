/** Gathers variants whose listing has a row of its own, which is no item. */
import type { Report } from '../report.ts'
import type { Row, Table } from '../table.ts'
import { type Product, runs, single, type Variant, withParent } from './product.ts'
import { namedOptions, pairs, titleOf } from './raw-options.ts'

export function* belowTheirParent(table: Table): Iterable<Product> {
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

export function* nameTheirParent(table: Table, report: Report): Iterable<Product> {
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

export function* namedByTheirParent(table: Table, report: Report): Iterable<Product> {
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
