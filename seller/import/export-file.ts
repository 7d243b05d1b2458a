/** Writes items as CSV in Agora's own layout, which `readCatalogue` reads back unchanged. */
import { asText, csvHeader, csvOf } from '../../common/csv.ts'
import { type DetailName, detailNames } from '../../common/item-details.ts'
import { OPTIONS_MAX } from '../../common/listings.ts'
import { formatAmount } from '../../common/money.ts'
import type { CatalogueItem, ReadOptions } from './read/catalogue.ts'

export type ExportedItem = Omit<CatalogueItem, 'line' | 'fingerprint'>
type ExportOptions = Pick<ReadOptions, 'currency' | 'currencyDecimals' | 'categoryNames'>
type Cell = (item: ExportedItem, options: ExportOptions) => string

const optionColumns = Array.from({ length: OPTIONS_MAX }, (_, place): [string, Cell][] => [
  [`option${place + 1} name`, ({ options }) => asText(options[place]?.name)],
  [`option${place + 1} value`, ({ options }) => asText(options[place]?.value)],
]).flat()

const detailColumn = (name: DetailName): [string, Cell] => [
  name,
  ({ details }) => asText(details[name]),
]
/** Any other detail comes last, for programs that know the columns by their places. */
const placedDetails: readonly DetailName[] = ['description', 'barcode', 'taxRate']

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
  detailColumn('description'),
  detailColumn('barcode'),
  ['pictures', ({ pictures }) => asList(pictures)],
  ['exported', ({ exported }) => asText(exported)],
  detailColumn('taxRate'),
  ['status', ({ isDraft }) => (isDraft ? 'draft' : 'active')],
  ...detailNames.filter((name) => !placedDetails.includes(name)).map(detailColumn),
]

/** The start of the file. */
export function exportHeader(): string {
  return csvHeader(columns.map(([name]) => name))
}

/** The lines of some items. A file is the header, followed by any number of these. */
export function exportRows(items: readonly ExportedItem[], options: ExportOptions): string {
  return csvOf(items.map((item) => columns.map(([, cell]) => cell(item, options))))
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
