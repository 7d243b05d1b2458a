/**
 * Measures marketplaces in turns, because the speed of a machine changes by the minute. All of them
 * are started first. While one is measured, the others are paused.
 */
import { seed, seedGenerated } from '../../../operations/demo/seed.ts'
import type { Report, Scope } from '../benchmark.ts'
import { say } from '../command-line.ts'
import { formatRuns, machineLine, type Run } from '../report.ts'
import { NewCluster, runningTarget, type Target } from './cluster.ts'
import { Crowd } from './crowd.ts'
import { type MixName, mixes } from './mixes.ts'
import { setupsOf } from './setups.ts'

export type MarketplaceFlags = {
  readonly clients: readonly number[]
  readonly mix: readonly MixName[]
  readonly items?: number
  readonly seconds: number
  readonly warmUp: number
  readonly repeat?: number
  readonly beside?: readonly string[]
  /** All marketplaces are loaded at once: see together.ts. */
  readonly together?: boolean
  readonly dataDir?: string
  readonly basePort: number
}

/** `cluster`: only if it has to make way for others. */
export type Side = {
  readonly name: string
  readonly target: Target
  readonly cluster?: NewCluster
}

/** A cluster uses ports up to 110 above its first, and from 1,080 to 1,200 above. Five fit in between. */
export const portsApart = 200
const sidesMax = 5

export async function measureInTurns(flags: MarketplaceFlags, scope: Scope): Promise<Report> {
  const sides = await openSides(flags, scope)
  const runs: Run[] = []
  for (const mix of flags.mix) {
    for (const clients of flags.clients) {
      runs.push(...(await measureLoad(sides, { ...flags, mix, clients }, scope.signal)))
    }
  }
  const isFailed = runs.some(({ summary, elections }) => summary.errorCount > 0 || elections > 0)
  return { paragraphs: [machineLine(), formatRuns(runs)], isFailed }
}

/** Those that take turns are paused. */
export async function openSides(
  flags: Pick<MarketplaceFlags, 'basePort' | 'beside' | 'dataDir' | 'items' | 'together'>,
  scope: Scope,
  setups = setupsOf(flags),
): Promise<Side[]> {
  const { signal } = scope
  if (flags.dataDir !== undefined) {
    const target = runningTarget(flags.dataDir)
    if (flags.items)
      await seedGenerated({ ...target, servers: target.sellers }, flags.items, signal)
    return [{ name: 'this', target }]
  }
  if (setups.length > sidesMax) throw new Error(`--beside takes at most ${sidesMax - 1} others.`)
  const sides: Side[] = []
  for (const setup of setups) {
    const { name, items } = setup
    say(`Starting a marketplace (${name}) ...`)
    const cluster = new NewCluster(scope, setup)
    const target = await cluster.start(flags.basePort + sides.length * portsApart)
    const sellers = { ...target, servers: target.sellers }
    await (items === undefined ? seed(sellers) : seedGenerated(sellers, items, signal))
    const takesTurns = setups.length > 1 && !flags.together
    if (takesTurns) await cluster.pause()
    sides.push({ name, target, ...(takesTurns && { cluster }) })
  }
  return sides
}

type Load = Omit<MarketplaceFlags, 'mix' | 'clients'> & {
  readonly mix: MixName
  readonly clients: number
}

export function titleOfLoad(mix: MixName, clients: number): string {
  return `${mix}, ${'seller' in mixes[mix] ? clients : 0}+${clients}`
}

async function measureLoad(
  sides: readonly Side[],
  options: Load,
  signal: AbortSignal,
): Promise<Run[]> {
  const { mix, clients, warmUp, seconds, repeat = sides.length > 1 ? 5 : 1 } = options
  const load = titleOfLoad(mix, clients)
  const turns = sides.map((side) => ({ ...side, crowd: new Crowd(side.target) }))
  const runs: Run[] = []
  for (const { name, cluster, crowd } of turns) {
    say(`${load}, ${name}: warming up ...`)
    cluster?.resume()
    await crowd.gather(mixes[mix], clients, signal)
    await crowd.run({ warmUpMs: warmUp * 1_000, measuredMs: 0, signal })
    await cluster?.pause()
  }
  for (let round = 1; round <= repeat; round += 1) {
    for (const { name, cluster, crowd } of turns) {
      cluster?.resume()
      const measured = await crowd.run({ warmUpMs: 1_000, measuredMs: seconds * 1_000, signal })
      await cluster?.pause()
      say(`${load}, ${name}, run ${round}: ${measured.summary.callsPerSecond.toFixed(0)} calls/s`)
      runs.push({ load, side: name, ...measured })
    }
  }
  for (const { crowd } of turns) crowd.close()
  return runs
}
