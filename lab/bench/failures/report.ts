/** The table and the pictures of `./agora bench failures`. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { RefusedFile, readText } from '../../../platform/text-file.ts'
import type { RunSummary } from '../measure.ts'
import { drawChart } from '../picture.ts'
import { formatRatios, median, sum, table } from '../report.ts'
import { conditions } from './conditions.ts'

export type FailureRun = {
  readonly load: string
  /** `this`, or the marketplace that it is compared with. */
  readonly side: string
  readonly condition: string
  readonly summary: RunSummary
}

type Figure = (summary: RunSummary) => number
type Chart = { readonly title: string; readonly of: Figure }

/** The columns of the table, in order. */
const figures: readonly Figure[] = [
  ({ callsPerSecond }) => callsPerSecond,
  ({ all }) => all.meanMs,
  ({ all }) => all.worstMs,
  ({ longestGapMs }) => longestGapMs,
]

/** By the name of their file. */
const charts: Readonly<Record<string, Chart>> = {
  throughput: { title: 'Calls per second', of: ({ callsPerSecond }) => callsPerSecond },
  'longest-gap': { title: 'Longest time without an answer, ms', of: (one) => one.longestGapMs },
}

const loadsOf = (runs: readonly FailureRun[]) => [...new Set(runs.map(({ load }) => load))]

const conditionsOf = (runs: readonly FailureRun[]): string[] =>
  Object.values(conditions)
    .map(({ name }) => name)
    .filter((name) => runs.some(({ condition }) => condition === name))

const summariesOf = (runs: readonly FailureRun[], load: string, name: string): RunSummary[] =>
  runs.flatMap((run) => (run.load === load && run.condition === name ? [run.summary] : []))

const mean = (values: readonly number[]): number => sum(values) / values.length

/** `mean ± standard deviation` of a sample. */
function spread(values: readonly number[]): string {
  const middle = mean(values)
  const squares = sum(values.map((one) => (one - middle) ** 2))
  const deviation = Math.sqrt(squares / Math.max(1, values.length - 1))
  const digits = middle < 100 ? 1 : 0
  return `${middle.toFixed(digits)} ± ${deviation.toFixed(digits)}`
}

export function formatFailures(runs: readonly FailureRun[]): string {
  const rows = loadsOf(runs).flatMap((load) =>
    conditionsOf(runs).map((name) => {
      const own = summariesOf(runs, load, name)
      const spreads = figures.map((figure) => spread(own.map(figure)))
      const errors = sum(own.map(({ errorCount }) => errorCount))
      return [`${load}, ${name}`, String(own.length), ...spreads, String(errors)]
    }),
  )
  const errors = new Set(runs.flatMap(({ summary }) => Object.keys(summary.errors)))
  const header = [
    'clients, condition',
    'runs',
    'calls/s',
    'response ms',
    'slowest ms',
    'longest gap ms',
    'errors',
  ]
  return [
    table(header, rows),
    ...(errors.size === 0 ? [] : [`Errors: ${[...errors].join(', ')}.`]),
  ].join('\n\n')
}

/** A table for each other marketplace. It compares the medians of the longest gaps. */
export function formatGaps(runs: readonly FailureRun[]): string[] {
  const bySide = Map.groupBy(runs, ({ side }) => side)
  const others = [...bySide.keys()].filter((side) => side !== 'this')
  return others.map((other) => {
    const rows = loadsOf(runs).flatMap((load) =>
      conditionsOf(runs).map((name) => {
        const gapsOf = (side: string): number[] =>
          summariesOf(bySide.get(side) ?? [], load, name).map(({ longestGapMs }) => longestGapMs)
        const [own, theirs] = [gapsOf('this'), gapsOf(other)]
        const medians = [own, theirs].map((gaps) => median(gaps).toFixed(0))
        return [`${load}, ${name}`, ...medians, formatRatios(own, theirs)]
      }),
    )
    return table(['longest gap, ms', 'this', other, 'ratio'], rows)
  })
}

/** With more clients, calls take this long for want of processor time alone. */
const bound = { load: '10+10', condition: 'two servers fail', slowestMs: 2_500 }

/** Why the command fails, in sentences. Empty if it does not. */
export function missesOf(runs: readonly FailureRun[]): string[] {
  const { load, condition, slowestMs } = bound
  const errors = sum(runs.map(({ summary }) => summary.errorCount))
  const worstMs = Math.max(0, ...summariesOf(runs, load, condition).map(({ all }) => all.worstMs))
  const slow = `The slowest call of "${load}, ${condition}" took ${worstMs.toFixed(0)} ms.`
  return [
    ...(errors > 0 ? [`Calls that ended with an error: ${errors}. None may.`] : []),
    ...(worstMs > slowestMs ? [`${slow} The limit is ${slowestMs} ms.`] : []),
  ]
}

/** One panel for each number of clients, because their figures are far apart. */
function drawFigure(runs: readonly FailureRun[], { title, of }: Chart): Promise<string> {
  const loads = loadsOf(runs)
  const [width, height] = [900, 280]
  const panel = width / loads.length
  return drawChart(
    title,
    {
      title: { text: title, left: 8, top: 6, textStyle: { fontSize: 15 } },
      legend: { top: 8, right: 8 },
      grid: loads.map((_, n) => ({ left: n * panel + 52, width: panel - 68, top: 64, bottom: 32 })),
      xAxis: loads.map((load, n) => ({
        gridIndex: n,
        type: 'category',
        data: [`${load} clients`],
      })),
      yAxis: loads.map((_, n) => ({ gridIndex: n, type: 'value' })),
      series: loads.flatMap((load, n) =>
        conditionsOf(runs).map((name) => {
          const value = mean(summariesOf(runs, load, name).map(of))
          const data = [Number(value.toFixed(value < 100 ? 1 : 0))]
          const label = { show: true, position: 'top' } as const
          return { name, type: 'bar', xAxisIndex: n, yAxisIndex: n, data, label } as const
        }),
      ),
    },
    { width, height },
  )
}

const marks = ['<!-- bench failures: begin -->', '<!-- bench failures: end -->'] as const

/** Throws at once if the page has no place for the results, and not after all the runs. */
export function openPage(path: string): { write(runs: readonly FailureRun[]): Promise<void> } {
  const around = (): readonly [string, string] => {
    const text = readText(path)
    const [from, to] = [text.indexOf(marks[0]), text.indexOf(marks[1])]
    if (from < 0 || to < from)
      throw new RefusedFile(`${path} needs these lines:\n${marks.join('\n')}`)
    return [text.slice(0, from + marks[0].length), text.slice(to)]
  }
  around()
  return {
    write: async (runs) => {
      const parts = [formatFailures(runs)]
      mkdirSync(join(dirname(path), 'pictures'), { recursive: true })
      for (const [name, chart] of Object.entries(charts)) {
        const file = `pictures/failures-${name}.svg`
        writeFileSync(join(dirname(path), file), await drawFigure(runs, chart))
        parts.push(`![${chart.title}](${file})`)
      }
      const [before, after] = around()
      writeFileSync(path, [before, ...parts, after].join('\n\n'))
    },
  }
}
