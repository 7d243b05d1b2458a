/** Prints results to stdout, for people or as JSON, and messages to stderr. */
import { formatMoney, type Money } from '../../common/money.ts'
import { wrap } from '../../platform/terminal/fit.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { oneLine, styled, terminalWidth, write } from '../../platform/terminal/style.ts'
import { type Column, formatTable } from '../../platform/terminal/table.ts'
import type { PageBody } from '../api/bodies.ts'
import { asTyped, type CliContext } from './context.ts'
import type { IdKind, SeenIds } from './seen-ids.ts'

/**
 * `idOf`: the column has ids, which the prompt and shells can complete later. `idIn`: if it shows
 * something else.
 */
export type ShownColumn<Row> = Omit<Column<Row>, 'value'> & {
  readonly value: (row: Row, currencyDecimals: number | undefined) => string
  readonly idOf?: IdKind
  readonly idIn?: (row: Row) => string
}

/** A column of prices or totals. A cell without one stays empty. */
export function moneyColumn<Row>(
  title: string,
  moneyIn: (row: Row) => Money | undefined,
): ShownColumn<Row> {
  const value = (row: Row, decimals: number | undefined): string => {
    const money = moneyIn(row)
    return money === undefined ? '' : formatMoney(money, decimals)
  }
  return { title, value, align: 'right' }
}

/** For formatTable(). */
export function withDecimals<Row>(
  columns: readonly ShownColumn<Row>[],
  currencyDecimals: number | undefined,
): Column<Row>[] {
  return columns.map((column) => ({
    ...column,
    value: (row) => column.value(row, currencyDecimals),
  }))
}

/** A column of numbers or amounts. A cell without a value stays empty. */
export function figure<Row>(
  title: string,
  value: (row: Row) => number | string | undefined,
): Column<Row> {
  return { title, value: (row) => String(value(row) ?? ''), align: 'right' }
}

/** Prints `result` as JSON if the user asked for that, or else `forPeople`. */
export function printResult(
  context: { readonly json: boolean },
  result: unknown,
  forPeople: string,
): void {
  print(context.json ? JSON.stringify(result) : forPeople)
}

function print(text: string): void {
  progress.wipe()
  write('stdout', `${text}\n`)
}

/** A message, separate from results. */
export function say(line: string): void {
  progress.wipe()
  write('stderr', `${line}\n`)
}

/** `seen`: where to remember the ids. A till has no such place. */
export function printTable<Row>(
  context: {
    readonly json: boolean
    readonly seen?: SeenIds
    readonly currencyDecimals: number | undefined
  },
  result: unknown,
  rows: readonly Row[],
  columns: readonly ShownColumn<Row>[],
  whenEmpty: string,
): void {
  const { currencyDecimals } = context
  // The id added last is offered first, so the first row comes last.
  for (const row of rows.toReversed()) {
    for (const { idOf, value, idIn = value } of columns)
      if (idOf !== undefined) context.seen?.add(idOf, idIn(row, currencyDecimals))
  }
  if (context.json) printResult(context, result, '')
  else if (rows.length === 0) say(whenEmpty)
  else print(formatTable(rows, withDecimals(columns, currencyDecimals), { width: terminalWidth() }))
}

export type PrintPage<Row> = (context: CliContext, page: PageBody<Row>, whenEmpty: string) => void

/** Prints a page as a table, and how to see the next one. */
export function pagePrinter<Row>(columns: readonly ShownColumn<Row>[]): PrintPage<Row> {
  return (context, page, whenEmpty) => {
    printTable(context, page, page.items, columns, whenEmpty)
    context.nextPage = page.next ?? undefined
    if (page.next === null || context.json) return
    say(`For more: ${context.inPrompt ? 'next' : asTyped(context, `next '${page.next}'`)}`)
  }
}

/** In a narrower terminal, wrapping would leave a word or two in each line. */
const VALUE_MIN_CELLS = 20

/** Aligned lines of `name  value`. Each of several values begins its own line. */
export function describeFields(
  fields: Readonly<Record<string, string | readonly string[]>>,
): string {
  const width = Math.max(...Object.keys(fields).map((name) => name.length))
  const room = (terminalWidth() ?? 0) - width - 2
  const wrapped = (line: string): string[] => (room < VALUE_MIN_CELLS ? [line] : wrap(line, room))
  const indented = (line: string): string => line && ' '.repeat(width + 2) + line
  return Object.entries(fields)
    .map(([name, value]) => {
      const [first = '', ...others] = [value].flat().map(oneLine).flatMap(wrapped)
      const shown = [first, ...others.map(indented)].join('\n')
      return `${styled('stdout', 'bold', name.padEnd(width))}  ${shown}`
    })
    .join('\n')
}

/** A time to the second, in the local time zone. */
export function shownTime(iso: string): string {
  const at = new Date(iso)
  const two = (part: number): string => String(part).padStart(2, '0')
  const day = [at.getFullYear(), two(at.getMonth() + 1), two(at.getDate())].join('-')
  return `${day} ${[at.getHours(), at.getMinutes(), at.getSeconds()].map(two).join(':')}`
}
