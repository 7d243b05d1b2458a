/** Formats measured figures as Markdown, for docs/evaluation.md. */
import { cpus, totalmem } from 'node:os'
import type { Measured } from './marketplace/run.ts'
import { type ProcessorUse, totalMs } from './processor-time.ts'

export type Run = Measured & { readonly title: string }

export function describeMachine(): string {
  const [first] = cpus()
  const memory = Math.round(totalmem() / 2 ** 30)
  return `${cpus().length} cores (${first?.model.trim() ?? 'unknown'}), ${memory} GiB, Node ${process.versions.node}, ${process.platform}`
}

/** Runs of the whole marketplace: an overview, then each run by operation and kind of process. */
export function formatRuns(runs: readonly Run[]): string {
  return [formatOverview(runs), ...runs.map(formatRun)].join('\n\n')
}

/** Calls per second of both engines with the same clients, one pair for each round. */
export type Comparison = {
  readonly clients: number
  readonly replicas: readonly number[]
  readonly postgres: readonly number[]
}

/** Only runs of the same round are compared, because the speed of a machine changes. */
export function formatComparisons(comparisons: readonly Comparison[]): string {
  const rows = comparisons.map(({ clients, replicas, postgres }) => {
    const ratios = replicas.map((own, round) => own / (postgres[round] ?? Number.NaN))
    return [
      `${clients}+${clients}`,
      ...[replicas, postgres].map((speeds) => median(speeds).toFixed(0)),
      ...[median(ratios), Math.min(...ratios), Math.max(...ratios)].map((one) => one.toFixed(2)),
    ]
  })
  const speeds = ['replicas, calls/s', 'postgres, calls/s']
  return table(['clients', ...speeds, 'replicas : postgres', 'lowest', 'highest'], rows)
}

function formatOverview(runs: readonly Run[]): string {
  const rows = runs.map(({ title, summary, elections, processorUse }) => [
    title,
    summary.callsPerSecond.toFixed(0),
    String(summary.calls),
    String(summary.errorCount),
    ...[summary.all.meanMs, summary.all.p50Ms, summary.all.p99Ms, summary.longestGapMs].map(ms),
    String(elections),
    processorUse.size > 0 ? (totalMs(processorUse) / summary.calls).toFixed(2) : 'unknown',
  ])
  const latencies = ['mean ms', 'p50 ms', 'p99 ms', 'longest gap ms']
  const header = ['clients', 'calls/s', 'calls', 'errors', ...latencies, 'elections']
  return table([...header, 'processor ms/call'], rows)
}

function formatRun({ title, summary, processorUse }: Run): string {
  const rows = summary.operations.map((one) => [
    one.operation,
    String(one.calls),
    ...[one.meanMs, one.p50Ms, one.p95Ms, one.p99Ms].map(ms),
  ])
  const errors = Object.entries(summary.errors).map(([what, count]) => `${what}: ${count}`)
  return [
    `### ${title}`,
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

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  const middle = sorted.length / 2
  const [low, high] = [sorted[Math.ceil(middle) - 1], sorted[Math.floor(middle)]]
  return ((low ?? 0) + (high ?? 0)) / 2
}

function ms(value: number): string {
  return value.toFixed(1)
}
