/**
 * Measures features in a large and a small marketplace. They take turns, because the speed of a
 * machine changes by the minute, and each is paused while the other is measured.
 */
import { chmodSync, mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { messageOf } from '../../../common/errors.ts'
import { newScope } from '../benchmark.ts'
import { say } from '../command-line.ts'
import type { Size } from '../history/fill.ts'
import type { NewCluster } from '../marketplace/cluster.ts'
import { portsApart } from '../marketplace/turns.ts'
import { formatRatios, median } from '../report.ts'
import type { Figures, Row, Side } from './row.ts'

/** In each run, a row is called again and again for so long, and its median counts. */
const runMs = 100

export type Plan = Pick<Side, 'loadMs' | 'basePort'> & {
  readonly large: Size
  readonly small: Size
  readonly repeat: number
  readonly signal: AbortSignal
  /** Gets each row that has failed, and each figure that is beyond its bound. */
  readonly problems: string[]
}

type Feature<Own> = {
  readonly about: string
  /** Prepares what the rows need. It gives the same titles for each size. */
  readonly rows: (side: Own) => Row[] | Promise<Row[]>
}

/** Features that share their marketplaces. */
export type Stage = {
  readonly features: Readonly<Record<string, { readonly about: string }>>
  /** Resolves with the lines of the report for those of `names` that it has. */
  readonly measure: (names: readonly string[], plan: Plan) => Promise<string[][]>
}

type Pausable = Side & { readonly cluster?: NewCluster }

export function stage<Own extends Pausable>(
  sizes: readonly ('large' | 'small')[],
  open: (side: Side) => Promise<Own>,
  features: Readonly<Record<string, Feature<Own>>>,
): Stage {
  const measure: Stage['measure'] = async (names, plan) => {
    const chosen = Object.entries(features).filter(([name]) => names.includes(name))
    if (chosen.length === 0) return []
    await using scope = newScope(plan.signal)
    const sides: Own[] = []
    for (const size of sizes) {
      const folder = scope.stops.use(mkdtempDisposableSync(join(tmpdir(), 'agora-features-'))).path
      // PostgreSQL may run as another user.
      chmodSync(folder, 0o755)
      const basePort = plan.basePort + sides.length * portsApart
      const miss = (what: string): void => void plan.problems.push(`Missed: ${what}.`)
      const own = { isLarge: size === 'large', size: plan[size], basePort, scope, folder, miss }
      const side = await open({ ...plan, ...own })
      if (sizes.length > 1) await side.cluster?.pause()
      sides.push(side)
    }
    const lines: string[][] = []
    for (const [name, feature] of chosen) lines.push(...(await inTurns(name, feature, sides, plan)))
    return lines
  }
  return { features, measure }
}

async function inTurns<Own extends Pausable>(
  name: string,
  feature: Feature<Own>,
  sides: readonly Own[],
  { repeat, signal, problems }: Plan,
): Promise<string[][]> {
  /** By title, for each side, the figure of each run. */
  const series = new Map<string, number[][]>()
  const rowsOf = new Map<Own, Row[]>()
  // Round 0 warms up, and is the only one for the rows that run once.
  for (let round = 0; round <= repeat; round += 1) {
    for (const [place, side] of sides.entries()) {
      if (rowsOf.get(side)?.length === 0) continue
      say(`${name}, ${side.isLarge ? 'large' : 'small'}: run ${round} ...`)
      side.cluster?.resume()
      const again: Row[] = []
      for (const row of rowsOf.get(side) ?? (await feature.rows(side))) {
        const figures = await runOf(row).catch((error: unknown) => {
          signal.throwIfAborted()
          say(`${row.title}: ${messageOf(error)}`)
          problems.push(`Failed: ${name}, ${row.title}. ${messageOf(error)}`)
        })
        signal.throwIfAborted()
        if (figures && !row.isOnce) again.push(row)
        for (const [title, figure] of Object.entries(figures ?? {})) {
          const runs = series.getOrInsertComputed(title, () => sides.map(() => []))
          if (round > 0 || row.isOnce) runs[place]?.push(figure)
        }
      }
      rowsOf.set(side, again)
      if (sides.length > 1) await side.cluster?.pause()
    }
  }
  return [...series].map(([title, runs]) => [name, title, ...cellsOf(runs)])
}

async function runOf({ title, isOnce, measure }: Row): Promise<Figures> {
  const untilMs = performance.now() + runMs
  const tookMs: number[] = []
  do {
    const result = await measure()
    if (typeof result === 'number') tookMs.push(result)
    else return Object.fromEntries(Object.entries(result).map(([of, n]) => [`${title}: ${of}`, n]))
  } while (!isOnce && performance.now() < untilMs)
  return { [`${title}, ms`]: median(tookMs) }
}

function cellsOf([large = [], small = []]: readonly number[][]): string[] {
  const shown = (runs: readonly number[]): string => (runs.length > 0 ? rounded(median(runs)) : '')
  if (small.length === 0 && large.length > 1) {
    const range = [Math.min(...large), Math.max(...large)].map(rounded).join(' to ')
    return [`${shown(large)} (${range})`, '', '']
  }
  if (large.length === 0 || large.length !== small.length) return [shown(large), shown(small), '']
  const ratio = (median(large) / median(small)).toFixed(2)
  return [shown(large), shown(small), large.length > 1 ? formatRatios(large, small) : ratio]
}

const rounded = (figure: number): string =>
  figure.toFixed(figure >= 100 || Number.isInteger(figure) ? 0 : figure >= 2 ? 1 : 2)
