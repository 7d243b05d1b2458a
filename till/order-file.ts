/**
 * Reads a file of orders. Either each line is an order (file-units.ts), or it is a table whose
 * header names the columns. docs/reference/import-formats.md describes both.
 */
import { CsvError, parse } from 'csv-parse/sync'
import { RefusedFile, readText } from '../platform/text-file.ts'

const LINES_MAX = 100_000
/** A title may stand above the header. */
const HEADER_WITHIN_LINES = 10
const delimiters = [',', ';', '\t', '|']

/** A row of a table has one item, whose code may have blanks. */
export type FileRow = { readonly line: number } & (
  | { readonly words: readonly string[]; readonly text: string }
  | { readonly code: string; readonly quantity: string }
)

/** One receipt. */
export type FileOrder = { readonly line: number; readonly rows: readonly FileRow[] }

const columnNames = {
  code: ['itemid', 'sku', 'barcode', 'ean', 'upc', 'gtin', 'isbn', 'code', 'item'],
  quantity: ['quantity', 'qty', 'units'],
  order: ['order', 'orderid', 'ordernumber', 'orderno'],
}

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
  return { codes: codes.length > 0 ? codes : vague, quantities, names }
}

/** It keeps digits, because SKU-7 is a code and not the name of a column. */
const plain = (cell: string): string => cell.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

/** Throws RefusedFile, or the error of the file system. */
export function readOrders(path: string): FileOrder[] {
  const lines = readText(path).split('\n', LINES_MAX + 2)
  if (lines.length > LINES_MAX + 1) {
    throw new RefusedFile(`${path} has more than ${LINES_MAX} lines. Split it.`)
  }
  for (const [at, text] of lines.slice(0, HEADER_WITHIN_LINES).entries()) {
    const delimiter = delimiters.find((one) => text.includes(one)) ?? ','
    const header = text.split(delimiter).map(plain)
    const isCommentOrOrder = /^\s*#/.test(text) || header.some((one) => /^\d+$/.test(one))
    if (isCommentOrOrder || columnsIn(header).codes.length === 0) continue
    const stray = lines.slice(0, at).findIndex((one) => /^\s*"?\d+-\d+\b(?!-)/.test(one))
    if (stray >= 0) throw new RefusedFile(`${path}, line ${stray + 1}: an order above the header.`)
    return ordersInTable(path, lines, { at, header, delimiter })
  }
  return lines.flatMap((text, at) => {
    const words = [...text.matchAll(/"([^"]+)"|[^\s,;"]+/g)].map(([all, quoted]) => quoted ?? all)
    const line = at + 1
    return words.length === 0 || /^(#|sep=$)/.test(words[0] ?? '')
      ? []
      : { line, rows: [{ line, words, text }] }
  })
}

type Header = { readonly at: number; readonly header: string[]; readonly delimiter: string }

/** Rows that follow each other with the same `order` are one order. */
function ordersInTable(path: string, lines: readonly string[], table: Header): FileOrder[] {
  const { at, header } = table
  const { codes, quantities, names } = columnsIn(header)
  const known = Object.values(columnNames).flat()
  if (quantities === undefined && header.some((name) => name !== '' && !known.includes(name))) {
    throw new RefusedFile(`${path}, line ${at + 1}: no column is named quantity, qty or units.`)
  }
  const orders: { line: number; name: string; rows: FileRow[] }[] = []
  for (const { cells, line } of rowsBelow(path, lines, table)) {
    if (cells.every((cell) => cell === '') || cells.map(plain).join() === header.join()) continue
    if (cells.slice(header.length).some((cell) => cell !== '')) {
      throw new RefusedFile(`${path}, line ${line}: it has more cells than the header.`)
    }
    const code = codes.map((column) => cells[column]).find(Boolean) ?? ''
    const row = { line, code, quantity: quantities === undefined ? '1' : (cells[quantities] ?? '') }
    if (header[quantities ?? -1] === 'amount' && isMoney(row.quantity, header)) {
      throw new RefusedFile(
        `${path}, line ${line}: the amount ${row.quantity} may be money. If it is units, name its column quantity.`,
      )
    }
    const [name, last] = [cells[names ?? -1] ?? '', orders.at(-1)]
    if (name !== '' && last?.name === name) last.rows.push(row)
    else orders.push({ line, name, rows: [row] })
  }
  return orders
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
