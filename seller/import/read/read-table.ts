/** Finds the header of a sheet, and reads the rows below it that can be items. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { parseItemId } from '../../../common/ids.ts'
import {
  type Column,
  type Field,
  MissingColumns,
  type ReadOptions,
  ROWS_MAX,
  UnreadableFile,
} from './catalogue.ts'
import type { Sheet, SheetRow } from './formats/sheet.ts'
import { type Header, headerOf } from './layouts/header.ts'
import { labelOf } from './layouts/headings.ts'
import { tableLayout } from './layouts/tables.ts'
import { excerpt, type Report } from './report.ts'
import { whyMisread, whyNoItem, whyRounded } from './stray-rows.ts'
import { Table } from './table.ts'
import { currencyInRemark } from './values/currency.ts'
import { isNumber, looksLikeMoney } from './values/numbers.ts'

/** Rows that may stand above the header, not counting empty ones. */
const TITLE_ROWS_MAX = 30

type Found = { readonly table: Table; readonly samples: Samples }

const COLUMNS_MAX = 2_000
const SAMPLES_MAX = 3

/** Keeps the first values of each column, and describes the columns of a table by them. */
class Samples {
  readonly #byPlace: (readonly string[] | undefined)[] = []
  readonly #filledAtFirst: ReadonlySet<number>
  readonly #sheet: Sheet

  /** `firstRows`: those below the header that are read even if the file is refused. */
  constructor(firstRows: readonly SheetRow[], sheet: Sheet) {
    this.#sheet = sheet
    for (const row of firstRows) this.take(row)
    this.#filledAtFirst = new Set(this.#filledPlaces())
  }

  take({ cells }: SheetRow): void {
    for (let place = 0; place < Math.min(cells.length, COLUMNS_MAX); place += 1) {
      const cell = cells[place]
      const known = this.#byPlace[place] ?? []
      if (!cell || known.length === SAMPLES_MAX || known.includes(cell)) continue
      const sample = excerpt(cell)
      if (sample !== '' && !known.includes(sample)) this.#byPlace[place] = [...known, sample]
    }
  }

