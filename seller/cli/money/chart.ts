/** Draws a bar for each day with block characters. Bars of negative amounts hang down. */
import { formatAmount } from '../../../common/money.ts'

export type ChartDay = { readonly date: string; readonly amount: number }

/** `width`: of the terminal, in cells. */
type ChartOptions = { readonly decimals: number; readonly width: number }

const ROWS = 6
const rising = ' ▁▂▃▄▅▆▇█'
/** Fonts have no eighths that hang. */
const hanging = ' ▀▀▀▀████'
const EIGHTHS = 8

/** If there are more days than cells, a bar shows the last of several days. */
export function drawChart(all: readonly ChartDay[], { decimals, width }: ChartOptions): string {
  const labelWidth = Math.max(...all.map(({ amount }) => formatAmount(amount, decimals).length))
  const room = Math.max(1, width - labelWidth - 2)
  const step = Math.ceil(all.length / room)
  const days = all.filter((_, place) => (all.length - 1 - place) % step === 0)
  const barWidth = 2 * days.length <= room ? 2 : 1
  const amounts = days.map(({ amount }) => amount)
  const [top, bottom] = [Math.max(0, ...amounts), Math.min(0, ...amounts)]
  const perRow = Math.max(top, -bottom, 1) / ROWS
  // Rounded up, so that no amount looks like none.
  const heights = amounts.map((amount) => Math.ceil((Math.abs(amount) * EIGHTHS) / perRow - 1e-9))
  const line = (label: number | undefined, rest: string): string => {
    const text = label === undefined ? '' : formatAmount(label, decimals)
    return `${text.padStart(labelWidth)} ${rest}`.trimEnd()
  }
  /** From the axis outwards. */
  const rowsOf = (end: number, blocks: string): string[] => {
    const own = heights.map((height, place) => ((amounts[place] ?? 0) * end > 0 ? height : 0))
    const length = Math.ceil(Math.max(...own) / EIGHTHS)
    return Array.from({ length }, (_, row) => {
      const filled = own.map((height) => Math.min(EIGHTHS, Math.max(0, height - row * EIGHTHS)))
      const bars = filled.map((eighths) => blocks.charAt(eighths).repeat(barWidth)).join('')
      return row === length - 1 ? line(end, `┤${bars}`) : line(undefined, `│${bars}`)
    })
  }
  const barsWidth = days.length * barWidth
  const [first = '', last = ''] = [days[0]?.date, days.at(-1)?.date]
  const hasRoom = barsWidth > first.length + last.length
  return [
    ...rowsOf(top, rising).toReversed(),
    line(0, `┼${'─'.repeat(barsWidth)}`),
    ...rowsOf(bottom, hanging),
    line(undefined, ` ${hasRoom ? first + last.padStart(barsWidth - first.length) : `to ${last}`}`),
  ].join('\n')
}
