/** Reads how many units a variant has. */
import type { DecimalMark, Field } from '../catalogue.ts'
import { no, yes } from '../layouts/layout.ts'
import type { Tell } from '../report.ts'
import type { Table } from '../table.ts'
import { isNumber, unitsOf } from '../values/numbers.ts'
import { isInStock, isPlaceholder, isSoldAhead, statusOf } from '../values/words.ts'
import { isOneRow, type Product, parentOf, type Variant } from './product.ts'

type Place = { readonly variant: Variant; readonly product: Product }

/** Throws RefusedRow. */
export function quantityOf(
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
export function isUncounted(table: Table, place: Place): boolean {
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
