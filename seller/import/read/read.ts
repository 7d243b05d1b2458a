/** Reads a seller's catalogue file. It runs in the command line and in the seller's desk. */
import { groupByKnown } from '../../../common/group-by.ts'
import {
  type Catalogue,
  type CatalogueFile,
  type Doubt,
  type Field,
  MissingColumns,
  type ReadOptions,
  UnreadableFile,
  type Update,
} from './catalogue.ts'
import { chooseColumns } from './doubts/columns.ts'
import { askAboutNamesakes, askAboutStatuses } from './doubts/unread.ts'
import { withSheets } from './formats/open.ts'
import type { Sheet } from './formats/sheet.ts'
import { headerOf } from './layouts/header.ts'
import { isSameName } from './layouts/headings.ts'
import { isHandMade, tableLayout } from './layouts/tables.ts'
import { itemsOf } from './listings/items.ts'
import { offerReader } from './listings/offer.ts'
import { single } from './listings/product.ts'
import { namedOptions } from './listings/raw-options.ts'
import { readTable } from './read-table.ts'
import { excerpt, RefusedRow, Report, type Tell } from './report.ts'
import { readSheets, type SheetContent } from './sheets.ts'
import { isHiddenRow } from './stray-rows.ts'
import { cellAt, type Row, type Table } from './table.ts'
import { hasPlusSign, isNegative } from './values/numbers.ts'
import { isPlaceholder } from './values/words.ts'

const namingFields = ['sku', 'barcode', 'id', 'handle', 'name'] as const

/** Throws UnreadableFile, or one of its subclasses. Errors of the stream pass through. */
export async function readCatalogue(file: CatalogueFile, options: ReadOptions): Promise<Catalogue> {
  const report = new Report()
  const countKnown = (cells: readonly string[]) => headerOf(cells, options).sources.length
  const catalogue = await withSheets(file, { countKnown, report }, (sheets) =>
    readSheets(sheets, options.sheets, report, (sheet) => readSheet(sheet, options, report)),
  )
  for (const name of Object.keys(options.map ?? {})) {
    if (catalogue.columns.some((column) => isSameName(column.name, name))) continue
    throw new UnreadableFile(`The file has no column "${excerpt(name)}" to map.`)
  }
  return {
    ...catalogue,
    problems: report.problems.sort((a, b) => a.line - b.line),
    notes: report.notes.sort((a, b) => (a.line ?? 0) - (b.line ?? 0)),
  }
}

async function readSheet(
  sheet: Sheet,
  options: ReadOptions,
  report: Report,
): Promise<SheetContent> {
  const { table, samples } = await readTable(sheet, options, report)
  chooseColumns(table, sheet)
  const columns = samples.columnsOf(table)
  if (!table.isList && table.rows.length > 0 && !table.isGiven('price')) {
    throw new MissingColumns('The file has no prices.', ['price'], columns)
  }
  doubtChanges(table)
  askAboutStatuses(table)
  if (!table.isList && table.layout === tableLayout) askAboutNamesakes(table, report)
  for (const value of samples.ignoredBy(table)) {
    report.note({ kind: 'ignored column', message: 'column ignored', value })
  }
  noteLackingColumns(table, columns, report)
  const items = table.isList ? [] : itemsOf(table, options, report)
  const updates = table.isList ? updatesOf(table, options, report) : []
  // A question about the values of rows that are left out needs no answer.
  const doubts = new Set(
    [...items, ...updates].flatMap((one) => one.doubts?.map(({ message }) => message) ?? []),
  )
  const questions = [...table.questions.values()].filter(
    ({ field, message }) => field === 'option' || doubts.has(message),
  )
  return { layout: table.layout.name, columns, items, updates, questions }
}

function noteLackingColumns(table: Table, columns: Catalogue['columns'], report: Report): void {
  if (table.isList) {
    const lacks = table.header.missing.includes('name') ? 'names' : 'prices'
    const message = `no column of ${lacks}, so the file only updates items that you have`
    report.note({ kind: 'file', message })
    return
  }
  for (const field of ['category', 'quantity', 'condition'] as const) {
    // Empty quantities are named line by line.
    const isGiven =
      field === 'quantity' ? columns.some((one) => one.field === field) : table.isGiven(field)
    if (!isGiven && table.rows.length > 0)
      report.note({ kind: 'default', field, message: `no ${field} in the file` })
  }
}

