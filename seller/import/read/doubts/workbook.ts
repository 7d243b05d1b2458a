/** Doubts that only a workbook can raise: a hidden column, and another sheet with other prices. */
import { groupBy } from '../../../../common/group-by.ts'
import type { Question } from '../catalogue.ts'
import type { Sheet } from '../formats/sheet.ts'
import { excerpt } from '../report.ts'
import type { Row, Table } from '../table.ts'
import { ask } from './columns.ts'

/** The seller does not see such a column, so it may be out of date. */
export function askAboutHiddenColumns(table: Table, { isColumnHidden }: Sheet): Question[] {
  return (['price', 'quantity'] as const).flatMap((field) => {
    const [slot] = table.slots(field)
    if (slot === undefined || slot.origin === 'map' || !isColumnHidden?.(slot.place)) return []
    const cause = `the column "${excerpt(slot.name)}" is hidden`
    return ask(table, field, [slot], table.rows, cause)
  })
}

/** `others`: the tables of the sheets that are not read, by their names. */
export function compareSheets(table: Table, others: ReadonlyMap<string, Table>): void {
  const keyOf = (of: Table, row: Row) =>
    JSON.stringify([of.cell(row, 'name'), of.cells(row, 'option'), of.cells(row, 'option value')])
  const pricesOf = (of: Table) =>
    groupBy(
      of.rows.filter((row) => of.cell(row, 'name') !== '' && of.cell(row, 'price') !== ''),
      (row) => keyOf(of, row),
    )
  const ours = pricesOf(table)
  for (const [name, other] of others) {
    const message = `the sheet "${excerpt(name)}" has another price. Choose the sheet to read`
    for (const [key, rows] of pricesOf(other)) {
      const prices = new Set(rows.map((row) => other.cell(row, 'price')))
      for (const row of ours.get(key) ?? []) {
        if (!prices.has(table.cell(row, 'price'))) table.doubt(row, { field: 'price', message })
      }
    }
  }
}
