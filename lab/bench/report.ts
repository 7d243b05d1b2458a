/** Formats measured figures as Markdown, for docs/internals/performance.md. */
import { cpus, totalmem } from 'node:os'
import type { Measured } from './marketplace/crowd.ts'
import { type ProcessorUse, totalMs } from './processor-time.ts'

/** `side`: `this`, or the marketplace that it is compared with. */
export type Run = Omit<Measured, 'toTheEnd'> & { readonly load: string; readonly side: string }

export function describeMachine(): string {
  const [first] = cpus()
  const memory = Math.round(totalmem() / 2 ** 30)
  return `${cpus().length} cores (${first?.model.trim() ?? 'unknown'}), ${memory} GiB, Node ${process.versions.node}, ${process.platform}`
}

/** The first sentence of a report. */
export const machineLine = (): string => `Machine: ${describeMachine()}.`

/**
 * Runs of the whole marketplace, in the order in which they were made: how the sides compare, an
 * overview, and the middle run of each series by operation and by kind of process.
 */
export function formatRuns(runs: readonly Run[]): string {
  const series = [...Map.groupBy(runs, titleOf).values()]
  const middle = series.flatMap(
    (one) => one.toSorted((a, b) => speedOf(a) - speedOf(b))[(one.length - 1) >> 1] ?? [],
  )
  const speeds = (load: string, side: string) =>
    runs.filter((run) => run.load === load && run.side === side).map(speedOf)
  const rows = middle
    .filter(({ side }) => side !== 'this')
    .map(({ load, side }) => {
      const [own, other] = [speeds(load, 'this'), speeds(load, side)]
      return [
        load,
        side,
        median(own).toFixed(0),
        median(other).toFixed(0),
        formatRatios(own, other),
      ]
    })
  const header = ['load', 'other', 'this, calls/s', 'other, calls/s', 'this : other']
  const comparison = rows.length > 0 ? [table(header, rows)] : []
  return [...comparison, formatOverview(runs), ...middle.map(formatRun)].join('\n\n')
}

export const titleOf = ({ load, side }: Pick<Run, 'load' | 'side'>): string =>
  side === 'this' ? load : `${load}, ${side}`
const speedOf = ({ summary }: Run): number => summary.callsPerSecond

/**
 * `median (lowest to highest)`. Only figures of the same round are compared, because the speed of a
 * machine changes.
 */
export function formatRatios(own: readonly number[], other: readonly number[]): string {
  const ratios = own.map((value, round) => value / (other[round] ?? Number.NaN))
  const [lowest, highest] = [Math.min(...ratios), Math.max(...ratios)]
  return `${median(ratios).toFixed(2)} (${lowest.toFixed(2)} to ${highest.toFixed(2)})`
}

function formatOverview(runs: readonly Run[]): string {
  const rows = runs.map((run) => {
    const { summary, elections, processorUse, contextSwitches } = run
    const perCall = (used: number) =>
      processorUse.size > 0 ? (used / summary.calls).toFixed(1) : 'unknown'
    return [
      titleOf(run),
      summary.callsPerSecond.toFixed(0),
      String(summary.errorCount),
      ...[summary.all.meanMs, summary.all.p50Ms, summary.all.p99Ms, summary.longestGapMs].map(ms),
      String(elections),
      ...[totalMs(processorUse), contextSwitches].map(perCall),
    ]
  })
  const latencies = ['mean ms', 'p50 ms', 'p99 ms', 'longest gap ms']
  const costs = ['processor ms/call', 'context switches/call']
  return table(['load', 'calls/s', 'errors', ...latencies, 'elections', ...costs], rows)
}

function formatRun(run: Run): string {
  const { summary, processorUse } = run
  const rows = summary.operations.map((one) => [
    one.operation,
    String(one.calls),
    ...[one.meanMs, one.p50Ms, one.p95Ms, one.p99Ms].map(ms),
  ])
  const errors = Object.entries(summary.errors).map(([what, count]) => `${what}: ${count}`)
  return [
    `### ${titleOf(run)}`,
    '',
    table(['operation', 'calls', 'mean ms', 'p50 ms', 'p95 ms', 'p99 ms'], rows),
    ...(processorUse.size > 0 ? ['', formatProcessorUse(processorUse, summary.calls)] : []),
    ...(errors.length === 0 ? [] : ['', `Errors: ${errors.join(', ')}.`]),
  ].join('\n')
}

function formatProcessorUse(use: ProcessorUse, calls: number): string {
  const rows = [...use].map(([kind, usedMs]) => [
    kind,
    (usedMs / calls).toFixed(2),
    `${((100 * usedMs) / totalMs(use)).toFixed(1)} %`,
  ])
  return table(['processes', 'processor ms/call', 'share'], rows)
}

export function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
  return [
    line(header),
    line(header.map((_, i) => (i === 0 ? '---' : '---:'))),
    ...rows.map(line),
  ].join('\n')
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, one) => total + one, 0)
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  const middle = sorted.length / 2
  const [low, high] = [sorted[Math.ceil(middle) - 1], sorted[Math.floor(middle)]]
  return ((low ?? 0) + (high ?? 0)) / 2
}

function ms(value: number): string {
  return value.toFixed(1)
}
