/**
 * `./agora bench network`: trade on five machines that are far apart, or lose packets. The command
 * makes the machines from network namespaces, and starts itself again on a sixth, as the clients.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { Command, InvalidArgumentError, Option } from 'commander'
import { seed } from '../../operations/demo/seed.ts'
import { assetPath } from '../../platform/assets.ts'
import { missingForHosts, runInside } from '../torture/cluster/namespaces.ts'
import { ignoreUsersSettings } from '../torture/cluster/settings.ts'
import { benchmark, measureAndReport, type Report, type Scope } from '../bench/benchmark.ts'
import { positive, positives, say, whole } from '../bench/command-line.ts'
import { Crowd } from '../bench/marketplace/crowd.ts'
import { mixes } from '../bench/marketplace/mixes.ts'
import { median } from '../bench/report.ts'
import { countsBetween, readCounts } from './counts.ts'
import { type Hosts, layout, type Link, startHosts } from './hosts.ts'
import { nameOf, type NetworkRun, reportOn } from './report.ts'

type NetworkFlags = {
  readonly roundTrips: readonly number[]
  readonly loss: readonly number[]
  readonly clients: number
  readonly seconds: number
  readonly warmUp: number
  /** The folder of the machines, in the process that runs among them. */
  readonly inside?: string
}

const EXIT_CANNOT_RUN = 2
/** Timeouts that follow round trips adapt to a new network within this time. */
const settleMs = 4_000
const pingEveryMs = 500

/** Resolves with the exit code: 1 after a failed call, an election or a new view. */
export async function runNetworkBench(words: readonly string[]): Promise<number> {
  const command = new Command('agora bench network')
    .description('Measure trade on five machines with delay and loss between them. Needs root.')
    .option('--round-trips <list>', 'ms between any two machines', positives, [1, 20, 60])
    .option('--loss <list>', 'percent of all packets, at each round trip', percentages, [0, 1])
    .option('--clients <n>', 'buyers, and as many sellers', positive, 3)
    .option('--seconds <n>', 'measured time on each network', positive, 35)
    .option('--warm-up <n>', 'seconds of trade before the first network', positive, 30)
    .addOption(new Option('--inside <folder>').hideHelp())
  benchmark(measure, command).action(async () => {
    const flags = command.opts<NetworkFlags>()
    if (flags.inside !== undefined) await measureAndReport(measure, flags)
    else process.exitCode = await startInside(words)
  })
  await command.parseAsync([...words], { from: 'user' })
  return Number(process.exitCode ?? 0)
}

function percentages(text: string): number[] {
  const values = text.split(',').map(whole)
  if (values.some((value) => value > 50)) throw new InvalidArgumentError('Expected 0 to 50.')
  return values
}

/** Resolves with the exit code. */
async function startInside(words: readonly string[]): Promise<number> {
  const missing = missingForHosts()
  if (missing !== undefined) {
    say(`./agora bench network needs ${missing}.`)
    return EXIT_CANNOT_RUN
  }
  ignoreUsersSettings()
  const bench = [process.execPath, assetPath('dist/launcher/main.js'), 'bench', 'network']
  return await runInside(layout.length, [...bench, ...words])
}

async function measure(flags: NetworkFlags, { signal, stops }: Scope): Promise<Report> {
  const { roundTrips, loss, clients, seconds, warmUp, inside = '' } = flags
  say('Starting a marketplace on five machines ...')
  const hosts = await startHosts(inside, signal)
  const { target } = hosts
  await seed({ ...target, servers: target.sellers })
  const crowd = new Crowd(target)
  stops.defer(() => crowd.close())
  say('Warming up ...')
  await crowd.gather(mixes.all, clients, signal)
  await crowd.run({ warmUpMs: warmUp * 1_000, measuredMs: 0, signal })
  const links = roundTrips.flatMap((roundTripMs) =>
    loss.map((lossPercent) => ({ roundTripMs, lossPercent })),
  )
  const runs: NetworkRun[] = []
  for (const link of links) {
    say(`${nameOf(link)} ...`)
    runs.push(await trade({ hosts, crowd, link, seconds, signal }))
  }
  return reportOn(runs, flags)
}

type Trade = {
  readonly hosts: Hosts
  readonly crowd: Crowd
  readonly link: Link
  readonly seconds: number
  readonly signal: AbortSignal
}

async function trade({ hosts, crowd, link, seconds, signal }: Trade): Promise<NetworkRun> {
  const before = await readCounts(hosts.replicas)
  const restore = await hosts.connectBy(link)
  const pingsMs: number[] = []
  const keepPinging = async (): Promise<void> => {
    const untilMs = performance.now() + seconds * 1_000
    while (performance.now() < untilMs && !signal.aborted) {
      pingsMs.push(await hosts.ping())
      await sleep(pingEveryMs)
    }
  }
  const measured = await crowd
    .run({ warmUpMs: settleMs, measuredMs: keepPinging, signal })
    .finally(restore)
  const counts = countsBetween(before, await readCounts(hosts.replicas))
  return { link, measuredRoundTripMs: median(pingsMs), measured, counts }
}
