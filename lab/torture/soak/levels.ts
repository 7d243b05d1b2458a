/** Whether a figure levels off, and the tables and the picture that show it. */
import { drawChart } from '../../bench/picture.ts'
import { table } from '../../bench/report.ts'
import { type Kept, type Resource, resources, type Sample } from './sample.ts'

/** The last third of a soak may use this much more than the second third, ... */
const growthMax = 1.1
/** ... plus what comes and goes. */
const noise: Readonly<Record<Resource, number>> = {
  'memory MiB': 4,
  files: 4,
  connections: 4,
  'disk MiB': 8,
}

/** The mean of each third of the time. */
export function thirdsOf(values: readonly number[]): number[] {
  return [0, 1, 2].map((third) => {
    const edge = (n: number): number => Math.round((n * values.length) / 3)
    const own = values.slice(edge(third), edge(third + 1))
    return own.reduce((sum, value) => sum + value, 0) / Math.max(1, own.length)
  })
}

export function levelsOff(values: readonly number[], slack: number): boolean {
  const [, second = 0, last = 0] = thirdsOf(values)
  return last <= growthMax * second + slack
}

export const formatThirds = (values: readonly number[]): string =>
  values.length === 0 ? '' : thirdsOf(values).map(Math.round).join(' → ')

const namesIn = (samples: readonly Sample[]): string[] => Object.keys(samples[0]?.used ?? {})

const seriesOf = (samples: readonly Sample[], name: string, resource: Resource): number[] =>
  samples.flatMap(({ used }) => used[name]?.[resource] ?? [])

export const keptOf = (samples: readonly Sample[], name: string, what: keyof Kept): number[] =>
  samples.flatMap(({ kept }) => kept[name]?.[what] ?? [])

/** A sentence for each process whose use of it still grows. */
export function stillGrowing(samples: readonly Sample[], resource: Resource): string[] {
  return namesIn(samples).flatMap((name) => {
    const values = seriesOf(samples, name, resource)
    return levelsOff(values, noise[resource]) ? [] : `${name}, ${resource}: ${formatThirds(values)}`
  })
}

/**
 * The write-ahead log grows towards its limit with each checkpoint, which takes hours at a small
 * load. So it need not level off, but must keep to that limit, and its files must be used again.
 */
export function walNotTrimmed(samples: readonly Sample[]): string[] {
  const { 'disk MiB': slack } = noise
  return Object.keys(samples[0]?.kept ?? {}).flatMap((name) => {
    const of = (what: keyof Kept): number[] => keptOf(samples, name, what)
    const added = (what: keyof Kept): number => (of(what).at(-1) ?? 0) - (of(what)[0] ?? 0)
    const mostMiB = Math.max(...of('walMiB'))
    if (mostMiB > Math.max(...of('walMaxMiB')) + slack) {
      return `the WAL of ${name} has taken ${Math.round(mostMiB)} MiB, more than its limit`
    }
    const isReused = added('walMiB') + slack < added('walWrittenMiB')
    return isReused ? [] : `${name} still has all the WAL that it has written`
  })
}

const keptColumns = {
  'log entries': 'logEntries',
  results: 'results',
  sessions: 'sessions',
  changes: 'changes',
  'WAL MiB': 'walMiB',
  'records MiB': 'recordsMiB',
  'released reservations KiB': 'releasedKiB',
} as const

/** `weekLater`: what the replicas have kept in the end. */
export function formatLevels(samples: readonly Sample[], weekLater: Sample['kept']): string {
  const used = namesIn(samples).map((name) => [
    name,
    ...resources.map((resource) => formatThirds(seriesOf(samples, name, resource))),
  ])
  const kept = Object.keys(samples[0]?.kept ?? {}).map((name) => [
    name,
    ...Object.values(keptColumns).map((what) => {
      const later = weekLater[name]?.[what]
      const thirds = formatThirds(keptOf(samples, name, what))
      return later === undefined ? thirds : `${thirds} (${Math.round(later)})`
    }),
  ])
  return [
    'The mean of each third of the time. The disk is without records, changes and WAL.',
    table(['process', ...resources], used),
    'In parentheses: a week later.',
    table(['replica', ...Object.keys(keptColumns)], kept),
  ].join('\n\n')
}

/** One panel for each resource, with a line for each process. */
export function drawLevels(samples: readonly Sample[]): Promise<string> {
  const minutes = samples.map(({ atMs }) => (atMs - (samples[0]?.atMs ?? 0)) / 60_000)
  const corner = (n: number) => ({ left: 60 + 500 * (n % 2), top: 40 + 220 * (n >> 1) })
  return drawChart(
    'What each process has used over time',
    {
      grid: resources.map((_, n) => ({ ...corner(n), width: 390, height: 150 })),
      xAxis: resources.map((_, gridIndex) => ({ gridIndex, type: 'value', name: 'min' })),
      yAxis: resources.map((name, gridIndex) => ({ gridIndex, name })),
      series: resources.flatMap((resource, n) =>
        namesIn(samples).map((name) => {
          const data = seriesOf(samples, name, resource).map((value, at) => [minutes[at], value])
          const look = { type: 'line', showSymbol: false, lineStyle: { width: 1 } } as const
          return { ...look, xAxisIndex: n, yAxisIndex: n, data }
        }),
      ),
    },
    { width: 1_000, height: 450 },
  )
}
