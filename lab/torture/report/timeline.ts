/** The picture of a run: throughput and latency over time, and under them the faults. */
import type { CustomSeriesRenderItem, SeriesOption } from 'echarts'
import { summarise } from '../../bench/measure.ts'
import { colours, drawChart } from '../../bench/picture.ts'
import type { RecordedCall } from '../clients/history.ts'
import type { Run } from '../run.ts'

const [blue, green, orange, red] = colours
const pointsMax = 300
const lanePixels = 15

export function drawTimeline({ startMs, endMs, calls, faults }: Run): Promise<string> {
  const lastsS = Math.max(1, (endMs - startMs) / 1_000)
  const stepS = Math.ceil(lastsS / pointsMax)
  const secondsAt = (atMs: number): number => Math.min(lastsS, (atMs - startMs) / 1_000)
  const steps = Array.from({ length: Math.floor(lastsS / stepS) }, (): RecordedCall[] => [])
  for (const call of calls) {
    steps[Math.floor((call.returnedAtMs - startMs) / 1_000 / stepS)]?.push(call)
  }
  const line = (name: string, color: string, figureOf: (own: RecordedCall[]) => number | null) => {
    const data = steps.map((own, n) => [(n + 0.5) * stepS, figureOf(own)])
    return { name, type: 'line', color, showSymbol: false, lineStyle: { width: 1 }, data } as const
  }
  const rate = (outcome: RecordedCall['outcome'], color: string): SeriesOption => ({
    ...line(outcome, color, (own) => own.filter((call) => call.outcome === outcome).length / stepS),
    stack: 'calls',
    lineStyle: { width: 0 },
    areaStyle: { opacity: 0.8 },
  })
  const latency = (name: string, color: string, share: 'p50Ms' | 'p99Ms'): SeriesOption => ({
    ...line(name, color, (own) => {
      const answered = own.filter(({ outcome }) => outcome !== 'unknown')
      const tookMs = answered.map((call) => call.returnedAtMs - call.invokedAtMs)
      return tookMs.length === 0 ? null : Math.max(1, summarise('', tookMs)[share])
    }),
    xAxisIndex: 1,
    yAxisIndex: 1,
  })
  const kinds = [...new Set(faults.map(({ kind }) => kind))].sort().reverse()
  const bars = (name: string, color: string, until: 'untilMs' | 'recoveredMs'): SeriesOption => ({
    name,
    type: 'custom',
    color,
    xAxisIndex: 2,
    yAxisIndex: 2,
    renderItem: bar(color),
    encode: { x: [1, 2], y: 0 },
    data: faults.map((fault) => {
      const endsMs = fault[until] ?? (until === 'untilMs' ? fault.fromMs : endMs)
      return [kinds.indexOf(fault.kind), secondsAt(fault.fromMs), secondsAt(endsMs)]
    }),
  })
  const lanesHeight = kinds.length * lanePixels
  const heights = [150, 130, lanesHeight]
  const time = {
    type: 'value',
    max: lastsS,
    interval: lastsS < 120 ? 10 : 60 * Math.ceil(lastsS / 720),
    axisLabel: { formatter: clockOf, showMaxLabel: false },
  } as const
  const named = (name: string) => ({ name, nameLocation: 'middle', nameGap: 60 }) as const
  return drawChart(
    'Calls, latency and faults over time',
    {
      legend: { top: 4 },
      grid: heights.map((height, n) => ({
        left: 120,
        right: 20,
        top: [40, 225, 390][n] ?? 0,
        height,
      })),
      xAxis: heights.map((height, gridIndex) => ({ ...time, gridIndex, show: height > 0 })),
      yAxis: [
        { gridIndex: 0, ...named('calls per second') },
        { gridIndex: 1, type: 'log', min: 1, ...named('latency, ms') },
        { gridIndex: 2, type: 'category', data: kinds, axisLabel: { interval: 0 } },
      ],
      series: [
        rate('known', blue),
        rate('refused', colours[5]),
        rate('unknown', orange),
        latency('median', green, 'p50Ms'),
        latency('99 %', colours[4], 'p99Ms'),
        ...(kinds.length === 0
          ? []
          : [bars('until ready again', '#f3c9ab', 'recoveredMs'), bars('fault', red, 'untilMs')]),
      ],
    },
    { width: 1_000, height: kinds.length === 0 ? 390 : 420 + lanesHeight },
  )
}

/** `12:05` for 725 seconds. */
function clockOf(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`
}

/** Draws a value of lane, start and end. */
function bar(fill: string): CustomSeriesRenderItem {
  return (_, { coord, value }) => {
    const [[x = 0, y = 0], [end = 0]] = [coord([value(1), value(0)]), coord([value(2), value(0)])]
    const shape = { x, y: y - 5, width: Math.max(2, end - x), height: 10 }
    return { type: 'rect', shape, style: { fill } }
  }
}
