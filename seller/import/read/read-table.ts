/** Finds the header of a sheet, and reads the rows below it that can be items. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { type ReadOptions, ROWS_MAX, UnreadableFile } from './catalogue.ts'
import { findHeader } from './find-header.ts'
import type { Sheet, SheetRow } from './formats/sheet.ts'
import type { Header } from './layouts/header.ts'
import type { Report } from './report.ts'
import { Samples } from './samples.ts'
import { whyMisread, whyNoItem, whyRounded } from './stray-rows.ts'
import { Table } from './table.ts'
import { currencyInRemark } from './values/currency.ts'

/** Rows that may stand above the header, not counting empty ones. */
const TITLE_ROWS_MAX = 30

type Found = { readonly table: Table; readonly samples: Samples }

/** Throws MissingColumns before more than the first rows are read. */
export async function readTable(
  sheet: Sheet,
  options: ReadOptions,
  report: Report,
): Promise<Found> {
  const firstRows: SheetRow[] = []
  const readFirstRows = (): Found => {
    // The byte order mark of UTF-8. Whatever has misread it has also made `Ã©` of each `é`.
    if (/^(ï»¿|Ôªø|ď»ż|п»ї)/.test(firstRows[0]?.cells[0] ?? '')) {
      throw new UnreadableFile(
        'A spreadsheet has spoilt the letters of this file. Open the original as UTF-8, and edit that.',
      )
    }
    const { header, line, below } = findHeader(firstRows, sheet, options)
    const above = firstRows.filter((row) => row.line < line)
    const table = begin(header, above, report)
    for (const row of below) addRow(table, row, sheet.delimiter, report)
    return { table, samples: new Samples(below, sheet) }
  }
  let found: Found | undefined
  const hash = sha256.create()
  for await (const rows of sheet.rows) {
    for (const row of rows) {
      hash.update(bytesOf(row))
      if (found !== undefined) {
        found.samples.take(row)
        addRow(found.table, row, sheet.delimiter, report)
      } else if (firstRows.push(row) > TITLE_ROWS_MAX) found = readFirstRows()
    }
  }
  found ??= readFirstRows()
  found.table.fingerprint = bytesToHex(hash.digest()).slice(0, 16)
  return found
}

const encoder = new TextEncoder()

/** The same after a spreadsheet has padded the row with empty cells, or made `4,5` of `4.50`. */
function bytesOf({ cells }: SheetRow): Uint8Array {
  const plain = (cell: string) => (/^\d+[.,]\d\d?$/.test(cell) ? +cell.replace(',', '.') : cell)
  const texts = cells.map((cell) => String(plain(cell.trim())))
  return encoder.encode(JSON.stringify(texts.slice(0, texts.findLastIndex(Boolean) + 1)))
}

function begin(header: Header, above: readonly SheetRow[], report: Report): Table {
  for (const { line, cells } of above) {
    report.leaveOut(line, 'above the names of the columns', cells.join(' '))
  }
  // `Prices in EUR` above the header, or eBay's `Action(SiteID=Germany|Currency=EUR)` in it.
  const remarks = above
    .flatMap(({ cells }) => cells)
    .filter((cell) => /price|currency|preis|prix|precio|prezz|prij[sz]|preço/i.test(cell))
  const stated = [...header.names.filter((name) => name.includes('Currency=')), ...remarks]
  return new Table(header, stated.map(currencyInRemark).find(Boolean))
}

function addRow(table: Table, row: SheetRow, delimiter: string | undefined, report: Report): void {
  const { line, cells, numbers, isHidden } = row
  const reason = whyNoItem(cells, table)
  const fault =
    (delimiter === undefined ? undefined : whyMisread(row, table.header, delimiter)) ??
    whyRounded(row, table.header)
  if (fault !== undefined) report.refuse(line, fault)
  else if (reason !== undefined) report.leaveOut(line, reason, cells.join(' '))
  else {
    const used = table.header.sources.map(({ place, field }) => {
      const isNumeric = ['price', 'regular price', 'surcharge', 'quantity', 'taxRate'].includes(
        field,
      )
      return (isNumeric && numbers?.get(place)) || table.unescaped(cells[place] ?? '', field)
    })
    for (const { place } of table.unread)
      used.push(numbers?.get(place) ?? cells[place]?.trim() ?? '')
    table.rows.push({ line, cells: used, isHidden })
  }
  if (table.rows.length + report.problems.length + report.notes.length > ROWS_MAX) {
    throw new UnreadableFile(`A file may have at most ${ROWS_MAX} rows. Split it.`)
  }
}
