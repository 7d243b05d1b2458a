/** Throughput and latency of all groups in the minute before the shown moment. */
import { computed } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import UPlot, { type AlignedData } from 'uplot'
import 'uplot/dist/uPlot.min.css'
import { colourOf } from './member.ts'
import { groupOf } from './story/steps.ts'
import { events, firstMs, groups, momentMs, story } from './timeline.ts'

const seconds = Array.from({ length: 60 }, (_, place) => place - 60)
const shownSecond = computed(() => Math.floor(momentMs.value / 1_000))

/** For each group and each whole second. Null: the page did not watch yet. */
const totals = computed(() => {
  const now = shownSecond.value
  const loads = events.peek().filter((event) => event.kind === 'load')
  return groups.map((group) => {
    const sums = seconds.map((ago) =>
      (now + ago + 1) * 1_000 < firstMs.peek() ? null : { writes: 0, writesMs: 0 },
    )
    for (const { process, atMs, writes, writesMs } of loads) {
      const sum =
        groupOf(process) === group && sums[Math.floor(atMs / 1_000) - now + seconds.length]
      if (!sum) continue
      sum.writes += writes
      sum.writesMs += writesMs
    }
    return sums
  })
})

export function Charts() {
  const all = totals.value
  return (
    <>
      <Chart
        title="Writes per second"
        lines={all.map((sums) => sums.map((sum) => sum?.writes ?? null))}
      />
      <Chart
        title="Milliseconds per write"
        lines={all.map((sums) =>
          sums.map((sum) => (sum?.writes ? sum.writesMs / sum.writes : null)),
        )}
      />
    </>
  )
}

const colour = (name: string) => () =>
  getComputedStyle(document.documentElement).getPropertyValue(name)
const height = 120

/** A line at each moment when writes had to stop. */
function markFailures(plot: UPlot): void {
  const { ctx: canvas, bbox } = plot
  canvas.fillStyle = colour('--bad')()
  for (const { tone, atMs } of story.peek()) {
    const second = atMs / 1_000 - shownSecond.peek()
    if (tone !== 'bad' || second < -seconds.length || second > 0) continue
    canvas.fillRect(plot.valToPos(second, 'x', true), bbox.top, devicePixelRatio, bbox.height)
  }
}

function Chart({ title, lines }: { readonly title: string; readonly lines: (number | null)[][] }) {
  const place = useRef<HTMLDivElement>(null)
  const plot = useRef<UPlot | undefined>(undefined)
  useEffect(() => {
    const element = place.current as HTMLDivElement
    const axis = {
      stroke: colour('--muted'),
      grid: { stroke: colour('--line'), width: 1 },
      ticks: { show: false },
    }
    const line = (name: string, dash: number[]) => ({
      stroke: colour(name),
      width: 2,
      dash,
      points: { show: true, size: 3 },
    })
    const options: UPlot.Options = {
      width: element.clientWidth,
      height,
      legend: { show: false },
      cursor: { show: false },
      scales: {
        x: { time: false, range: [-60, 0] },
        y: { range: (_plot, _min, max) => [0, Math.max(4, 1.1 * max)] },
      },
      axes: [
        { ...axis, size: 28, values: (_plot, ticks) => ticks.map((tick) => `${tick} s`) },
        axis,
      ],
      hooks: { draw: [markFailures] },
      series: [
        {},
        ...groups.map((group) => line(`--${group}`, group === 'customers' ? [6, 3] : [])),
      ],
    }
    const made = new UPlot(options, [[], ...groups.map(() => [])], element)
    plot.current = made
    const sizes = new ResizeObserver(() => made.setSize({ width: element.clientWidth, height }))
    sizes.observe(element)
    const isDark = matchMedia('(prefers-color-scheme: dark)')
    isDark.onchange = () => made.redraw()
    return () => {
      isDark.onchange = null
      sizes.disconnect()
      made.destroy()
    }
  }, [])
  useEffect(() => plot.current?.setData([seconds, ...lines] as AlignedData), [lines])
  return (
    <section class="card stack tight" aria-label={title}>
      <div class="row spread">
        <h2>{title}</h2>
        <small class="row keys">
          {groups.map((group, at) => (
            <span key={group} class={`key ${group}`} style={colourOf(group)}>
              {group}{' '}
              <strong class="figure">
                {lines[at]
                  ?.slice(-3)
                  .findLast((value) => value !== null)
                  ?.toFixed(0) ?? '–'}
              </strong>
            </span>
          ))}
        </small>
      </div>
      <div ref={place} aria-hidden="true" />
    </section>
  )
}
