/**
 * Formats rows as a table that fits the terminal. If necessary it leaves out columns, then
 * shortens cells, and as a last resort writes each row as a list of fields.
 */
import stringWidth from 'string-width'
import { cut, type Fit, fitApart } from './fit.ts'
import { oneLine, styled } from './style.ts'

export type Column<Row> = {
  readonly title: string
  readonly value: (row: Row) => string
  readonly align?: 'left' | 'right'
  /** Whether cells may be shortened: names, but not ids or amounts. */
  readonly mayCut?: boolean
  /** With `mayCut`: how a cell gets narrower. Default: it loses its end. */
  readonly fit?: Fit
  /** Whether a narrow terminal may go without the column. */
  readonly mayDrop?: boolean
}

export type TableOptions = {
  /** The width of the terminal, in cells. Default: no limit. */
  readonly width?: number | undefined
}

export function formatTable<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  options: TableOptions = {},
): string {
  const needed = columns.filter(({ mayDrop }) => mayDrop !== true)
  if (needed.length < columns.length && options.width !== undefined) {
    const whole = formatTable(rows, columns)
    const isTooWide = whole.split('\n').some((line) => stringWidth(line) > (options.width ?? 0))
    if (isTooWide) return formatTable(rows, needed, options)
  }
  const cells = rows.map((row) => columns.map(({ value }) => oneLine(value(row))))
  const widths = columns.map(({ title }, index) =>
    Math.max(stringWidth(title), ...cells.map((row) => stringWidth(row[index] ?? ''))),
  )
  if (!fits(widths, columns, options.width)) return formatRecords(cells, columns)
  const line = (row: readonly string[]): string =>
    row
      .map((cell, index) => pad(cell, widths[index] ?? 0, columns[index]?.align ?? 'left'))
      .join('  ')
      .trimEnd()
  const head = line(columns.map(({ title }) => title.toUpperCase()))
  return [styled('stdout', 'bold', head), ...linesOf(cells, columns, widths).map(line)].join('\n')
}

/** The cells of each line. A row has as many lines as its tallest cell. */
function linesOf<Row>(
  cells: readonly (readonly string[])[],
  columns: readonly Column<Row>[],
  widths: readonly number[],
): string[][] {
  const fitted = columns.map(({ fit }, index) => {
    const texts = cells.map((row) => row[index] ?? '')
    return fit ? fitApart(texts, widths[index] ?? 0, fit) : texts.map((text) => [text])
  })
  return cells.flatMap((_, at) => {
    const row = fitted.map((column) => column[at] ?? [])
    const length = Math.max(...row.map((lines) => lines.length))
    return Array.from({ length }, (_, line) => row.map((lines) => lines[line] ?? ''))
  })
}

const gap = 2
const narrowest = 6

/**
 * Narrows the widest column that may be shortened, step by step. False: the table does not fit.
 */
function fits<Row>(
  widths: number[],
  columns: readonly Column<Row>[],
  width: number | undefined,
): boolean {
  if (width === undefined) return true
  const total = (): number => widths.reduce((sum, one) => sum + one, 0) + gap * (widths.length - 1)
  while (total() > width) {
    const cuttable = widths.map((one, index) => (columns[index]?.mayCut === true ? one : 0))
    const widest = Math.max(...cuttable)
    if (widest <= narrowest) return false
    widths[cuttable.indexOf(widest)] = widest - 1
  }
  return true
}

/** `title  value` lines, a blank line between rows. */
function formatRecords<Row>(
  cells: readonly (readonly string[])[],
  columns: readonly Column<Row>[],
): string {
  const width = Math.max(...columns.map(({ title }) => stringWidth(title)))
  const titles = columns.map(({ title }) => styled('stdout', 'bold', pad(title, width, 'left')))
  return cells
    .map((row) => row.map((cell, index) => `${titles[index] ?? ''}  ${cell}`).join('\n'))
    .join('\n\n')
}

function pad(text: string, width: number, align: 'left' | 'right'): string {
  const whole = cut(text, width)
  const fill = ' '.repeat(Math.max(0, width - stringWidth(whole)))
  return align === 'right' ? fill + whole : whole + fill
}
