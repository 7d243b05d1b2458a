/**
 * `./agora bench failures`: throughput and response time while nothing, two servers, a follower or
 * the leader fails. The conditions take turns, because the speed of a machine changes by the
 * minute.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { seededRandom, shuffled } from '../../../common/random.ts'
import { seed } from '../../../operations/demo/seed.ts'
import { killProcess } from '../../../operations/cluster/control/control.ts'
import { untilWhole } from '../../../operations/cluster/status/problems.ts'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import { basePortOption, measureAndReport, type Report, type Scope } from '../benchmark.ts'
import { positive, positives, say } from '../command-line.ts'
import { NewCluster, type Target } from '../marketplace/cluster.ts'
import { Crowd } from '../marketplace/crowd.ts'
import { mixes } from '../marketplace/mixes.ts'
import { describeMachine } from '../report.ts'
import { type Condition, conditions, type Scene } from './conditions.ts'
import { type FailureRun, formatFailures, missesOf, openPage } from './report.ts'

type Flags = {
  readonly clients: readonly number[]
  readonly repeat: number
  readonly seconds: number
  readonly warmUp: number
  readonly basePort: number
  readonly into?: string
}

const settleMs = 1_000
const returnsWithinMs = 600_000

export function failuresBench(): Command {
  return new Command('failures')
    .description('Measure while nothing, two servers, a follower or the leader fails.')
    .option('--clients <list>', 'numbers of buyers, with as many sellers', positives, [1, 10, 100])
    .option('--repeat <n>', 'runs of each condition and number', positive, 10)
    .option('--seconds <n>', 'measured time of each run, from the failure on', positive, 5)
    .option('--warm-up <n>', 'seconds before the first run of each number', positive, 20)
    .addOption(basePortOption('the new cluster'))
    .option(
      '--into <page>',
      'put the table and the pictures into this page: docs/internals/performance.md',
    )
    .action((flags: Flags) => measureAndReport(measure, flags))
}

async function measure(flags: Flags, scope: Scope): Promise<Report> {
  const page = flags.into === undefined ? undefined : openPage(flags.into)
  say('Starting a marketplace ...')
  const target = await new NewCluster(scope).start(flags.basePort)
  await seed({ ...target, servers: target.sellers })
  const runs: FailureRun[] = []
  for (const count of flags.clients) {
    runs.push(...(await measureLoad(target, count, flags, scope.signal)))
  }
  // After the table is printed, so that an error in writing the page loses no result.
  scope.stops.add(() => page?.write(runs))
  const misses = missesOf(runs)
  const machine = `Machine (${new Date().toISOString().slice(0, 10)}): ${describeMachine()}.`
  return { paragraphs: [machine, formatFailures(runs), ...misses], isFailed: misses.length > 0 }
}

async function measureLoad(target: Target, count: number, flags: Flags, signal: AbortSignal) {
  const load = `${count}+${count}`
  const scene = { target, crowd: new Crowd(target), random: seededRandom(count) }
  const runs: FailureRun[] = []
  say(`${load}: warming up ...`)
  await scene.crowd.gather(mixes.all, count, signal)
  await scene.crowd.run({ warmUpMs: flags.warmUp * 1_000, measuredMs: 0, signal })
  for (let round = 1; round <= flags.repeat; round += 1) {
    // A restarted process is slow at first. That must not always hit the same condition.
    for (const condition of shuffled(conditions, scene.random)) {
      const summary = await measureOnce(condition, scene, flags.seconds * 1_000, signal)
      const figures = `${summary.callsPerSecond.toFixed(0)} calls/s, ${summary.all.meanMs.toFixed(1)} ms`
      say(`${load}, ${condition.name}, run ${round}: ${figures}`)
      runs.push({ load, condition: condition.name, summary })
    }
  }
  scene.crowd.close()
  return runs
}

/** The victims die under load, at the start of the measured time, and stay down until its end. */
async function measureOnce(condition: Condition, scene: Scene, forMs: number, signal: AbortSignal) {
  const { cluster } = scene.target
  const victims = await condition.victims(scene)
  const killAndWait = (): Promise<void> => {
    for (const name of victims) killProcess(cluster.directory, name)
    return sleep(forMs, undefined, { signal })
  }
  const { summary, toTheEnd } = await scene.crowd.run({
    warmUpMs: settleMs,
    measuredMs: killAndWait,
    signal,
  })
  const { all, errors, errorCount } = toTheEnd
  for (const name of victims) cluster.directory.release(name)
  const { isWhole } = await untilWhole(() => readStatus(cluster), returnsWithinMs)
  if (isWhole) return { ...summary, all, errors, errorCount }
  throw new Error(`The marketplace has not recovered after "${condition.name}".`)
}
