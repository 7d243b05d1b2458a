/** Finds columns that hold changes, such as `+0.50` and `-2`, instead of prices or counts. */
import type { Doubt } from '../catalogue.ts'
import { isHandMade } from '../layouts/tables.ts'
import { excerpt } from '../report.ts'
import { cellAt, type Table } from '../table.ts'
import { hasPlusSign, isNegative } from '../values/numbers.ts'

export function doubtChanges(table: Table): void {
  if (!doubtColumn(table, 'price', hasPlusSign) && isHandMade(table.layout)) {
    // A spreadsheet drops the plus signs. But such a row may also be a discount among real prices.
    const cells = table.rows.map((row) => table.cell(row, 'price'))
    const example = cells.find((cell) => isNegative(cell) || /\d ?%$/.test(cell))
    const message = `one price is ${excerpt(example ?? '')}, so all may be changes. Confirm the others, or correct the file`
    for (const row of example ? table.rows : [])
      table.doubt(row, { field: 'price', message, confirms: 'jump' })
  }
  // Some stock may be oversold. If all stock in a list is, it rather lists the sales.
  const counts = (table.isList ? table.rows : [])
    .map((row) => table.cell(row, 'quantity'))
    .filter((one) => /[1-9]/.test(one))
  const areSales = counts.length > 1 && counts.every(isNegative)
  // A change is no count, not even a low one, so the rows get none.
  if (doubtColumn(table, 'quantity', (cell) => hasPlusSign(cell) || (areSales && isNegative(cell))))
    table.choose('quantity')
}

/** If its values raise the doubt, no choice of columns ends it. Returns whether it is in doubt. */
function doubtColumn(table: Table, field: Doubt['field'], isChange: (cell: string) => boolean) {
  const [slot] = table.slots(field)
  if (slot === undefined) return false
  const example = table.rows.map((row) => cellAt(row, slot)).find(isChange)
  // `Stock +/-` and `Price (change)`, but not `Price + VAT`.
  if (
    !example &&
    !(slot.origin !== 'map' && /±|\+ ?\/? ?[-−]|^\+|\+\)?$|\(change\)/i.test(slot.name))
  )
    return false
  const cause = example ? `has ${excerpt(example)}, so it may` : 'may'
  const message = `the column "${excerpt(slot.name)}" ${cause} hold changes. Write the new ${field} in every row, as a plain number`
  const rows = table.rows.filter((row) => cellAt(row, slot) !== '')
  table.ask(rows, field, { field, message, columns: example ? [] : [slot.name], ignorable: [] })
  return true
}
