/** Reads a seller's catalogue file. It runs in the command line and in the seller's desk. */
import {
  type Catalogue,
  type CatalogueFile,
  MissingColumns,
  type ReadOptions,
  UnreadableFile,
} from './catalogue.ts'
import { doubtChanges } from './doubts/changes.ts'
import { chooseColumns } from './doubts/columns.ts'
import { askAboutNamesakes, askAboutStatuses } from './doubts/unread.ts'
import { withSheets } from './formats/open.ts'
import type { Sheet } from './formats/sheet.ts'
import { headerOf } from './layouts/header.ts'
import { isSameName } from './layouts/headings.ts'
import { tableLayout } from './layouts/tables.ts'
import { itemsOf } from './listings/items.ts'
import { updatesOf } from './listings/updates.ts'
import { readTable } from './read-table.ts'
import { excerpt, Report } from './report.ts'
import { readSheets, type SheetContent } from './sheets.ts'
import type { Table } from './table.ts'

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
