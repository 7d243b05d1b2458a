/** Asks about an unread column where nothing else tells rows of one name apart for a buyer. */
import { groupBy } from '../../../../common/group-by.ts'
import { sharedDetails } from '../../../../common/item-details.ts'
import { OPTION_LENGTH_MAX } from '../../../../common/listings.ts'
import type { Field, Question } from '../catalogue.ts'
import { excerpt, type Report } from '../report.ts'
import { cellAt, type Row, type Slot, type Table } from '../table.ts'
import { wordPattern, wordsOf } from '../values/words.ts'

/** Rows that differ in one of these are no namesakes. A draft may be the old row of an item. */
const tellingFields: readonly Field[] = [
  'name',
  'handle',
  'option',
  'option value',
  'condition',
  'category',
  'keywords',
  'pictures',
  'status',
  ...sharedDetails,
]
/** These columns are for the seller's books. As options, they would be shown to buyers. */
const bookkeeping = wordPattern('id, cost*, *price*, stock, reorder*, sold')

/** It asks about one column at a time, so that each can be ignored. */
export function askAboutNamesakes(table: Table, report: Report): Question | undefined {
  const slots = table.slots('option')
  const guessed = slots.filter(({ origin }) => origin === 'guess')
  table.choose('option', ...slots.filter((slot) => !guessed.includes(slot)))
  if (guessed.length === 0) return undefined
  const groups = namesakesIn(table)
  // An option has few values, whereas each row has its own shelf or remark.
  const [best] = guessed
    .filter(({ name }) => !bookkeeping.test(wordsOf(name)))
    .map((slot) => ({ slot, rows: groups.filter((rows) => tellsApart(slot, rows)).flat() }))
    .filter(({ rows }) => rows.length > 0)
    .map((one) => ({
      ...one,
      variety: new Set(table.rows.map((row) => cellAt(row, one.slot))).size,
    }))
    .sort((a, b) => b.rows.length - a.rows.length || a.variety - b.variety)
  if (best === undefined) return undefined
  const { slot, rows } = best
  const message = `only the column "${excerpt(slot.name)}" tells items of one name apart. Choose it as an option, or ignore it`
  // Take two rows "Mug" with the SKUs M-1 and M-2, and an unread column "Glaze". If the file uses
  // Agora's own header `price`, they are meant as two items. If they have a handle, their SKUs name
  // the variants. Either way they can go on sale, and the seller only gets a note.
  const allHave = (field: Field) => rows.every((row) => table.cell(row, field) !== '')
  if (allHave('sku') && (table.hasOwnHeader('price') || allHave('handle'))) {
    report.note({ kind: 'decide', field: 'option', message })
    return undefined
  }
  for (const row of rows) table.doubt(row, { field: 'price', message, isOnlyForNew: true })
  return { field: 'option', message, columns: [slot.name] }
}

function namesakesIn(table: Table): Row[][] {
  const offered = table.rows.filter(
    (row) =>
      !row.isHidden && table.cell(row, 'name') !== '' && /[1-9]/.test(table.cell(row, 'price')),
  )
  const slots = tellingFields.flatMap((field) => table.slots(field))
  const keyOf = (row: Row) => JSON.stringify(slots.map((slot) => cellAt(row, slot)))
  return [...groupBy(offered, (row) => table.cell(row, 'name')).values()]
    .flatMap((rows) => (rows.length > 1 ? [...groupBy(rows, keyOf).values()] : []))
    .filter((rows) => rows.length > 1)
}

/** No buyer chooses by a long text, a code, a date or an amount of money. */
function tellsApart(slot: Slot, rows: readonly Row[]): boolean {
  const values = [...new Set(rows.map((row) => cellAt(row, slot)))]
  const isChoice = (value: string) =>
    value.length <= 2 * OPTION_LENGTH_MAX && !/\d{5}|\d[-./]\d+[-./]\d|^\p{Sc}/u.test(value)
  return values.length > 1 && values.every(isChoice)
}
