/** Asks about an unread column that may hold a status, or the options of rows with one name. */
import { groupByKnown } from '../../../../common/group-by.ts'
import { OPTION_LENGTH_MAX } from '../../../../common/listings.ts'
import { no, yes } from '../layouts/layout.ts'
import { excerpt, type Report } from '../report.ts'
import { cellAt, type Place, type Row, type Table } from '../table.ts'
import { looksLikeMoney } from '../values/numbers.ts'
import { statusOf } from '../values/words.ts'

/** Its values are words such as `active` and `draft`. With a yes or no, only its name can tell. */
export function askAboutStatuses(table: Table): void {
  for (const place of table.unread) {
    const cells = [...new Set(table.firstValuesOf(place))]
    const isFlag = cells.some((cell) => yes.test(cell) || no.test(cell))
    if (
      cells.length === 0 ||
      !cells.every(statusOf) ||
      (isFlag && !/status|publi|visib|a[ck]tiv/i.test(place.name))
    )
      continue
    const rows = table.rows.filter(
      (row) => (statusOf(cellAt(row, place)) ?? 'for sale') !== 'for sale',
    )
    const message = `the column "${excerpt(place.name)}" may say that it is not for sale. Choose the column as the status, or ignore it`
    const columns = [place.name]
    table.ask(rows, 'quantity', { field: 'status', message, columns, ignorable: columns })
  }
}

/** It asks about one column at a time, so that each can be ignored. */
export function askAboutNamesakes(table: Table, report: Report): void {
  const groups = namesakesIn(table)
  if (groups.length === 0) return
  // An option has few values, whereas each row has its own shelf or remark.
  const [best] = table.unread
    .filter(({ name }) => !looksLikeMoney(name, []))
    .map((place) => ({
      place,
      rows: groups.filter((rows) => tellsApart(place, rows)).flat(),
      variety: new Set(table.firstValuesOf(place)).size,
    }))
    .sort((a, b) => b.rows.length - a.rows.length || a.variety - b.variety)
  const rows = new Set(best?.rows)
  if (best !== undefined && rows.size > 0) {
    const message = `only the column "${excerpt(best.place.name)}" tells items of one name apart. Choose it as an option, or ignore it`
    const columns = [best.place.name]
    table.ask(best.rows, 'price', { field: 'option', message, columns, ignorable: columns })
  }
  // Without an SKU, the next file could not tell which of them is which item.
  const refused = new Set<Row>()
  for (const alike of groups) {
    const bare = alike.filter((row) => table.cell(row, 'sku') === '')
    const varies = (place: Place) => new Set(bare.map((row) => cellAt(row, place))).size > 1
    const offer = [...table.slots('price'), ...table.slots('quantity')]
    if (!rows.has(alike[0]) && ![...offer, ...table.unread].some(varies)) continue
    const isMoney = (one: Place) =>
      looksLikeMoney(
        one.name,
        bare.map((row) => cellAt(row, one)),
      )
    const advice = table.unread.some((one) => varies(one) && !isMoney(one)) ? orOption : ''
    for (const row of bare) {
      refused.add(row)
      report.refuse(row.line, `has the name of another row. Give each its own name or SKU${advice}`)
    }
  }
  table.rows = table.rows.filter((row) => !refused.has(row))
}

/** It names no column, because only she knows whether `30` is a size or what she has paid. */
const orOption = '. Or choose the column that tells them apart as an option, if buyers may see it'

/** Rows that differ in another field are no namesakes. A draft may be the old row of an item. */
const offerFields = /price|quantity|availability|sold|counted|sku|barcode|taxRate|content/

function namesakesIn(table: Table): [Row, ...Row[]][] {
  const offered = table.rows.filter((row) => !row.isHidden && table.cell(row, 'price') !== '')
  const slots = table.allSlots().filter(({ field }) => !offerFields.test(field))
  const keyOf = (row: Row) => JSON.stringify(slots.map((slot) => cellAt(row, slot)))
  return [...groupByKnown(offered, (row) => table.cell(row, 'name') || undefined).values()]
    .flatMap((rows) => (rows.length > 1 ? [...Map.groupBy(rows, keyOf).values()] : []))
    .filter((rows) => rows.length > 1)
}

/** `250 g`, `40 cm`, `8x10`, `A4`, `2XL`. */
const size = /^[\d.,x× ]+([mk]?g|[mc]?l|[cm]?m|oz|lbs?)$|^\d+ ?[x×] ?\d+$|^(A\d|\dX+[LS])$/i

/**
 * Buyers see an option. In a language that we do not know, any number but a size may be what the
 * seller has paid, so a column with such a number is never offered.
 */
function tellsApart(place: Place, rows: readonly Row[]): boolean {
  const values = [...new Set(rows.map((row) => cellAt(row, place)))]
  const isChoice = (value: string) =>
    value.length <= 2 * OPTION_LENGTH_MAX && (!/[\p{N}\p{Sc}]/u.test(value) || size.test(value))
  return values.length > 1 && values.every(isChoice)
}
