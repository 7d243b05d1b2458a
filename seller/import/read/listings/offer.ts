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
import type { CatalogueItem, ReadOptions } from '../catalogue.ts'
import { excerpt, RefusedRow, type Tell } from '../report.ts'
import type { Row, Table } from '../table.ts'
import { plainTextOf } from '../values/html.ts'
import { cleanLine, fitDetail } from '../values/text.ts'
import { conditionOf, isPlaceholder } from '../values/words.ts'
import { markOf, priceOf } from './prices.ts'
import { isOneRow, type Product, parentOf, type Variant } from './product.ts'
import { isUncounted, quantityOf } from './stock.ts'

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
