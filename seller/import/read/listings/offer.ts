/** Reads what each variant has for itself: its price, stock, condition, SKU and own details. */
import { skuPattern } from '../../../../common/ids.ts'
import {
  codeDetails,
  type DetailName,
  type Details,
  detailProblem,
  detailRules,
  tidyDetail,
} from '../../../../common/item-details.ts'
import { signOfDamage } from '../../../../common/spreadsheet.ts'
import type { CatalogueItem, DecimalMark, Field, ReadOptions } from '../catalogue.ts'
import { no, yes } from '../layouts/layout.ts'
import { excerpt, RefusedRow, type Tell } from '../report.ts'
import type { Row, Table } from '../table.ts'
import { plainTextOf } from '../values/html.ts'
import { isNumber, unitsOf } from '../values/numbers.ts'
import { cleanLine, fitDetail } from '../values/text.ts'
import { conditionOf, isInStock, isPlaceholder, isSoldAhead, statusOf } from '../values/words.ts'
import { markOf, priceOf } from './prices.ts'
import { isOneRow, parentOf, type Product, type Variant } from './product.ts'

export type Offer = Pick<
  CatalogueItem,
  'price' | 'quantity' | 'isUncounted' | 'condition' | 'sku' | 'details'
>

/** Its functions read the offers of one table, and throw RefusedRow. */
export function offerReader(table: Table, options: ReadOptions) {
  const { currency, currencyDecimals, decimalMark } = options
  const mark = decimalMark ?? markOf(table, 'price', 'regular price')
  const quantityMark = decimalMark ?? markOf(table, 'quantity') ?? mark
  const hasConditions = table.isGiven('condition')
  const price = (row: Row, product: Product, tell: Tell) =>
    priceOf(table, { row, product }, { currency, currencyDecimals, mark }, tell)
  const quantity = (variant: Variant, product: Product, tell: Tell) =>
    quantityOf(table, { variant, product }, quantityMark, tell)
  const read = (variant: Variant, product: Product, tell: Tell): Offer => ({
    price: price(variant.row, product, tell),
    quantity: quantity(variant, product, tell),
    isUncounted: isUncounted(table, { variant, product }) || undefined,
    condition: hasConditions ? conditionIn(table, variant.row, product, tell) : undefined,
    sku: skuOf(table, variant, product, tell),
    details: {
      ...detailsOf(table, codeDetails, (name) => table.cells(variant.row, name), tell),
      ...taxRateOf(table, variant.row, product, tell),
    },
  })
  return { price, quantity, read }
}

/** One that cannot be read is left out, so an item that exists keeps its rate. */
function taxRateOf(table: Table, row: Row, product: Product, tell: Tell): Details {
  const cell = table.cell(row, 'taxRate') || table.cell(parentOf(product) ?? row, 'taxRate')
  if (cell === '' || isPlaceholder(cell)) {
    return table.isOwn && table.has('taxRate') ? { taxRate: '' } : {}
  }
  const taxRate = tidyDetail('taxRate', cell)
  // Spreadsheets keep 19% as 0.19.
  const isAmbiguous = taxRate.startsWith('0.') && !cell.includes('%')
  if (!isAmbiguous && detailProblem('taxRate', taxRate) === undefined) return { taxRate }
  tell('changed', 'taxRate', 'tax rate left out: write it as a percentage, such as 19%', cell)
  return {}
}

function conditionIn(table: Table, row: Row, { head }: Product, tell: Tell): Offer['condition'] {
  const cell = table.cell(row, 'condition') || table.cell(head, 'condition')
  if (cell === '' || isPlaceholder(cell)) {
    tell('default', 'condition', 'no condition')
    return undefined
  }
  const condition = conditionOf(cell.normalize('NFKC'), table.layout)
  // A default would sell as new what may be broken.
  if (!condition) throw new RefusedRow(`condition must be "new" or "used", not "${excerpt(cell)}"`)
  if (cell.toLowerCase() !== condition) {
    tell('changed', 'condition', `condition taken as "${condition}"`, cell)
  }
  return condition
}

function skuOf(table: Table, variant: Variant, { variants }: Product, tell: Tell): Offer['sku'] {
  const cell = table.cell(variant.row, 'sku')
  if (cell === '') return table.isOwn && table.has('sku') ? '' : undefined
  if (isOneRow(variants)) {
    // The file does not say which of them belongs to which variant.
    if (variant === variants[0])
      tell('changed', 'sku', 'one SKU cell for all variants, dropped', cell)
    return undefined
  }
  const sku = skuPattern.test(cell) ? cell : cleanLine(cell, 'sku', tell)
  if (skuPattern.test(sku)) return sku
  tell('changed', 'sku', 'SKU dropped: it must be 1 to 64 ASCII characters', cell)
  return undefined
}

/** `cellsOf` gives the cells that may hold a detail, the best first. */
export function detailsOf(
  table: Table,
  names: readonly DetailName[],
  cellsOf: (name: DetailName) => readonly string[],
  tell: Tell,
): Details {
  const details: Partial<Record<DetailName, string>> = {}
  for (const name of names) {
    if (!table.has(name)) continue
    const cell = cellsOf(name).find((one) => table.isOwn || !isPlaceholder(one)) ?? ''
    const { form, isLong } = detailRules[name]
    if (signOfDamage(cell) === 'scientific')
      tell('changed', name, `${name} dropped: a spreadsheet has rounded it`, cell)
    else if (form && cell !== '') {
      // One that cannot be read is left out, so an item that exists keeps its value.
      const value = form.read(tidyDetail(name, cell))
      if (value === undefined) tell('changed', name, `${name} left out: it ${form.problem}`, cell)
      else details[name] = value
    } else if (table.isOwn) details[name] = fitDetail(name, cell, tell)
    else {
      const text = fitDetail(name, isLong ? plainTextOf(cell) : cell, tell)
      if (text !== '') details[name] = text
    }
  }
  return details
}

