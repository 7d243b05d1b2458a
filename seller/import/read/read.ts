/** Reads a seller's catalogue file. It runs in the command line and in the seller's desk. */
import {
  type Catalogue,
  type CatalogueFile,
  type Column,
  MissingColumns,
  type ReadOptions,
  UnreadableFile,
} from './catalogue.ts'
import { withSheets } from './formats/open.ts'
import type { Sheet } from './formats/sheet.ts'
import { headerOf, isSameName } from './layouts/header.ts'
import { itemsOf } from './listings/items.ts'
import { readTable } from './read-table.ts'
import { excerpt, Report } from './report.ts'
import type { Row, Table } from './table.ts'

/** Throws UnreadableFile, or its subclass MissingColumns. Errors of the stream pass through. */
export async function readCatalogue(file: CatalogueFile, options: ReadOptions): Promise<Catalogue> {
  const report = new Report()
  const countKnown = (cells: readonly string[]) => headerOf(cells, options).sources.length
  const { table, columns, sheets } = await withSheets(
    file,
    { countKnown, report },
    async (all) => ({
      ...(await readSheet(all, options, report)),
      sheets: all.flatMap(({ name }) => name ?? []),
    }),
  )
  noteColumns(table, columns, report)
  const items = itemsOf(table, options, report)
  return {
    layout: table.layout.name,
    columns,
    sheets,
    items,
    updates: [],
    questions: [],
    problems: report.problems.sort((a, b) => a.line - b.line),
    notes: report.notes.sort((a, b) => (a.line ?? 0) - (b.line ?? 0)),
  }
}

/** Reads the sheet that was asked for, or else the first one that has the needed columns. */
async function readSheet(sheets: readonly Sheet[], options: ReadOptions, report: Report) {
  const { sheet: wanted } = options
  const candidates = sheets.filter(({ name }) => !wanted || !name || isSameName(name, wanted))
  let failure: MissingColumns | undefined
  for (const sheet of candidates) {
    try {
      const found = await readTable(sheet, options, report)
      for (const { name: value } of sheets.filter((other) => other !== sheet)) {
        report.note({
          kind: 'file',
          message: `only the sheet "${excerpt(sheet.name ?? '')}" is read`,
          value,
        })
      }
      return found
    } catch (error) {
      if (!(error instanceof MissingColumns)) throw error
      if (failure === undefined || failure.columns.length < error.columns.length) failure = error
    }
  }
  const names = sheets.map(({ name = '' }) => `"${excerpt(name)}"`).join(', ')
  throw failure ?? new UnreadableFile(`The workbook has no sheet "${wanted}". It has ${names}.`)
}

function noteColumns(table: Table, columns: readonly Column[], report: Report): void {
  const outranked = table.outranked().map(({ name }) => name)
  for (const { name, field, sample } of columns) {
    if (sample === '' || (field !== undefined && !outranked.includes(name))) continue
    report.note({ kind: 'ignored column', message: 'column ignored', value: name })
  }
  for (const field of ['category', 'quantity', 'condition'] as const) {
    // Empty quantities are named line by line.
    if (field === 'quantity' ? table.has(field) : table.isGiven(field)) continue
    if (table.rows.length > 0)
      report.note({ kind: 'default', field, message: `no ${field} in the file` })
  }
  const { ifPricesAreWhole: message } = table.layout
  const isWhole = (row: Row) => /^\d*$/.test(table.cell(row, 'price'))
  if (message !== undefined && !table.slots('price')[0]?.isInCents && table.rows.every(isWhole)) {
    report.note({ kind: 'file', field: 'price', message })
  }
}