  /** The places of the columns that have a value. */
  #filledPlaces(): number[] {
    return this.#byPlace.flatMap((_, place) => place)
  }

  /** The names of the columns that have a value, but no effect. */
  ignoredBy(table: Table): string[] {
    const used = new Set(table.usedSlots().map(({ place }) => place))
    const places = this.#filledPlaces().filter((place) => !used.has(place))
    return places.map((place) => labelOf(table.header.names[place], place))
  }

  /** A column without a name counts only if the first rows fill it, so a refusal has it, too. */
  columnsOf(table: Table): Column[] {
    const { names, cells } = table.header
    return Array.from({ length: Math.max(names.length, this.#byPlace.length) }, (_, at) => at)
      .filter((place) => cells[place] || this.#filledAtFirst.has(place))
      .map((place) => {
        const slot = table.slotAt(place)
        const field = slot?.isInCents ? 'price in cents' : slot?.field
        const samples = this.#byPlace[place] ?? []
        const [name, isHidden] = [labelOf(names[place], place), this.#sheet.isColumnHidden?.(place)]
        return { name, field, sample: samples[0] ?? '', samples, ...(isHidden && { isHidden }) }
      })
  }
}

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

// Finds the header among the first rows of a sheet, or says which columns the sheet lacks.

/** A row, read as if it were the header. Line 0 stands for a file without one. */
type Candidate = {
  readonly header: Header
  readonly line: number
  readonly below: readonly SheetRow[]
}

/** Throws MissingColumns. `header.missing` is empty, unless the sheet is a list of updates. */
function findHeader(rows: readonly SheetRow[], sheet: Sheet, options: ReadOptions): Candidate {
  const candidates = candidatesIn(rows, options)
  const found =
    candidates.find(({ header }) => header.missing.length === 0) ??
    candidates.map(withItemIds).find(isUpdateList)
  if (found) return found
  const best = likeliestHeader(candidates)
  if (best === undefined) throw new MissingColumns('This file is empty.', ['name', 'price'], [])
  const { header, line, below } = best
  // Such a file needs no names, and a wrong column of them would rename the seller's items.
  const missing = has(header, 'sku', 'barcode') ? (['price'] as const) : header.missing
  const columns = new Samples(below, sheet).columnsOf(new Table(header, undefined))
  const names = columns.slice(0, NAMES_SHOWN_MAX).map(({ name }) => `"${excerpt(name)}"`)
  if (names.length < columns.length) names.push(`and ${columns.length - names.length} more`)
  const sentences = [
    `The file has no column for ${missing.map((field) => `"${field}"`).join(' or ')}.`,
    line === 0 ? 'No line names its columns.' : `Line ${line} has ${names.join(', ')}.`,
  ]
  throw new MissingColumns(sentences.join(' '), missing, columns)
}

const NAMES_SHOWN_MAX = 12

function candidatesIn(rows: readonly SheetRow[], options: ReadOptions): Candidate[] {
  const width = Math.max(0, ...rows.map(({ cells }) => cells.length))
  const unnamed = Array.from({ length: width }, (_, place) => `column ${place + 1}`)
  return [...rows, ...(width > 0 ? [{ line: 0, cells: unnamed }] : [])].map(({ line, cells }) => ({
    header: headerOf(cells.slice(0, COLUMNS_MAX), options),
    line,
    below: rows.filter((row) => row.line > line),
  }))
}

const has = ({ sources }: Header, ...fields: Field[]): boolean =>
  sources.some(({ field }) => fields.includes(field))

const cellsAt = (rows: readonly SheetRow[], place: number): string[] =>
  rows.map(({ cells }) => cells[place]?.trim() ?? '')

/** Other systems have ids, too, so they count only where nothing else names the items. */
function withItemIds(candidate: Candidate): Candidate {
  const { header, below } = candidate
  const id = header.unread.find(({ exact }) => exact === 'id' || exact === 'itemid')
  if (id === undefined || has(header, 'sku', 'barcode', 'name')) return candidate
  if (below.length > 0 && !cellsAt(below, id.place).some(parseItemId)) return candidate
  const sources = [...header.sources, { ...id, field: 'id', origin: 'usual' } as const]
  const unread = header.unread.filter((one) => one !== id)
  return { ...candidate, header: { ...header, sources, unread } }
}

/**
 * A catalogue whose column of names is not recognised may pass for such a list, because that adds
 * and renames nothing. One whose prices are not recognised must not, or they would stay as they are.
 */
function isUpdateList({ header, below }: Candidate): boolean {
  if (header.layout.isInventory) return true
  if (!has(header, 'sku', 'barcode', 'id') || !has(header, 'price', 'quantity')) return false
  if (!has(header, 'name')) return true
  const mayHavePrices = header.unread.some(({ name, place }) =>
    looksLikeMoney(name, cellsAt(below, place)),
  )
  return !mayHavePrices && header.layout === tableLayout && !has(header, 'description', 'pictures')
}

/** A title is narrower than the header, and a row of values has numbers other than years. */
function likeliestHeader(candidates: readonly Candidate[]): Candidate | undefined {
  // A title in merged cells may be there once for each of them.
  const widthOf = ({ header, line }: Candidate) =>
    line === 0 ? 0 : new Set(header.cells.filter(Boolean)).size
  const hasNoNumber = ({ header }: Candidate) =>
    !header.cells.some((name) => isNumber(name) && !/^20\d\d$/.test(name))
  const widest = Math.max(...candidates.map(widthOf))
  const [ofWords] = candidates
    .filter((one) => 2 * widthOf(one) > widest && hasNoNumber(one))
    .sort((a, b) => widthOf(b) - widthOf(a))
  // A row of values may have a word such as `visible`, but hardly three of them.
  const known = candidates.find((one) => one.header.sources.length > (hasNoNumber(one) ? 1 : 2))
  return known ?? ofWords ?? candidates.at(-1)
}