// Reads how many units a variant has.

type Place = { readonly variant: Variant; readonly product: Product }

/** Throws RefusedRow. */
function quantityOf(
  table: Table,
  place: Place,
  mark: DecimalMark | undefined,
  tell: Tell,
): number | undefined {
  const { row } = place.variant
  const units = unitsIn(table, place, mark, tell)
  const availability = table.cell(row, 'availability')
  const quantity = isSoldOut(table, place) ? 0 : units
  if (units && !quantity) tell('changed', 'quantity', 'marked as out of stock, so it has 0 units')
  const cause = quantity ? undefined : whySoldWithoutUnits(table, place)
  if (cause !== undefined) {
    const effect = quantity === 0 ? 'it has 0 units, so nobody can buy it' : 'it has no quantity'
    const name = table.cell(row, 'name') || table.cell(place.product.head, 'name')
    const canAnswer = quantity === undefined || isUncounted(table, place)
    const advice = canAnswer ? 'Enter a quantity' : 'Set its stock after the import'
    tell('decide', 'quantity', `${cause}, but here ${effect}. ${advice}`, name)
  }
  const isUnclear = availability !== '' && isInStock(availability) === undefined
  if (quantity === undefined && isUnclear && !table.doubtsOf(row)) {
    const message =
      'it has no quantity, and its availability is unclear. Choose that column as the quantity, or ignore it'
    const columns = table.slots('availability').map(({ name }) => name)
    table.ask([row], 'quantity', { field: 'quantity', message, columns, ignorable: columns })
  }
  if (quantity === undefined && table.has('quantity')) tell('default', 'quantity', 'no quantity')
  return quantity
}

function isSoldOut(table: Table, { variant: { row } }: Place): boolean {
  return (
    isInStock(table.cell(row, 'availability')) === false ||
    yes.test(table.cell(row, 'sold out')) ||
    table.cells(row, 'status').some((cell) => statusOf(cell) === 'sold out')
  )
}

const ownOrParents = (table: Table, { variant, product }: Place, field: Field): string =>
  table.cell(variant.row, field) || table.cell(parentOf(product) ?? variant.row, field)

/** Whether the file says that the variant is for sale, and that its stock is not counted. */
function isUncounted(table: Table, place: Place): boolean {
  const cell = (field: Field): string => ownOrParents(table, place, field)
  const saysSo =
    no.test(cell('counted')) ||
    /^(none|unlimited|infinite|∞)$/i.test(cell('counted') || cell('quantity')) ||
    (table.layout.namesItsTracker === true && table.has('counted') && cell('counted') === '')
  return saysSo && !isSoldOut(table, place)
}

/** Other shops can sell without units. Agora cannot. */
function whySoldWithoutUnits(table: Table, place: Place): string | undefined {
  if (isUncounted(table, place)) return 'the file does not count its stock'
  const cell = (field: Field): string => ownOrParents(table, place, field)
  const isOversold =
    yes.test(cell('oversold')) ||
    [cell('oversold'), cell('availability'), cell('quantity')].some(isSoldAhead)
  return isOversold ? 'the file lets it sell beyond its stock' : undefined
}

/** Kept for each product, so that the time for its variants does not grow with their square. */
const placesOfSharers = new WeakMap<Product, ReadonlyMap<Variant, number>>()

/** Where variants have one stock together, each gets its share, so that none is sold twice. */
function unitsIn(
  table: Table,
  { variant, product }: Place,
  mark: DecimalMark | undefined,
  tell: Tell,
): number | undefined {
  const { head, variants } = product
  const hasProductRow = table.layout.variants === 'after their product' && parentOf(product)
  const sharesStock = ({ row }: Variant) => {
    const own = table.cell(row, 'quantity')
    if (!hasProductRow) return /^parent$/i.test(own)
    return own === '' || /product$/i.test(table.cell(head, 'counted'))
  }
  const isOfParent = sharesStock(variant)
  const cell = table.cell(isOfParent ? head : variant.row, 'quantity')
  if (cell === '' || cell === '∞' || isPlaceholder(cell)) return undefined
  const word = isNumber(cell) ? undefined : isInStock(cell)
  if (word !== undefined) return word ? undefined : 0
  const units = unitsOf(cell, mark, tell)
  if (!isOfParent && !isOneRow(variants)) return units
  const places =
    placesOfSharers.get(product) ??
    new Map((isOfParent ? variants.filter(sharesStock) : variants).map((one, at) => [one, at]))
  placesOfSharers.set(product, places)
  const place = places.get(variant) ?? 0
  if (place === 0) {
    const what = isOfParent ? 'quantity' : 'price and quantity'
    tell('changed', 'quantity', `one ${what} for all variants, so the units are divided`, cell)
  }
  return Math.floor(units / places.size) + Number(place < units % places.size)
}
