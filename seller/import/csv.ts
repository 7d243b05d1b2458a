/**
 * Reads items from CSV, as spreadsheets write it. It runs in the command line and in the
 * seller's desk. Most values are checked later, like those of any item.
 */
import { sha256 } from '@noble/hashes/sha2.js'
import { CsvError, type Info, parse } from 'csv-parse/sync'
import { parseAmount } from '../../common/money.ts'
import type { ItemRequest as BatchItem } from '../api.ts'

const required = ['name', 'category', 'price'] as const
const columns = [...required, 'quantity', 'condition', 'keywords', 'sku'] as const
type Cells = Readonly<Record<(typeof columns)[number], string>>

/** A valid line is much shorter. */
const lineLengthMax = 2_000
/** How many problems of the header are reported. */
const problemsNamedMax = 10

export type Problem = { readonly line: number; readonly message: string }
export type Line = { readonly line: number; readonly item: BatchItem }

/** Other columns are refused by default: a misspelt `quantity` would put up one unit of everything. */
type ReadOptions = { readonly currency: string; readonly skipOtherColumns?: boolean | undefined }

/** Nothing of the file can be read. */
export class UnreadableFile extends Error {
  override readonly name = 'UnreadableFile'
  /** Whether `skipOtherColumns` might help. */
  hasOtherColumns = false
}

/** Throws UnreadableFile if the text is not CSV, or its first line does not name the columns. */
export function readItems(
  text: string,
  { currency, skipOtherColumns = false }: ReadOptions,
): { lines: Line[]; problems: Problem[] } {
  const delimiter = /[,;\t]/.exec(text.replace(/^"[^"]*"/, ''))?.[0] ?? ','
  const [head, ...rows] = readRows(text, delimiter)
  const names = head?.record.map((name) => name.trim().toLowerCase()) ?? []
  requireColumns(skipOtherColumns ? names.filter(isColumn) : names)
  const lines: Line[] = []
  const problems: Problem[] = []
  const lineOfSku = new Map<string, number>()
  for (const { record, info } of rows) {
    const line = info.lines - (record.join('').split('\n').length - 1)
    const entries = columns.map((name) => [name, record[names.indexOf(name)]?.trim() ?? ''])
    const cells: Cells = Object.fromEntries(entries)
    // Spreadsheets write 19,90 as 19,9.
    const amount = parseAmount(cells.price.replace(/,(?=\d$)/, '.'), currency)
    const described = itemOf(cells, { amount: amount ?? 0, currency })
    const sku = cells.sku || derivedSku(described)
    const earlier = lineOfSku.get(sku)
    const misread = whyMisread(record, names, delimiter)
    // Columns that are skipped, such as a description, may be long and have several lines.
    const used = Object.values(cells).join('')
    const refuse = (message: string) => problems.push({ line, message })
    if (misread !== undefined) refuse(misread)
    else if (used.includes('\n')) refuse(`has a quote that does not end before line ${info.lines}`)
    else if (used.length > lineLengthMax) refuse('is too long')
    else if (!amount) refuse(`price must be ${priceRule(currency)}`)
    else if (earlier === undefined) lines.push({ line, item: { ...described, sku } })
    else if (cells.sku !== '') refuse(`sku is the same as in line ${earlier}`)
    else refuse(`describes the same item as line ${earlier}. To put up both, give this one an sku`)
    if (lines.at(-1)?.line === line) lineOfSku.set(sku, line)
  }
  return { lines, problems }
}

const priceRule = (currency: string): string =>
  `an amount of ${currency} above 0, such as 1299.50, without a currency sign or separators for thousands`

const isColumn = (name: string): boolean => columns.some((one) => one === name)

/** Finds values that have slipped into another column. */
function whyMisread(record: readonly string[], names: readonly string[], delimiter: string) {
  if (record.some((cell, place) => cell !== '' && !names[place])) {
    return 'has a value that belongs to no column. Is a pair of quotes missing?'
  }
  const at = names.indexOf('price')
  const price = record.slice(at, at + 2).join(delimiter)
  if (record.length === names.length || !/^\d+,\d{1,3}(\.\d+)?$/.test(price)) return undefined
  return `has ${record.length} values for ${names.length} columns. If ${price} is the price, write it like 1299.50`
}

function readRows(
  text: string,
  delimiter: string,
): { readonly record: string[]; readonly info: Info }[] {
  try {
    return parse(text, {
      delimiter,
      info: true,
      // Excel may begin with a line like: sep=;
      from_line: /^sep=.\n/.test(text) ? 2 : 1,
      ltrim: true,
      // As in: Monitor 27"
      relax_quotes: true,
      relax_column_count: true,
      skip_records_with_empty_values: true,
    }) as never
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    throw new UnreadableFile(`This is not CSV, and nothing was imported. ${error.message}`)
  }
}

function requireColumns(names: readonly string[]): void {
  const unknown = names.filter((name) => name !== '' && !isColumn(name))
  const problems = [
    ...required.filter((name) => !names.includes(name)).map((name) => `"${name}" is missing`),
    ...unknown.map((name) => `"${name}" is not one of them`),
    ...columns
      .filter((name) => names.indexOf(name) < names.lastIndexOf(name))
      .map((name) => `"${name}" is there twice`),
  ]
  if (problems.length === 0) return
  const sentences = [
    `The first line must name the columns (${columns.join(', ')})`,
    ...problems.slice(0, problemsNamedMax),
  ]
  const error = new UnreadableFile(`${sentences.join('. ')}.`)
  error.hasOtherColumns = unknown.length > 0
  throw error
}

function itemOf(cells: Cells, price: BatchItem['price']): BatchItem {
  // The server refuses -1, and says what is allowed.
  const whole = (text: string): number => (/^\d+$/.test(text) ? Number(text) : -1)
  return {
    name: cells.name,
    category: whole(cells.category),
    keywords: cells.keywords.split(/[\s,;]+/).filter((word) => word !== ''),
    condition: (cells.condition.toLowerCase() || 'new') as BatchItem['condition'],
    price,
    quantity: whole(cells.quantity || '1'),
  }
}

/**
 * For lines without an SKU. It follows from what never changes in an item, so it stays the same when
 * a line is moved or gets another price.
 */
function derivedSku({ name, category, keywords = [], condition }: BatchItem): string {
  const words = keywords.map((word) => word.toLowerCase()).sort()
  const described = JSON.stringify([name, category, words, condition])
  const hash = sha256(new TextEncoder().encode(described)).subarray(0, 12)
  return btoa(String.fromCharCode(...hash))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
}

/** The column of a field of an item. For `keywords.0`, it names the keyword. */
export function columnOf(path: string, { keywords = [] }: BatchItem): string {
  const [column = '', place] = path.split('.')
  const keyword = column === 'keywords' ? keywords[Number(place)] : undefined
  return keyword === undefined ? column : `keyword ${JSON.stringify(keyword)}`
}
