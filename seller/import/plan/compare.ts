/** Compares a line with an item. A field that the file does not give makes no difference. */
import { type DetailName, ownDetails, sharedDetails } from '../../../common/item-details.ts'
import { haveSameValues, type Option } from '../../../common/listings.ts'
import { formatMoney } from '../../../common/money.ts'
import type { ItemEdit, CatalogueItem as OwnItem } from '../../api.ts'
import type { CatalogueItem as Line, ReadOptions } from '../read/catalogue.ts'

export type Market = Pick<ReadOptions, 'currency' | 'currencyDecimals' | 'categoryNames'>

/** One field that differs, as people read it, and the edit that would make it the same. */
export type Change = {
  readonly field: string
  readonly inShop: string
  readonly inFile: string
  readonly edit: ItemEdit
}

export const categoryText = (category: number, { categoryNames }: Market): string =>
  categoryNames[category] ?? String(category)

export const listingNameOf = ({ listing, name }: OwnItem): string => listing?.name ?? name

/** The line has matched a variant by its SKU, and lacks some of its options. */
export const ignoresListing = (line: Line, { options = [] }: OwnItem): boolean =>
  line.options.length < options.length && !(line.id && line.handle)

/** Of what all items of a listing share. */
export function sharedChanges(line: Line, item: OwnItem, market: Market): Change[] {
  const name = ignoresListing(line, item) ? undefined : line.name
  return [
    ...differing('name', listingNameOf(item), name),
    ...differing('category', item.category, line.category, (one) => categoryText(one, market)),
    ...differing('keywords', item.keywords, line.keywords, (all) => all.join(', ')),
    ...detailChanges(line, item, sharedDetails),
  ]
}

export function priceChanges(amount: number | undefined, item: OwnItem, market: Market): Change[] {
  const price = amount === undefined ? undefined : { amount, currency: market.currency }
  return differing('price', item.price, price, (one) => formatMoney(one, market.currencyDecimals))
}

/** Of what each variant has for itself, except for what offer.ts plans. */
export function ownChanges(line: Line, item: OwnItem): Change[] {
  const { handle, options } = line
  const hasOtherOptions =
    !ignoresListing(line, item) && !haveSameValues(options, item.options ?? [])
  return [
    ...differing('condition', item.condition, line.condition),
    ...differing('sku', item.sku ?? '', line.sku),
    ...differing('handle', item.handle ?? '', handle),
    ...(hasOtherOptions ? differing('options', item.options ?? [], options, namedOptions) : []),
    ...detailChanges(line, item, ownDetails),
  ]
}

const namedOptions = (options: readonly Option[]): string =>
  options.map(({ name, value }) => `${name}: ${value}`).join(', ')

function detailChanges({ details }: Line, item: OwnItem, names: readonly DetailName[]): Change[] {
  return names.flatMap((name) => differing(name, item[name] ?? '', details[name]))
}

function differing<Name extends keyof ItemEdit, Value extends ItemEdit[Name]>(
  field: Name,
  inShop: Value,
  inFile: Value | undefined,
  show: (value: Value) => string = String,
): Change[] {
  if (inFile === undefined || inFile === inShop) return []
  if (JSON.stringify(inFile) === JSON.stringify(inShop)) return []
  return [{ field, inShop: show(inShop), inFile: show(inFile), edit: { [field]: inFile } }]
}
