/** `./agora bench overload`: the peak, then several times as many calls, then a light load again. */
import process from 'node:process'
import { Command } from 'commander'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import { groupBy } from '../../../common/group-by.ts'
import { seedGenerated } from '../../../operations/demo/seed.ts'
import { readOrEmpty } from '../../../platform/missing-files.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, positives, say, whole } from '../command-line.ts'
import { NewCluster, type Target } from '../marketplace/cluster.ts'
import { type ProcessorUse, readProcessorUse, totalMs, usedBetween } from '../processor-time.ts'
import { formatRatios, machineLine, median, table } from '../report.ts'
import { HELD_BACK, NO_ANSWER } from '../features/load/connections.ts'
import {
  Load,
  latencyOf,
  type Outcome,
  successesPerSecond,
  usualAfterMs,
} from '../features/load/loads.ts'
import { isSuccess, Shoppers } from '../features/load/shoppers.ts'

type OverloadFlags = { readonly clients: readonly number[] } & Readonly<
  Record<'times' | 'seconds' | 'timeout' | 'warmUp' | 'repeat' | 'connections' | 'basePort', number>
>

const items = 1_000
const bars = { shareOfPeak: 0.8, usualAfterMs: 5_000 }
/** The light load, as a share of the peak. */
const lightShare = 0.2
const lightMs = { before: 2_000, after: bars.usualAfterMs + 2_000 }

export function overloadBench(): Command {
  const command = new Command('overload')
    .description('measure the mix "shop" at several times its peak rate, and afterwards')
    .option('--times <n>', 'the offered rate, as a multiple of the peak', positive, 5)
    .option('--clients <list>', 'closed loops; the fastest gives the peak', positives, [100, 300])
    .option('--seconds <n>', 'of the overload, and of each closed loop', positive, 20)
    .option('--timeout <seconds>', 'after which a client gives up', positive, 3)
    .option(
      '--connections <n>',
      'kept open to each server; more are opened as needed',
      whole,
      1_500,
    )
    .option('--warm-up <n>', 'seconds before the first pair', positive, 20)
    .option('--repeat <n>', 'pairs of peak and overload', positive, 5)
    .addOption(basePortOption())
  return benchmark(measure, command)
}

type Phase = {
  readonly outcomes: readonly Outcome[]
  readonly perSecond: number
  readonly durationMs: number
  readonly use: ProcessorUse
}
type Round = {
  /** One for each number of clients. */
  readonly loops: readonly Phase[]
  readonly overload: Phase
  readonly usualAfterMs: number
  readonly upsets: readonly number[]
}
type Pair = Round & { readonly peak: Phase }

/** Fails if the median misses a bar, or if a group took the overload for a failure. */
async function measure(flags: OverloadFlags, scope: Scope): Promise<Report> {
  const { signal, stops } = scope
  say('Starting a marketplace ...')
  const settings = { ARGON2_MEMORY_KIB: '1024', PAYMENT_APPROVAL_RATE: '1' }
  const target = await new NewCluster(scope, { settings }).start(flags.basePort)
  await seedGenerated({ ...target, servers: target.sellers }, items, signal)
  const shoppers = new Shoppers(target.buyers)
  const load = new Load(shoppers, flags.timeout * 1_000, signal)
  stops.add(() => shoppers.close())
  stops.add(() => load.stop())
  say('Warming up ...')
  await shoppers.gather(target.buyers, signal)
  await warmUp(load, flags)
  const rounds: Round[] = []
  while (rounds.length < flags.repeat) {
    await shoppers.openConnections(flags.connections)
    const round = await measureRound(load, target, flags)
    const rate = ({ perSecond }: Phase): string => perSecond.toFixed(0)
    const [closed, served] = [round.loops.map(rate).join(' and '), rate(round.overload)]
    say(`Pair ${rounds.push(round)}: ${closed} calls/s in closed loops, ${served} under overload`)
  }
  const pairs = withPeaks(rounds)
  const rates = (phase: 'peak' | 'overload') => pairs.map((pair) => pair[phase].perSecond)
  const share = median(pairs.map(({ peak, overload }) => overload.perSecond / peak.perSecond))
  const afterMs = median(pairs.map((pair) => pair.usualAfterMs))
  const isUpset = pairs.some(({ upsets }) => upsets.some((count) => count > 0))
  return {
    paragraphs: [
      machineLine(),
      `Successful calls at ${flags.times} times the peak rate, against the peak: ` +
        `${formatRatios(rates('overload'), rates('peak'))}.`,
      table(header, pairs.map(cellsOf)),
      ...(pairs.every(({ peak }) => peak.use.size > 0) ? [formatUse(pairs)] : []),
    ],
    isFailed: share < bars.shareOfPeak || afterMs > bars.usualAfterMs || isUpset,
  }
}

/** Uses one number of clients for all rounds. Taking each round's best loop would favour noise. */
function withPeaks(rounds: readonly Round[]): Pair[] {
  const candidates = (rounds[0]?.loops ?? []).map((_, place) =>
    rounds.flatMap((round) => (round.loops[place] ? { ...round, peak: round.loops[place] } : [])),
  )
  const rateOf = (pairs: readonly Pair[]): number => median(pairs.map(({ peak }) => peak.perSecond))
  return candidates.reduce((best, one) => (rateOf(one) > rateOf(best) ? one : best))
}

