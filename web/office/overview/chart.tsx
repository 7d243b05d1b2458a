/** The sales of each day as bars. Screen readers get the table beside it instead. */
import { useEffect, useRef, useState } from 'preact/hooks'
import UPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import type { OverviewBody } from '../../../office/api/marketplace-bodies.ts'
import { amountText, moneyText, settings } from '../../kit/market.ts'
import { counted } from '../../kit/words.ts'

type Days = OverviewBody['days']

/** A date without a time is parsed as one of UTC, so it must be written as one. */
const longDay = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeZone: 'UTC' })
const shortDay = new Intl.DateTimeFormat(undefined, {
  month: 'short',
  day: 'numeric',
  timeZone: 'UTC',
})

export const dayText = (date: string): string => longDay.format(new Date(date))

const shortMoney = new Intl.NumberFormat(undefined, {
  notation: 'compact',
  maximumSignificantDigits: 3,
})

const height = 240
const labelWidthPixels = 80

const colour = (name: string) => () =>
  getComputedStyle(document.documentElement).getPropertyValue(name)

/** Counted back from today, as many as have room. */
function labelledDays(count: number, widthPixels: number): number[] {
  const least = (count * labelWidthPixels) / widthPixels
  const step = [1, 2, 7, 14, 28, 56, 91].find((days) => days >= least) ?? 182
  return Array.from({ length: Math.ceil(count / step) }, (_, n) => count - 1 - n * step).reverse()
}

function optionsFor(days: Days, width: number, onPoint: (day?: number) => void): UPlot.Options {
  const axis = {
    stroke: colour('--muted'),
    font: '12px system-ui, sans-serif',
    ticks: { show: false },
  }
  const bars = (name: string, share: number): UPlot.Series => ({
    fill: colour(name),
    width: 0,
    points: { show: false },
    paths: UPlot.paths.bars?.({ size: [share, 64 * share, 1] }) as UPlot.Series.PathBuilder,
  })
  return {
    width,
    height,
    padding: [12, 20, 0, 0],
    legend: { show: false },
    cursor: { y: false, points: { show: false }, drag: { x: false, y: false } },
    scales: {
      x: { time: false, range: [-0.5, days.length - 0.5] },
      y: { range: (_plot, _min, max) => [0, Math.max(1, 1.05 * max)] },
    },
    axes: [
      {
        ...axis,
        size: 28,
        grid: { show: false },
        splits: (plot) => labelledDays(days.length, plot.width),
        values: (_plot, places) =>
          places.map((at) => shortDay.format(new Date(days[at]?.date ?? 0))),
      },
      {
        ...axis,
        size: 48,
        space: 40,
        grid: { stroke: colour('--line'), width: 1 },
        values: (_plot, amounts) => amounts.map((amount) => shortMoney.format(amount)),
      },
    ],
    hooks: { setCursor: [(plot) => onPoint(plot.cursor.idx ?? undefined)] },
    // The refunds are narrower, so that they differ by more than their colour.
    series: [{}, bars('--accent', 0.75), bars('--refunds', 0.3)],
  }
}

export function SalesChart({ days }: { readonly days: Days }) {
  const place = useRef<HTMLDivElement>(null)
  const [pointed, setPointed] = useState<number>()
  useEffect(() => {
    const element = place.current as HTMLDivElement
    const amounts = (which: 'amount' | 'refunded'): number[] =>
      days.map((day) => Number(amountText(day[which].amount)))
    const plot = new UPlot(
      optionsFor(days, element.clientWidth, setPointed),
      [days.map((_, at) => at), amounts('amount'), amounts('refunded')],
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
  }, [days])
  const day = days[pointed ?? -1] ?? days.at(-1)
  return (
    <div class="stack tight" aria-hidden="true">
      <small class="muted">{settings.currency} per day</small>
      <div ref={place} class="chart" />
      {day && (
        <small class="reading">
          <strong>{day === days.at(-1) ? 'Today' : dayText(day.date)}:</strong>{' '}
          {moneyText(day.amount)} in {counted(day.purchases, 'purchase')}
          {day.refunded.amount > 0 && `, ${moneyText(day.refunded)} refunded`}
        </small>
      )}
    </div>
  )
}
