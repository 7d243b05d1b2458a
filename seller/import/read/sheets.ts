/** Finds out which sheets of a workbook to read, and makes one catalogue of them. */
import { groupByKnown } from '../../../common/group-by.ts'
import { variantName } from '../../../common/listings.ts'
import {
  type Catalogue,
  MissingColumns,
  type ReadOptions,
  ROWS_MAX,
  SeveralSheets,
  UnreadableFile,
  type Update,
} from './catalogue.ts'
import type { Sheet, SheetRow } from './formats/sheet.ts'
import { isSameName } from './layouts/headings.ts'
import { excerpt, type Report } from './report.ts'
import { isNumber } from './values/numbers.ts'
import { isInStock } from './values/words.ts'

export type SheetContent = Omit<Catalogue, 'problems' | 'notes'>

/** A text file is one sheet. Its rows arrive only once, so it has none here. */
const rowsOf = ({ rows }: Sheet): SheetRow[] => (Symbol.iterator in rows ? [...rows].flat() : [])

/** Whatever its columns are called, an item has a number or `sold out` beside another cell. */
const mayBeItem = ({ cells }: SheetRow): boolean =>
  cells.filter(Boolean).length > 1 &&
  cells.some((cell) => isNumber(cell) || isInStock(cell.trim()) !== undefined)

const namesOf = (all: readonly Sheet[]): string =>
  all.map(({ name = '' }) => `"${excerpt(name)}"`).join(', ')

/** Throws SeveralSheets if the seller has to choose. */
export async function readSheets(
  all: readonly Sheet[],
  wanted: ReadOptions['sheets'],
  report: Report,
  read: (sheet: Sheet) => Promise<SheetContent>,
): Promise<SheetContent> {
  const chosen = chooseSheets(all, wanted)
  for (const { name } of all.filter((one) => !chosen.includes(one))) {
    report.note({ kind: 'file', message: 'these sheets are not read', value: name })
  }
  // The plan knows a row by its line, so the sheets get lines 1 to 999, 1001 to 1999 and so on.
  const lastLine = Math.max(100, ...chosen.map((sheet) => rowsOf(sheet).at(-1)?.line ?? 0))
  const step = 10 ** String(lastLine).length
  const contents: SheetContent[] = []
  const failures: MissingColumns[] = []
  for (const [at, sheet] of chosen.entries()) {
    const rows = [rowsOf(sheet).map((row) => ({ ...row, line: at * step + row.line }))]
    const message = `line ${at * step + 1} is row 1 of the sheet ${namesOf([sheet])}`
    if (chosen.length > 1) report.note({ kind: 'file', message })
    try {
      contents.push(await read(at === 0 ? sheet : { ...sheet, rows }))
    } catch (error) {
      if (!(error instanceof MissingColumns)) throw error
      failures.push(error)
      report.refuse(at * step + 1, `the sheet ${namesOf([sheet])} is left out. ${error.message}`)
    }
  }
  const [first] = contents
  if (first === undefined) throw failures[0]
  const columns = [...contents, ...failures].flatMap((one) => one.columns)
  const isOnce = inOneSheet(contents, step, report)
  const items = contents.flatMap((one) => one.items).filter(isOnce)
  const updates = contents.flatMap((one) => one.updates).filter(isOnce)
  if (items.length + updates.length > ROWS_MAX) {
    throw new UnreadableFile(`A file may give at most ${ROWS_MAX} items. Split it.`)
  }
  return {
    layout: first.layout,
    columns: [...Map.groupBy(columns, ({ name }) => name).values()].map(([one]) => one),
    questions: contents.flatMap((one) => one.questions),
    items,
    updates,
  }
}

function chooseSheets(all: readonly Sheet[], wanted: ReadOptions['sheets'] = []): readonly Sheet[] {
  if (all[0]?.name === undefined) return all
  if (wanted !== 'all' && wanted.length > 0) {
    const isCalled = (name: string) => (sheet: Sheet) => isSameName(sheet.name ?? '', name)
    const unknown = wanted.find((name) => !all.some(isCalled(name)))
    if (unknown === undefined)
      return all.filter((one) => wanted.some((name) => isCalled(name)(one)))
    throw new UnreadableFile(`The workbook has no sheet "${unknown}". It has ${namesOf(all)}.`)
  }
  const filled = all.filter((sheet) => rowsOf(sheet).some(mayBeItem))
  const visible = filled.filter(({ isHidden }) => !isHidden)
  if (visible.length === 1 || (wanted === 'all' && visible.length > 0)) return visible
  if (filled.length === 0) return all.slice(0, 1)
  const offered = visible.length > 0 ? visible : filled
  const message = `The workbook has rows in ${visible.length > 0 ? 'several' : 'hidden'} sheets: ${namesOf(offered)}.`
  throw new SeveralSheets(
    message,
    offered.map(({ name = '' }) => name),
  )
}

/** Refuses an item that several sheets have, such as those with the old and with the new prices. */
function inOneSheet(contents: readonly SheetContent[], step: number, report: Report) {
  const rows: Update[] =
    contents.length > 1 ? contents.flatMap((one) => [...one.items, ...one.updates]) : []
  const bySku = groupByKnown(rows, ({ sku, barcode, id }) => sku || barcode || id || undefined)
  const byName = groupByKnown(rows, ({ name, options = [] }) => name && variantName(name, options))
  const namesakes = [...byName.values()].filter((alike) =>
    alike.some((one) => !one.sku || one.handle),
  )
  const twice = new Set<Update>()
  for (const alike of [...bySku.values(), ...namesakes]) {
    if (new Set(alike.map(({ line }) => Math.floor(line / step))).size === 1) continue
    for (const row of alike) twice.add(row)
  }
  const message = 'is in several sheets. Choose one of them, or give each row its own name and SKU'
  for (const { line } of twice) report.refuse(line, message)
  return (row: Update): boolean => !twice.has(row)
}
