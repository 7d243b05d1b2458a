/**
 * Reads a file of orders. Either each line is an order (file-units.ts), or it is a table whose
 * header names the columns. docs/reference/import-formats.md describes both.
 */
import { CsvError, parse } from 'csv-parse/sync'
import { RefusedFile, readText } from '../../platform/text-file.ts'
import { daysIn } from './order-numbers/days.ts'

const LINES_MAX = 100_000
/** A title may stand above the header. */
const HEADER_WITHIN_LINES = 10
const delimiters = [',', ';', '\t', '|']

/** A row of a table has one item, whose code may have blanks. */
export type TableRow = {
  readonly line: number
  readonly code: string
  readonly quantity: string
  /** The number of its order. It may be empty. */
  readonly number: string
  /** The days that the date of its order may mean. */
  readonly days: readonly string[] | undefined
}

export type FileRow =
  TableRow | { readonly line: number; readonly words: readonly string[]; readonly text: string }

/** A line, or rows that follow each other with the same order number. */
export type FileOrder = { readonly line: number; readonly rows: readonly FileRow[] }

/** `samples`: its first few different values. */
export type UnreadColumn = { readonly name: string; readonly samples: readonly string[] }

export type OrderFile = {
  readonly orders: readonly FileOrder[]
  readonly unread: readonly UnreadColumn[]
}

const SAMPLES_MAX = 4

const columnNames = {
  code: ['itemid', 'sku', 'barcode', 'ean', 'upc', 'gtin', 'isbn', 'code', 'item'],
  quantity: ['quantity', 'qty', 'units'],
  order: ['order', 'orderid', 'ordernumber', 'orderno'],
}

const dateNames = ['orderdate', 'createdat', 'date', 'day']

/** These may mean something else, so they count only if no column has a name from above. */
const vagueNames = {
  code: ['productid', 'product', 'productname', 'itemname', 'id', 'name'],
  quantity: ['amount', 'count'],
}

/** `codes`: the first of them that is not empty names a row's item. */
function columnsIn(header: readonly string[]) {
  const among = (names: readonly string[]): number[] =>
    names.map((name) => header.indexOf(name)).filter((column) => column >= 0)
  const [quantities] = among([...columnNames.quantity, ...vagueNames.quantity])
  const [codes, [names]] = [among(columnNames.code), among(columnNames.order)]
  const vague = quantities === undefined ? [] : among(vagueNames.code).slice(0, 1)
  const [dates] = among(dateNames)
  return { codes: codes.length > 0 ? codes : vague, quantities, names, dates }
}

/** It keeps digits, because SKU-7 is a code and not the name of a column. */
const plain = (cell: string): string => cell.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

/** A title in quotes may contain the delimiter. */
function titlesIn(text: string, delimiter: string): string[] {
  const titles: string[] = []
  let isQuoted = false
  for (const part of text.split(delimiter)) {
    titles.push(isQuoted ? `${titles.pop()}${delimiter}${part}` : part)
    isQuoted = (isQuoted || /^\s*"/.test(part)) && !/"\s*$/.test(part)
  }
  return titles
}

/** Throws RefusedFile, or the error of the file system. */
export function readOrders(path: string): OrderFile {
  const lines = readText(path).split('\n', LINES_MAX + 2)
  if (lines.length > LINES_MAX + 1) {
    throw new RefusedFile(`${path} has more than ${LINES_MAX} lines. Split it.`)
  }
  for (const [at, text] of lines.slice(0, HEADER_WITHIN_LINES).entries()) {
    const delimiter = delimiters.find((one) => text.includes(one)) ?? ','
    const header = titlesIn(text, delimiter).map(plain)
    const isCommentOrOrder = /^\s*#/.test(text) || header.some((one) => /^\d+$/.test(one))
    if (isCommentOrOrder || columnsIn(header).codes.length === 0) continue
    const stray = lines.slice(0, at).findIndex((one) => /^\s*"?\d+-\d+\b(?!-)/.test(one))
    if (stray >= 0) throw new RefusedFile(`${path}, line ${stray + 1}: an order above the header.`)
    return ordersInTable(path, lines, { at, header, delimiter })
  }
  const orders = lines.flatMap((text, at) => {
    const words = [...text.matchAll(/"([^"]+)"|[^\s,;"]+/g)].map(([all, quoted]) => quoted ?? all)
    const line = at + 1
    return words.length === 0 || /^(#|sep=$)/.test(words[0] ?? '')
      ? []
      : { line, rows: [{ line, words, text }] }
  })
  return { orders, unread: [] }
}