/** Also the code that refuses calls. */
async function warmUp(load: Load, { clients, times, warmUp }: OverloadFlags): Promise<void> {
  const durationMs = warmUp * 1_000
  const outcomes = await load.closedLoop(Math.min(...clients), durationMs)
  await load.openLoop(times * successesPerSecond(outcomes, durationMs), durationMs / 2)
  await load.answered()
}

async function measureRound(load: Load, target: Target, flags: OverloadFlags): Promise<Round> {
  const processes = await target.processes()
  if (processes.length > 0) processes.push({ kind: 'clients', pid: process.pid })
  const run = async (durationMs: number, offer: () => Promise<Outcome[]>): Promise<Phase> => {
    const before = readProcessorUse(processes)
    const outcomes = await offer()
    const use = usedBetween(before, readProcessorUse(processes))
    return { outcomes, perSecond: successesPerSecond(outcomes, durationMs), durationMs, use }
  }
  const overloadMs = flags.seconds * 1_000
  const loops: Phase[] = []
  for (const clients of flags.clients) {
    // As long as the overload. A short loop can miss the writes that keep the sessions alive.
    loops.push(await run(overloadMs, () => load.closedLoop(clients, overloadMs)))
    await load.answered()
  }
  const peak = loops.reduce((best, one) => (one.perSecond > best.perSecond ? one : best))
  const upsetsBefore = await countUpsets(target)
  const usual = await load.openLoop(lightShare * peak.perSecond, lightMs.before)
  const offered = flags.times * peak.perSecond
  const overload = await run(overloadMs, () => load.openLoop(offered, overloadMs))
  const after = await load.openLoop(lightShare * peak.perSecond, lightMs.after)
  await load.answered()
  const upsets = (await countUpsets(target)).map((count, at) => count - (upsetsBefore[at] ?? 0))
  return { loops, overload, usualAfterMs: usualAfterMs(after, latencyOf(usual).p50Ms), upsets }
}

/** So far: elections, changes of view, and how often a server has taken a replica for failed. */
async function countUpsets({ cluster, elections }: Target): Promise<number[]> {
  const status = await readStatus(cluster)
  const views = status.map(({ replication }) => replication?.protocolDetails.promised)
  const numbers = views.map((view) => Number.parseInt(String(view), 10) || 0)
  const logs = status.map(({ name }) => readOrEmpty(cluster.directory.logPath(name)))
  const failures = logs.join('').split('a replica has failed').length - 1
  return [await elections(), Math.max(...numbers), failures]
}

const header = [
  'peak, calls/s',
  'overload, calls/s',
  'p50 ms',
  'p99 ms',
  'refused',
  'held back',
  'no answer',
  'other',
  'sent late, most ms',
  'usual after, s',
  'elections',
  'new views',
  'replicas given up',
]

function cellsOf({ peak, overload, usualAfterMs, upsets }: Pair): string[] {
  const { outcomes } = overload
  const { p50Ms, p99Ms } = latencyOf(outcomes)
  const failed = groupBy(
    outcomes.filter(({ status }) => !isSuccess(status)),
    ({ status }) => status,
  )
  const expected = [503, HELD_BACK, NO_ANSWER]
  const others = [...failed].filter(([status]) => !expected.includes(status))
  return [
    ...[peak.perSecond, overload.perSecond, p50Ms, p99Ms].map((figure) => figure.toFixed(0)),
    ...expected.map((status) => percent((failed.get(status)?.length ?? 0) / outcomes.length)),
    others.map(([status, { length }]) => `${length} × ${status}`).join(', ') || '0',
    outcomes.reduce((most, { lateMs }) => Math.max(most, lateMs), 0).toFixed(0),
    usualAfterMs === Infinity ? 'not yet' : (usualAfterMs / 1_000).toFixed(1),
    ...upsets.map(String),
  ]
}

/** What the buyer servers use beyond their share at the peak is spent on refusals. */
function formatUse(pairs: readonly Pair[]): string {
  const kinds = [...(pairs[0]?.peak.use.keys() ?? [])]
  const cells = (kind: string, phases: readonly Phase[]): string[] => {
    const usedMs = ({ use }: Phase): number => use.get(kind) ?? 0
    const successes = (one: Phase): number => (one.perSecond * one.durationMs) / 1_000
    return [
      percent(median(phases.map((one) => usedMs(one) / totalMs(one.use)))),
      median(phases.map((one) => usedMs(one) / successes(one))).toFixed(2),
    ]
  }
  const [peaks, overloads] = [pairs.map(({ peak }) => peak), pairs.map(({ overload }) => overload)]
  return table(
    ['processes', 'share, peak', 'ms/success', 'share, overload', 'ms/success'],
    kinds.map((kind) => [kind, ...cells(kind, peaks), ...cells(kind, overloads)]),
  )
}

const percent = (share: number): string => `${(100 * share).toFixed(1)} %`
