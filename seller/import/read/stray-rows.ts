/** Recognises rows that are no items, and rows whose values cannot be trusted. */
import { signOfDamage } from '../../../common/spreadsheet.ts'
import type { SheetRow } from './formats/sheet.ts'
import type { Header } from './layouts/header.ts'
import { excerpt, type Report } from './report.ts'
import type { Row, Table } from './table.ts'
import { isNumber } from './values/numbers.ts'
import { isPlaceholder, isTotalLabel } from './values/words.ts'

/** Why a row is left out, or undefined. */
export function whyNoItem(row: readonly string[], { header, isOwn }: Table): string | undefined {
  const cellAt = (place: number): string => row[place]?.trim() ?? ''
  if (header.cells.every((name, at) => name === cellAt(at)))
    return 'repeats the names of the columns'
  // Such a row only goes on with a list in an ignored column, or holds a remark.
  const read = header.sources.filter(({ place }) => cellAt(place) !== '')
  if (read.length === 0) return 'nothing in a column that is read'
  // A product that is called Total has an SKU, or more text.
  if (isOwn || !row.some(isTotalLabel)) return undefined
  const isSum = (cell: string) => isTotalLabel(cell) || isNumber(cell) || isPlaceholder(cell)
  const isTotal = read.every(
    ({ field, place }) =>
      field === 'currency' || (field === 'sku' ? isTotalLabel : isSum)(cellAt(place)),
  )
  return isTotal ? 'a total' : undefined
}

/** Notes it, too. The seller may have hidden the row to retire the item, or only to see less. */
export function isHiddenRow(
  { line, isHidden = false }: Row,
  value: string,
  report: Report,
): boolean {
  const message = 'hidden or filtered in the workbook, so left out. To import it, show the row'
  if (isHidden) report.note({ kind: 'decide', line, message, value })
  return isHidden
}

/** Many codes become the same `4.00638E+12`, so it cannot tell which item is meant. */
export function whyRounded({ cells }: SheetRow, { sources }: Header): string | undefined {
  const rounded = sources.find(
    ({ field, place }) =>
      (field === 'sku' || field === 'handle') && signOfDamage(cells[place] ?? '') === 'scientific',
  )
  if (rounded === undefined) return undefined
  return `has ${cells[rounded.place]} in "${excerpt(rounded.name)}", which a spreadsheet has rounded. Format the column as text and enter the whole codes, or ignore the column`
}

/** Why the values of a text file's row may not be in their columns, or undefined. */
export function whyMisread(row: SheetRow, header: Header, delimiter: string): string | undefined {
  const { cells } = row
  const { cells: names, sources } = header
  // A column without a name among the others is just ignored, like the index that pandas writes.
  const width = Math.max(names.findLastIndex(Boolean), ...sources.map(({ place }) => place)) + 1
  if (cells.some((cell, place) => place >= width && cell.trim() !== '')) {
    return 'has a value that belongs to no column. Is a pair of quotes missing?'
  }
  const pricePlace = sources.find(({ field }) => field === 'price')?.place ?? 0
  const isRow = (parts: readonly string[]) => parts.length >= width && parts.some(isNumber)
  if (cells.slice(1).every((cell) => cell === '') && isRow((cells[0] ?? '').split(/[,;\t|]/))) {
    return 'has all its values in one cell. Separate them as in the line that names the columns'
  }
  // A cell may have several lines. But if its quote was left open, the next row begins in it.
  const hasSwallowed = (cell: string, place: number): boolean => {
    if (!cell.includes('\n') || !cell.includes(delimiter)) return false
    const [first = [], second = []] = cell.split(/\n+/, 2).map((line) => line.split(delimiter))
    const price = (pricePlace < place ? second[pricePlace] : first[pricePlace - place]) ?? ''
    // The parser keeps the opening quote of a cell that goes on after its closing one.
    const isOpen = cell.startsWith('"') || place + first.length === width
    return isOpen && second.length > place && !price.startsWith(' ') && isNumber(price)
  }
  if (cells.some(hasSwallowed)) {
    return `has a quote that does not end before line ${row.line + cells.join('').split('\n').length - 1}`
  }
  if (cells.length === names.length && names[pricePlace + 1] !== '') return undefined
  const price = cells.slice(pricePlace, pricePlace + 2).join(delimiter)
  if (!/^\p{Sc}?[\d.]*\d,\d{1,3}(\.\d+)?$/u.test(price) || /\.\d\d?,/.test(price)) return undefined
  return `has ${cells.length} values for ${names.filter(Boolean).length} columns. If ${price} is the price, write it like 1299.50`
}
