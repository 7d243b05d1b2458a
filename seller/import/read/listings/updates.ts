/** Reads a list that only gives new prices or stock counts for items that the seller has. */
import { groupByKnown } from '../../../../common/group-by.ts'
import type { Field, ReadOptions, Update } from '../catalogue.ts'
import { excerpt, RefusedRow, type Report, type Tell } from '../report.ts'
import { isHiddenRow } from '../stray-rows.ts'
import type { Row, Table } from '../table.ts'
import { isPlaceholder } from '../values/words.ts'
import { offerReader } from './offer.ts'
import { single } from './product.ts'
import { namedOptions } from './raw-options.ts'

export function updatesOf(table: Table, options: ReadOptions, report: Report): Update[] {
  const offers = offerReader(table, options)
  const valueIn = (row: Row, field: Field) => {
    const cell = table.cell(row, field)
    return cell === '' || isPlaceholder(cell) ? undefined : cell
  }
  const heads = groupByKnown(table.rows, (row) => valueIn(row, 'handle'))
  const read = (row: Row, tell: Tell): Update | undefined => {
    const [sku, barcode, id, handle, name] = namingFields.map((one) => valueIn(row, one))
    if (!sku && !barcode && !id && !handle) throw new RefusedRow('has no SKU, barcode or id')
    const product = single(row)
    // Nothing is new here, so no default applies.
    const withoutDefaults: Tell = (kind, ...rest) => kind !== 'default' && tell(kind, ...rest)
    const price = valueIn(row, 'price') ? offers.price(row, product, tell) : undefined
    const quantity = offers.quantity({ row, options: [] }, product, withoutDefaults)
    const doubts = table.doubtsOf(row)
    if (price === undefined && quantity === undefined && doubts === undefined) {
      tell('left out', 'quantity', 'no price and no quantity', sku ?? barcode ?? id ?? handle)
      return undefined
    }
    const variant = handle && {
      handle,
      options: namedOptions(table, row, heads.get(handle)?.[0] ?? row),
    }
    const place = { line: row.line, fingerprint: table.fingerprint }
    return { ...place, sku, barcode, id, name, price, quantity, doubts, ...variant }
  }
  const updates = table.rows
    .filter((row) => !isHiddenRow(row, table.cell(row, 'sku'), report))
    .flatMap((row) => report.attempt(row.line, (tell) => read(row, tell)) ?? [])
  return table.layout.isInventory ? overLocations(updates, table) : updates
}

const namingFields = ['sku', 'barcode', 'id', 'handle', 'name'] as const

/** A variant has a row for each location. Only the seller knows whether she sells from all of them. */
function overLocations(updates: readonly Update[], table: Table): Update[] {
  const ignorable = table.slots('location').map(({ name }) => name)
  const message = `it has units in several locations. Export only the location that you sell from, or ignore the column "${excerpt(ignorable[0] ?? '')}" to add them up`
  table.questions.set(message, { field: 'quantity', message, columns: [], ignorable })
  const variants = Map.groupBy(updates, (one) => JSON.stringify([one.handle, one.options, one.sku]))
  return [...variants.values()].map(([first, ...others]) => {
    const stocked = [first, ...others].flatMap(({ quantity }) => quantity || [])
    if (stocked.length === 0) return first
    const quantity = stocked.reduce((sum, units) => sum + units)
    if (stocked.length === 1 || ignorable.length === 0) return { ...first, quantity }
    return { ...first, quantity, doubts: [...(first.doubts ?? []), { field: 'quantity', message }] }
  })
}
