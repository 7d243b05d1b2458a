/** Judges the figures of drills, and prints them as Markdown. */
import { median, table } from '../report.ts'
import type { Bar, Drill, Figures } from './drill.ts'

export type DoneDrill = Pick<Drill, 'name' | 'about' | 'bars'> & {
  readonly rounds: readonly Figures[]
  /** Acknowledged writes. */
  readonly writes: number
  /** Acknowledged writes without a row at some member, and those that were applied twice. */
  readonly missing: number
  readonly repeated: number
  /** Load average of the machine at the end. */
  readonly load: number
  readonly loadBefore: number
  readonly seconds: number
}

type JudgedFigure = {
  readonly name: string
  readonly values: readonly number[]
  readonly bar: Bar | undefined
  readonly isHeld: boolean
}

export function isPassed(drill: DoneDrill): boolean {
  const { missing, repeated } = drill
  return missing + repeated === 0 && judge(drill).every(({ isHeld }) => isHeld)
}

function judge({ rounds, bars }: DoneDrill): JudgedFigure[] {
  return Object.keys(rounds[0] ?? {}).map((name) => {
    const values = rounds.map((figures) => figures[name] ?? Number.NaN)
    const bar = bars[name]
    return { name, values, bar, isHeld: isWithin(values, bar) }
  })
}

/** NaN is never within a bar. */
function isWithin(values: readonly number[], bar: Bar = {}): boolean {
  const checks = [
    bar.median === undefined || median(values) <= bar.median,
    ...values.map((value) => bar.most === undefined || value <= bar.most),
    ...values.map((value) => bar.least === undefined || value >= bar.least),
  ]
  return checks.every(Boolean)
}

export function formatDrills(drills: readonly DoneDrill[]): string {
  return drills.map(formatDrill).join('\n\n')
}

function formatDrill(drill: DoneDrill): string {
  const { name, about, rounds, writes, missing, repeated, load } = drill
  const rows = judge(drill).map(({ name, values, bar, isHeld }) => [
    name,
    ...[median(values), Math.min(...values), Math.max(...values)].map(formatNumber),
    formatBar(bar),
    bar === undefined ? '' : isHeld ? 'held' : 'MISSED',
  ])
  const repeats = rounds.length === 1 ? 'once' : `${rounds.length} times`
  return [
    `### ${name}: ${isPassed(drill) ? 'held' : 'MISSED'}`,
    `${about}; ${repeats}. ${writes} writes acknowledged, ${missing} missing, ${repeated} applied twice. Load average ${load.toFixed(1)}.`,
    table(['figure', 'median', 'least', 'most', 'bar', ''], rows),
  ].join('\n\n')
}

/** For `--json`. `result` has the bars as they were judged, and the median of each figure. */
export function drillAsJson(drill: DoneDrill) {
  const figures = judge(drill).map(({ name, values, bar, isHeld }) => {
    return { what: name, seen: formatNumber(median(values)), limit: formatBar(bar), held: isHeld }
  })
  const counts = { 'missing writes': drill.missing, 'writes applied twice': drill.repeated }
  const never = Object.entries(counts).map(([what, count]) => {
    return { what, seen: String(count), limit: 'none', held: count === 0 }
  })
  const result = {
    bars: [...figures.filter(({ limit }) => limit !== ''), ...never],
    figures: figures.map(({ what, seen }) => ({ what, seen })),
  }
  // A drill that has a problem ends the command.
  return { ...drill, loadAfter: drill.load, result, problem: '' }
}

function formatBar(bar: Bar = {}): string {
  return Object.entries(bar)
    .map(([which, limit]) => `${which} ${limit}`)
    .join(', ')
}

function formatNumber(value: number): string {
  return value >= 100 || Number.isInteger(value) ? value.toFixed(0) : value.toFixed(2)
}
