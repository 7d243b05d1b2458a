/** Amounts of money for each day. Screen readers skip it, so give them the figures beside it. */
import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import UPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import { amountText } from './market.ts'
import { dayText } from './words.ts'
import './chart.css'

export type Series = {
  /** In minor units, one for each date. They may be negative. */
  readonly amounts: readonly number[]
  /** The name of a CSS variable. */
  readonly colour: string
  /** Series should differ by more than their colour. */
  readonly look: 'bars' | 'thin bars' | 'steps' | 'dashed steps'
}

type Plotted = {
  /** As `2026-12-31`, oldest first. */
  readonly dates: readonly string[]
  readonly series: readonly Series[]
}

/** A date without a time is parsed as one of UTC, so it must be written as one. */
const shortDay = new Intl.DateTimeFormat(undefined, {
  month: 'short',
  day: 'numeric',
  timeZone: 'UTC',
})

const shortMoney = new Intl.NumberFormat(undefined, {
  notation: 'compact',
  maximumSignificantDigits: 3,
})

const height = 240
const labelWidthPixels = 80

const colourOf = (name: string) => () =>
  getComputedStyle(document.documentElement).getPropertyValue(name)

/** Counted back from today, as many as have room. */
function labelledDays(count: number, widthPixels: number): number[] {
  const least = (count * labelWidthPixels) / widthPixels
  const step = [1, 2, 7, 14, 28, 56, 91].find((days) => days >= least) ?? 182
  return Array.from({ length: Math.ceil(count / step) }, (_, n) => count - 1 - n * step).reverse()
}

function drawingOf({ colour, look }: Series): UPlot.Series {
  const points = { show: false }
  if (look === 'bars' || look === 'thin bars') {
    const share = look === 'bars' ? 0.75 : 0.3
    const paths = UPlot.paths.bars?.({ size: [share, 64 * share, 1] }) as UPlot.Series.PathBuilder
    return { fill: colourOf(colour), width: 0, points, paths }
  }
  // A day's amount is that at its end, so the step to it comes before its place.
  const paths = UPlot.paths.stepped?.({ align: -1 }) as UPlot.Series.PathBuilder
  const dash = look === 'steps' ? [] : [6 * devicePixelRatio, 3 * devicePixelRatio]
  return { stroke: colourOf(colour), width: 2.5, dash, points, paths }
}

function optionsFor(
  { dates, series }: Plotted,
  width: number,
  onPoint: (place?: number) => void,
): UPlot.Options {
  const axis = {
    stroke: colourOf('--muted'),
    font: '12px system-ui, sans-serif',
    ticks: { show: false },
  }
  return {
    width,
    height,
    padding: [12, 20, 0, 0],
    legend: { show: false },
    cursor: { y: false, points: { show: false }, drag: { x: false, y: false } },
    scales: {
      x: { time: false, range: [-0.5, dates.length - 0.5] },
      y: { range: (_plot, min, max) => [Math.min(0, 1.05 * min), Math.max(1, 1.05 * max)] },
    },
    axes: [
      {
        ...axis,
        size: 28,
        grid: { show: false },
        splits: (plot) => labelledDays(dates.length, plot.width),
        values: (_plot, places) => places.map((at) => shortDay.format(new Date(dates[at] ?? 0))),
      },
      {
        ...axis,
        size: 48,
        space: 40,
        grid: { stroke: colourOf('--line'), width: 1 },
        values: (_plot, amounts) => amounts.map((amount) => shortMoney.format(amount)),
      },
    ],
    hooks: { setCursor: [(plot) => onPoint(plot.cursor.idx ?? undefined)] },
    series: [{}, ...series.map(drawingOf)],
  }
}

type Props = Plotted & {
  readonly caption: string
  /** The figures of the day at this place: the one under the pointer, or else the last. */
  readonly reading: (place: number) => ComponentChildren
}

export function DayChart({ caption, reading, dates, series }: Props) {
  const frame = useRef<HTMLDivElement>(null)
  const [pointed, setPointed] = useState<number>()
  useEffect(() => {
    const element = frame.current as HTMLDivElement
    const values = series.map(({ amounts }) => amounts.map((amount) => Number(amountText(amount))))
    const plot = new UPlot(
      optionsFor({ dates, series }, element.clientWidth, setPointed),
      [dates.map((_, at) => at), ...values],
      element,
    )
    const sizes = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height }))
    sizes.observe(element)
    const isDark = matchMedia('(prefers-color-scheme: dark)')
    isDark.onchange = () => plot.redraw()
    return () => {
      isDark.onchange = null
      sizes.disconnect()
      plot.destroy()
    }
  }, [JSON.stringify([dates, series])])
  const last = dates.length - 1
  const place = Math.min(pointed ?? last, last)
  const date = dates[place]
  return (
    <div class="stack tight" aria-hidden="true">
      <small class="muted">{caption}</small>
      <div ref={frame} class="chart" />
      {date && (
        <small class="reading">
          <strong>{place === last ? 'Today' : dayText(date)}:</strong> {reading(place)}
        </small>
      )}
    </div>
  )
}
