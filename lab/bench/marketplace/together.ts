/**
 * The option --together: loads marketplaces at the same time, and compares what a call costs them.
 * Whatever slows the machine then slows all of them, so the ratios vary less than those of turns.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Report, Scope } from '../benchmark.ts'
import { say } from '../command-line.ts'
import { type ProcessorUse, readMemoryMiB, totalMs } from '../processor-time.ts'
import { formatRatios, machineLine, median, table } from '../report.ts'
import { Crowd, clientsKind, type Measured } from './crowd.ts'
import { type Mix, type MixName, mixes } from './mixes.ts'
import { type MarketplaceFlags, openSides, type Side, titleOfLoad } from './turns.ts'

/** What one marketplace has used in one run. `perCall` is in ms, by kind of process. */
export type Cost = {
  readonly perCall: ProcessorUse
  readonly callsPerSecond: number
  readonly memoryMiB: number
  readonly errors: Readonly<Record<string, number>>
  readonly elections: number
}

/** The runs of one marketplace under one load. */
export type Series = { readonly name: string; readonly runs: Cost[] }

/**
 * The marketplaces first rest for this share of the warm-up. V8 shrinks the heap of a process that
 * has been quiet for some seconds, and without a rest the one that was started last would miss that.
 */
const restShare = 0.25

export async function measureTogether(flags: MarketplaceFlags, scope: Scope): Promise<Report> {
  if (flags.beside === undefined) {
    throw new Error('--together needs --beside. "--beside ." compares this build with itself.')
  }
  const report = await compareTogether(await openSides(flags, scope), flags, scope.signal)
  return { ...report, paragraphs: [machineLine(), ...report.paragraphs] }
}

export async function compareTogether(
  sides: readonly Side[],
  flags: MarketplaceFlags,
  signal: AbortSignal,
): Promise<Report> {
  say('Leaving them alone for a moment ...')
  await sleep(flags.warmUp * 1_000 * restShare, undefined, { signal })
  const paragraphs: string[] = []
  let isFailed = false
  for (const mix of flags.mix) {
    for (const clients of flags.clients) {
      const series = await measureLoad(sides, { ...flags, mix, clients }, signal)
      const problems = series.flatMap(problemsOf)
      isFailed ||= problems.length > 0
      const { counted = 'call' }: Mix = mixes[mix]
      paragraphs.push(`### ${titleOfLoad(mix, clients)}`, formatCosts(series, counted), ...problems)
    }
  }
  return { paragraphs, isFailed }
}

type Load = Pick<MarketplaceFlags, 'warmUp' | 'seconds' | 'repeat'> & {
  readonly mix: MixName
  readonly clients: number
}

async function measureLoad(
  sides: readonly Side[],
  { mix, clients, warmUp, seconds, repeat = 5 }: Load,
  signal: AbortSignal,
): Promise<Series[]> {
  const load = titleOfLoad(mix, clients)
  const all = await Promise.all(
    sides.map(async ({ name, target }) => {
      const processes = await target.processes()
      if (processes.length === 0) throw new Error('--together needs Linux, and replicas.')
      const crowd = new Crowd(target)
      await crowd.gather(mixes[mix], clients, signal)
      return { name, processes, crowd, runs: [] as Cost[] }
    }),
  )
  const run = (warmUpMs: number, measuredMs: number): Promise<Measured[]> =>
    Promise.all(all.map(({ crowd }) => crowd.run({ warmUpMs, measuredMs, signal })))
  say(`${load}: warming up ...`)
  await run(warmUp * 1_000, 0)
  for (let round = 1; round <= repeat; round += 1) {
    const measured = await run(1_000, seconds * 1_000)
    const figures = all.map(({ name, processes, runs }, side) => {
      const cost = costOf(measured[side] as Measured, mixes[mix], readMemoryMiB(processes))
      runs.push(cost)
      return `${name} ${totalMs(cost.perCall).toFixed(2)} ms`
    })
    say(`${load}, run ${round}: ${figures.join(', ')}`)
  }
  for (const { crowd } of all) crowd.close()
  return all
}

/** The clients are left out, because one process runs those of all marketplaces. */
export function costOf(measured: Measured, { counted }: Mix, memoryMiB: number): Cost {
  const { summary, toTheEnd, processorUse, elections } = measured
  const { calls = 0 } =
    counted === undefined
      ? summary
      : (summary.operations.find(({ operation }) => operation === counted) ?? {})
  const own = [...processorUse].filter(([kind]) => kind !== clientsKind)
  return {
    perCall: new Map(own.map(([kind, usedMs]) => [kind, usedMs / calls])),
    callsPerSecond: (summary.callsPerSecond * calls) / summary.calls,
    memoryMiB,
    errors: toTheEnd.errors,
    elections,
  }
}

/** The medians of each marketplace, and the ratios of the first one to each of the others. */
export function formatCosts(series: readonly Series[], counted: string): string {
  const row = (title: string, figure: (cost: Cost) => number, digits: number): string[] => {
    const all = series.map(({ runs }) => runs.map(figure))
    const [own = [], ...others] = all
    const medians = all.map((values) => median(values).toFixed(digits))
    return [title, ...medians, ...others.map((other) => formatRatios(own, other))]
  }
  // A kind that has used nothing has no ratio.
  const kinds = [...(series[0]?.runs[0]?.perCall.keys() ?? [])].filter((kind) =>
    series.every(({ runs }) => runs.every(({ perCall }) => perCall.get(kind))),
  )
  const names = series.map(({ name }) => name)
  return table(
    [`for each ${counted}`, ...names, ...names.slice(1).map((name) => `this : ${name}`)],
    [
      row('**processor ms**', ({ perCall }) => totalMs(perCall), 2),
      ...kinds.map((kind) => row(kind, ({ perCall }) => perCall.get(kind) ?? 0, 2)),
      row('**calls/s**', ({ callsPerSecond }) => callsPerSecond, 0),
      row('**memory (PSS), MiB**', ({ memoryMiB }) => memoryMiB, 0),
    ],
  )
}

function problemsOf({ name, runs }: Series): string[] {
  return runs.flatMap(({ errors, elections }, run) => {
    const counts = Object.entries({ ...errors, elections }).filter(([, count]) => count > 0)
    const listed = counts.map(([what, count]) => `${what}: ${count}`).join(', ')
    return listed === '' ? [] : [`Errors of ${name} in run ${run + 1}: ${listed}.`]
  })
}
