/**
 * `./agora bench failures`: throughput and response time while nothing, two servers, a follower or
 * the leader fails. The conditions take turns, because the speed of a machine changes by the
 * minute.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { Command, Option } from 'commander'
import { seededRandom, shuffled } from '../../../common/random.ts'
import { untilWhole } from '../../../operations/cluster/status/problems.ts'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import { basePortOption, measureAndReport, type Report, type Scope } from '../benchmark.ts'
import { positive, positives, say, someOf } from '../command-line.ts'
import { runningTarget } from '../marketplace/cluster.ts'
import { Crowd } from '../marketplace/crowd.ts'
import { type MixName, mixes } from '../marketplace/mixes.ts'
import { besideHelp, besideOption } from '../marketplace/setups.ts'
import { openSides, type Side } from '../marketplace/turns.ts'
import { Recorder } from '../measure.ts'
import { describeMachine, titleOf } from '../report.ts'
import {
  type Condition,
  type ConditionName,
  conditions,
  refuseImpossible,
  type Scene,
} from './conditions.ts'
import { type FailureRun, formatFailures, formatGaps, missesOf, openPage } from './report.ts'
import { type FindVictim, localVictim, relayedVictims, type Victim } from './victim.ts'

type Flags = {
  readonly clients: readonly number[]
  readonly repeat: number
  readonly seconds: number
  readonly warmUp: number
  readonly basePort: number
  readonly fail: readonly ConditionName[]
  readonly writes?: boolean
  readonly beside?: readonly string[]
  readonly into?: string
  readonly dataDir?: string
  readonly relayed?: boolean
}

const conditionNames = Object.keys(conditions) as ConditionName[]
const settleMs = 1_000
const answersWithinMs = 10_000
/** For the calls that are still under way at the end of a run. */
const lastCallsMs = 60_000
const returnsWithinMs = 600_000

export function failuresBench(): Command {
  return new Command('failures')
    .description('Measure while nothing, two servers, a follower or the leader fails.')
    .option('--clients <list>', 'numbers of buyers, with as many sellers', positives, [1, 10, 100])
    .option('--repeat <n>', 'runs of each condition and number', positive, 10)
    .option('--seconds <n>', 'measured time of each run, from the failure on', positive, 5)
    .option('--warm-up <n>', 'seconds before the first run of each number', positive, 20)
    .option(
      '--fail <list>',
      `who is killed: some of ${conditionNames.join(', ')}`,
      someOf(conditionNames),
      ['nobody', 'servers', 'follower', 'leader'],
    )
    .option('--writes', "clients only write, and only buyers' answers end a gap")
    .addOption(besideOption().conflicts('dataDir'))
    .option(
      '--data-dir <folder>',
      'measure the running cluster of this folder; this adds items, buys, and kills its processes',
    )
    .addOption(
      new Option('--relayed', 'for run-bench.sh: see victim.ts').conflicts('into').hideHelp(),
    )
    .addHelpText('after', besideHelp)
    .addOption(basePortOption('the new cluster'))
    .option(
      '--into <page>',
      'put the table and the pictures into this page: docs/internals/performance.md',
    )
    .action((flags: Flags) => measureAndReport(measure, flags))
}

async function measure(flags: Flags, scope: Scope): Promise<Report> {
  const page = flags.into === undefined ? undefined : openPage(flags.into)
  const mix: MixName = flags.writes ? 'writes' : 'all'
  const findVictim = flags.relayed ? relayedVictims() : localVictim
  if (flags.dataDir !== undefined) await refuseUnfit(flags.dataDir, flags.fail)
  const sides = await openSides({ ...flags, ...(flags.writes && { items: 1_000 }) }, scope)
  const runs: FailureRun[] = []
  for (const count of flags.clients) {
    runs.push(...(await measureLoad(sides, { ...flags, mix, count, findVictim }, scope.signal)))
  }
  const own = runs.filter(({ side }) => side === 'this')
  // After the table is printed, so that an error in writing the page loses no result.
  scope.stops.defer(() => page?.write(own))
  const misses = missesOf(own)
  const which = flags.relayed ? 'Machine of the clients' : 'Machine'
  const machine = `${which} (${new Date().toISOString().slice(0, 10)}): ${describeMachine()}.`
  const paragraphs = [machine, formatFailures(own), ...formatGaps(runs), ...misses]
  return { paragraphs, isFailed: misses.length > 0 }
}

