/** Times the same calls in a large marketplace and in a small one. Each is paused for the other. */
import type { Environment } from '../../../platform/config-reader.ts'
import type { Scope } from '../benchmark.ts'
import { say } from '../command-line.ts'
import { formatRatios, median } from '../report.ts'
import { NewCluster } from './cluster.ts'

export const smallestFlags = '--customers 1 --products 1 --sellers 1 --buyers 1'.split(' ')

export function newSmallestCluster(scope: Scope, settings: Environment = {}): NewCluster {
  return new NewCluster(scope, {
    flags: smallestFlags,
    // A comparison of all rows would slow down some runs of the large marketplace.
    settings: { GROUP_CHECK_INTERVAL_MS: '0', ...settings },
  })
}

export type Probe<Side> = {
  readonly title: string
  /** Makes the calls once, and resolves with their time in milliseconds. */
  readonly time: (side: Side) => Promise<number>
}

/**
 * A row for each probe: its title, its median time on each side, and their ratio. Both clusters are
 * paused before and afterwards. With `isCold`, no round warms them up.
 */
export async function timeInTurns<Side extends { readonly cluster: NewCluster }>(
  sides: readonly [large: Side, small: Side],
  probes: readonly Probe<Side>[],
  { calls, repeat, isCold }: Readonly<Record<'calls' | 'repeat', number> & { isCold?: boolean }>,
): Promise<string[][]> {
  const runsMs = probes.map((): [number[], number[]] => [[], []])
  for (let round = isCold ? 1 : 0; round <= repeat; round += 1) {
    say(round === 0 ? 'Warming up ...' : `Run ${round} ...`)
    for (const [number, side] of sides.entries()) {
      side.cluster.resume()
      for (const [place, { time }] of probes.entries()) {
        const tookMs: number[] = []
        for (let call = 0; call < calls; call += 1) tookMs.push(await time(side))
        if (round > 0) runsMs[place]?.[number]?.push(median(tookMs))
      }
      await side.cluster.pause()
    }
  }
  return probes.map(({ title }, place) => {
    const [own = [], other = []] = runsMs[place] ?? []
    return [title, median(own).toFixed(1), median(other).toFixed(1), formatRatios(own, other)]
  })
}
