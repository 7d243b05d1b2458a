/** Finds the header among the first rows of a sheet, or says which columns the sheet lacks. */
import { parseItemId } from '../../../common/ids.ts'
import { type Field, MissingColumns, type ReadOptions } from './catalogue.ts'
import type { Sheet, SheetRow } from './formats/sheet.ts'
import { type Header, headerOf } from './layouts/header.ts'
import { tableLayout } from './layouts/tables.ts'
import { excerpt } from './report.ts'
import { COLUMNS_MAX, Samples } from './samples.ts'
import { Table } from './table.ts'
import { isNumber, looksLikeMoney } from './values/numbers.ts'

/** A row, read as if it were the header. Line 0 stands for a file without one. */
type Candidate = {
  readonly header: Header
  readonly line: number
  readonly below: readonly SheetRow[]
}

/** Throws MissingColumns. `header.missing` is empty, unless the sheet is a list of updates. */
export function findHeader(
  rows: readonly SheetRow[],
  sheet: Sheet,
  options: ReadOptions,
): Candidate {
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