/** Throws unless the running marketplace is a demo that would survive these conditions. */
async function refuseUnfit(dataDir: string, wanted: readonly ConditionName[]): Promise<void> {
  const { cluster, sellers, buyers } = runningTarget(dataDir)
  refuseImpossible(wanted, { ...cluster.config, sellers, buyers })
  const { isWhole } = await untilWhole(() => readStatus(cluster), answersWithinMs)
  if (!isWhole)
    throw new Error('Nobody was killed, because a process is missing. See ./agora status.')
}

type Load = Flags & {
  readonly mix: MixName
  readonly count: number
  readonly findVictim: FindVictim
}

async function measureLoad(
  sides: readonly Side[],
  { count, fail, findVictim, mix, repeat, seconds, warmUp }: Load,
  signal: AbortSignal,
): Promise<FailureRun[]> {
  const load = `${count}+${count}`
  const random = seededRandom(count)
  // A change of price only reads in the customers group, and goes on while that orders nothing.
  const endsGap = (operation: string): boolean => mix !== 'writes' || operation.startsWith('buyer')
  const scenes = sides.map((side) => {
    return { ...side, crowd: new Crowd(side.target, new Recorder(undefined, endsGap)), random }
  })
  const runs: FailureRun[] = []
  for (const { name, cluster, crowd } of scenes) {
    say(`${titleOf({ load, side: name })}: warming up ...`)
    cluster?.resume()
    await crowd.gather(mixes[mix], count, signal)
    await crowd.run({ warmUpMs: warmUp * 1_000, measuredMs: 0, signal })
    await cluster?.pause()
  }
  for (let round = 1; round <= repeat; round += 1) {
    // A restarted process is slow at first. That must not always hit the same condition.
    const inTurn = shuffled(fail, random).map((name) => conditions[name])
    for (const scene of scenes) {
      scene.cluster?.resume()
      for (const condition of inTurn) {
        const summary = await measureOnce(condition, scene, {
          findVictim,
          forMs: seconds * 1_000,
          signal,
        })
        const figures = `${summary.callsPerSecond.toFixed(0)} calls/s, gap ${summary.longestGapMs.toFixed(0)} ms`
        const title = titleOf({ load, side: scene.name })
        say(`${title}, ${condition.name}, run ${round}: ${figures}`)
        runs.push({ load, side: scene.name, condition: condition.name, summary })
      }
      await scene.cluster?.pause()
    }
  }
  for (const { crowd } of scenes) crowd.close()
  return runs
}

type Once = {
  readonly findVictim: FindVictim
  readonly forMs: number
  readonly signal: AbortSignal
}

/** The victims die under load, at the start of the measured time, and stay down until its end. */
async function measureOnce(
  condition: Condition,
  scene: Scene,
  { findVictim, forMs, signal }: Once,
) {
  const { cluster } = scene.target
  const victims = (await condition.victims(scene)).map((name) =>
    findVictim(name, cluster.directory),
  )
  const tellAll = (order: (victim: Victim) => Promise<void>) => Promise.all(victims.map(order))
  await tellAll((victim) => victim.check())
  const killAndWait = async (): Promise<void> => {
    signal.throwIfAborted()
    await tellAll((victim) => victim.kill(forMs + lastCallsMs))
    await sleep(forMs, undefined, { signal })
  }
  const { summary, toTheEnd } = await scene.crowd
    .run({ warmUpMs: settleMs, measuredMs: killAndWait, signal })
    .finally(() => tellAll((victim) => victim.release()))
  const { all, errors, errorCount } = toTheEnd
  const { isWhole } = await untilWhole(() => readStatus(cluster), returnsWithinMs)
  if (isWhole) return { ...summary, all, errors, errorCount }
  throw new Error(`The marketplace has not recovered after "${condition.name}".`)
}