type Header = { readonly at: number; readonly header: string[]; readonly delimiter: string }

/** Rows that follow each other with the same `order` are one order. */
function ordersInTable(path: string, lines: readonly string[], table: Header): OrderFile {
  const { at, header } = table
  const { codes, quantities, names, dates } = columnsIn(header)
  const known = Object.values(columnNames).flat()
  if (quantities === undefined && header.some((name) => name !== '' && !known.includes(name))) {
    throw new RefusedFile(`${path}, line ${at + 1}: no column is named quantity, qty or units.`)
  }
  const orders: { line: number; name: string; rows: FileRow[] }[] = []
  const rows = rowsBelow(path, lines, table).filter(
    ({ cells }) => cells.some((cell) => cell !== '') && cells.map(plain).join() !== header.join(),
  )
  const daysOfNumber = new Map<string, string[] | undefined>()
  for (const { cells, line } of rows) {
    if (cells.slice(header.length).some((cell) => cell !== '')) {
      throw new RefusedFile(`${path}, line ${line}: it has more cells than the header.`)
    }
    const code = codes.map((column) => cells[column]).find(Boolean) ?? ''
    const quantity = quantities === undefined ? '1' : (cells[quantities] ?? '')
    const [name, date] = [cells[names ?? -1] ?? '', cells[dates ?? -1] ?? '']
    // Some shops write the date only in the first row of an order.
    if (date !== '') daysOfNumber.set(name, daysIn(date))
    const row = { line, code, quantity, number: name, days: daysOfNumber.get(name) }
    if (header[quantities ?? -1] === 'amount' && isMoney(row.quantity, header)) {
      throw new RefusedFile(
        `${path}, line ${line}: the amount ${row.quantity} may be money. If it is units, name its column quantity.`,
      )
    }
    const last = orders.at(-1)
    if (name !== '' && last?.name === name) last.rows.push(row)
    else orders.push({ line, name, rows: [row] })
  }
  const isDated = [...daysOfNumber].some(([name, days]) => name !== '' && days !== undefined)
  const read = [...codes, quantities, names, isDated ? dates : undefined]
  const unread = titlesIn(lines[at] ?? '', table.delimiter).flatMap((title, column) => {
    if (read.includes(column)) return []
    const samples = [...new Set(rows.flatMap(({ cells }) => cells[column] || []))]
    const name = title.trim().replace(/^"|"$/g, '')
    if (name === '' && samples.length === 0) return []
    return { name: name || `column ${column + 1}`, samples: samples.slice(0, SAMPLES_MAX) }
  })
  return { orders, unread }
}

const isMoney = (amount: string, header: readonly string[]): boolean =>
  header.includes('currency') || /[.,]\d\d$/.test(amount)

function rowsBelow(path: string, lines: readonly string[], { at, delimiter }: Header) {
  const rows: { cells: string[]; line: number }[] = []
  try {
    parse(lines.join('\n'), {
      delimiter,
      from_line: at + 2,
      relax_quotes: true,
      relax_column_count: true,
      skip_empty_lines: true,
      ltrim: true,
      max_record_size: 2 ** 16,
      on_record: (cells: string[], { lines: line }) => {
        rows.push({ cells: cells.map((cell) => cell.trim()), line })
        return null
      },
    })
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    const after = rows.at(-1)?.line ?? at + 1
    throw new RefusedFile(`${path}: the row after line ${after} has no end. Is a quote missing?`)
  }
  return rows
}
