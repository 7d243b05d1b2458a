/** Writes items as CSV in Agora's own layout, which `readCatalogue` reads back unchanged. */
import { stringify } from 'csv-stringify/sync'
import { detailNames } from '../../common/item-details.ts'
import { OPTIONS_MAX } from '../../common/listings.ts'
import { formatAmount } from '../../common/money.ts'
import type { CatalogueItem, ReadOptions } from './read/catalogue.ts'

export type ExportedItem = Omit<CatalogueItem, 'line'>
type ExportOptions = Pick<ReadOptions, 'currency' | 'currencyDecimals' | 'categoryNames'>
type Cell = (item: ExportedItem, options: ExportOptions) => string

const optionColumns = Array.from({ length: OPTIONS_MAX }, (_, place): [string, Cell][] => [
  [`option${place + 1} name`, ({ options }) => asText(options[place]?.name)],
  [`option${place + 1} value`, ({ options }) => asText(options[place]?.value)],
]).flat()

const columns: readonly (readonly [string, Cell])[] = [
  ['id', ({ id }) => asText(id)],
  ['handle', ({ handle }) => asText(handle)],
  ['name', ({ name }) => asText(name)],
  ...optionColumns,
  ['sku', ({ sku }) => asText(sku)],
  ['category', ({ category }, { categoryNames }) => categoryCell(category, categoryNames)],
  ['price', ({ price }, { currencyDecimals }) => formatAmount(price, currencyDecimals)],
  ['currency', (_, { currency }) => currency],
  ['quantity', ({ quantity }) => String(quantity ?? '')],
  ['condition', ({ condition }) => condition ?? ''],
  ['keywords', ({ keywords }) => asList(keywords)],
  ...detailNames.map((name): [string, Cell] => [name, ({ details }) => asText(details[name])]),
  ['pictures', ({ pictures }) => asList(pictures)],
  ['exported', ({ exported }) => asText(exported)],
]

/** The start of the file. Excel needs the byte order mark to read it as UTF-8. */
export function exportHeader(): string {
  return `\ufeff${csvOf([columns.map(([name]) => name)])}`
}

/** The lines of some items. A file is the header, followed by any number of these. */
export function exportRows(items: readonly ExportedItem[], options: ExportOptions): string {
  return csvOf(items.map((item) => columns.map(([, cell]) => cell(item, options))))
}

/** A spreadsheet that splits at semicolons must not find a formula behind one. */
function csvOf(rows: string[][]): string {
  return stringify(rows, { record_delimiter: 'windows', quoted_match: /[\n;]/ })
}

/** Formulas, and what a spreadsheet would rewrite as a number, a date or a truth value. */
const notKeptAsText = /^[=+\-@＝＋－＠'\s]|\s$|^[\d.,][\d\s.,:/%e+-]*$|^(true|false)$/i

/** An apostrophe in front keeps a cell text. The reader takes one off. */
function asText(text = ''): string {
  return notKeptAsText.test(text) ? `'${text}` : text
}

function asList(entries: readonly string[] = []): string {
  return asText(entries.map((entry) => entry.replace(/[\\,]/g, '\\$&')).join(', '))
}

/** The name, unless it is missing or could mean another category. */
function categoryCell(category: number | undefined, names: ExportOptions['categoryNames']): string {
  if (category === undefined) return ''
  const name = names[category] ?? ''
  const alike = Object.values(names).filter((other) => other.toLowerCase() === name.toLowerCase())
  return alike.length === 1 && !/^(category )?[\d.,]+$/i.test(name)
    ? asText(name)
    : String(category)
}