/** Finds columns that hold changes, such as `+0.50` and `-2`, instead of prices or counts. */
function doubtChanges(table: Table): void {
  if (!doubtColumn(table, 'price', hasPlusSign) && isHandMade(table.layout)) {
    // A spreadsheet drops the plus signs. But such a row may also be a discount among real prices.
    const cells = table.rows.map((row) => table.cell(row, 'price'))
    const example = cells.find((cell) => isNegative(cell) || /\d ?%$/.test(cell))
    const message = `one price is ${excerpt(example ?? '')}, so all may be changes. Confirm the others, or correct the file`
    for (const row of example ? table.rows : [])
      table.doubt(row, { field: 'price', message, confirms: 'jump' })
  }
  // Some stock may be oversold. If all stock in a list is, it rather lists the sales.
  const counts = (table.isList ? table.rows : [])
    .map((row) => table.cell(row, 'quantity'))
    .filter((one) => /[1-9]/.test(one))
  const areSales = counts.length > 1 && counts.every(isNegative)
  // A change is no count, not even a low one, so the rows get none.
  if (doubtColumn(table, 'quantity', (cell) => hasPlusSign(cell) || (areSales && isNegative(cell))))
    table.choose('quantity')
}

/** If its values raise the doubt, no choice of columns ends it. Returns whether it is in doubt. */
function doubtColumn(table: Table, field: Doubt['field'], isChange: (cell: string) => boolean) {
  const [slot] = table.slots(field)
  if (slot === undefined) return false
  const example = table.rows.map((row) => cellAt(row, slot)).find(isChange)
  // `Stock +/-` and `Price (change)`, but not `Price + VAT`.
  if (
    !example &&
    !(slot.origin !== 'map' && /±|\+ ?\/? ?[-−]|^\+|\+\)?$|\(change\)/i.test(slot.name))
  )
    return false
  const cause = example ? `has ${excerpt(example)}, so it may` : 'may'
  const message = `the column "${excerpt(slot.name)}" ${cause} hold changes. Write the new ${field} in every row, as a plain number`
  const rows = table.rows.filter((row) => cellAt(row, slot) !== '')
  table.ask(rows, field, { field, message, columns: example ? [] : [slot.name], ignorable: [] })
  return true
}

/** Reads a list that only gives new prices or stock counts for items that the seller has. */
function updatesOf(table: Table, options: ReadOptions, report: Report): Update[] {
  const offers = offerReader(table, options)
  const valueIn = (row: Row, field: Field) => {
    const cell = table.cell(row, field)
    return cell === '' || isPlaceholder(cell) ? undefined : cell
  }
  const heads = groupByKnown(table.rows, (row) => valueIn(row, 'handle'))
  const read = (row: Row, tell: Tell): Update | undefined => {
    const [sku, barcode, id, handle, name] = namingFields.map((one) => valueIn(row, one))
    if (!sku && !barcode && !id && !handle) throw new RefusedRow('has no SKU, barcode or id')
    const product = single(row)
    // Nothing is new here, so no default applies.
    const withoutDefaults: Tell = (kind, ...rest) => kind !== 'default' && tell(kind, ...rest)
    const price = valueIn(row, 'price') ? offers.price(row, product, tell) : undefined
    const quantity = offers.quantity({ row, options: [] }, product, withoutDefaults)
    const doubts = table.doubtsOf(row)
    if (price === undefined && quantity === undefined && doubts === undefined) {
      tell('left out', 'quantity', 'no price and no quantity', sku ?? barcode ?? id ?? handle)
      return undefined
    }
    const variant = handle && {
      handle,
      options: namedOptions(table, row, heads.get(handle)?.[0] ?? row),
    }
    const place = { line: row.line, fingerprint: table.fingerprint }
    return { ...place, sku, barcode, id, name, price, quantity, doubts, ...variant }
  }
  const updates = table.rows
    .filter((row) => !isHiddenRow(row, table.cell(row, 'sku'), report))
    .flatMap((row) => report.attempt(row.line, (tell) => read(row, tell)) ?? [])
  return table.layout.isInventory ? overLocations(updates, table) : updates
}

/** A variant has a row for each location. Only the seller knows whether she sells from all of them. */
function overLocations(updates: readonly Update[], table: Table): Update[] {
  const ignorable = table.slots('location').map(({ name }) => name)
  const message = `it has units in several locations. Export only the location that you sell from, or ignore the column "${excerpt(ignorable[0] ?? '')}" to add them up`
  table.questions.set(message, { field: 'quantity', message, columns: [], ignorable })
  const variants = Map.groupBy(updates, (one) => JSON.stringify([one.handle, one.options, one.sku]))
  return [...variants.values()].map(([first, ...others]) => {
    const stocked = [first, ...others].flatMap(({ quantity }) => quantity || [])
    if (stocked.length === 0) return first
    const quantity = stocked.reduce((sum, units) => sum + units)
    if (stocked.length === 1 || ignorable.length === 0) return { ...first, quantity }
    return { ...first, quantity, doubts: [...(first.doubts ?? []), { field: 'quantity', message }] }
  })
}
