/**
 * `./agora bench history`: the mix `shop` in a marketplace that has traded for years, while its
 * replicas compare their rows, and in a new one. They are measured in turns.
 */
import { Command } from 'commander'
import { withDeadline } from '../../../../operations/cluster/office/calls.ts'
import { adminOf } from '../../../../operations/cluster/groups/present.ts'
import {
  type PlannedProcess,
  planCluster,
  replicaGroups,
} from '../../../../operations/cluster/plan.ts'
import { askReplica, readReplication } from '../../../../operations/cluster/status/status.ts'
import { seedGenerated } from '../../../../operations/demo/seed.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../../benchmark.ts'
import { positive, say } from '../../command-line.ts'
import { NewCluster, type Target } from '../../marketplace/cluster.ts'
import { measureLoad, portsApart, type Side } from '../../marketplace/turns.ts'
import { formatRuns, machineLine, sum, table } from '../../report.ts'
import { requireFillable, type Size, startFilled, withSizeOptions } from '../../history/fill.ts'

type Flags = Size &
  Readonly<Record<'newItems' | 'clients' | 'seconds' | 'warmUp' | 'repeat' | 'basePort', number>>

export function historyBench(): Command {
  const command = withSizeOptions(new Command('history'))
    .description('measure the mix "shop" after years of trade, while rows are compared')
    .option('--new-items <n>', 'items of the new marketplace', positive, 1_000)
    .option('--clients <n>', 'buyers', positive, 10)
    .option('--seconds <n>', 'measured time of each run', positive, 15)
    .option('--warm-up <n>', 'seconds before the first run', positive, 20)
    .option('--repeat <n>', 'runs in each marketplace', positive, 5)
    .addOption(basePortOption('the first cluster'))
  return benchmark(compare, command)
}

/** What one replica of a group has seen of the comparison in the measured time. */
type Watched = {
  readonly replica: PlannedProcess
  /** Of each run. Undefined: no pass was under way at its start or end. */
  readonly steps: (number | undefined)[]
  /** The steps of the pass at the end of the last run. */
  last?: number | undefined
}

async function compare(flags: Flags, scope: Scope): Promise<Report> {
  requireFillable(flags)
  const { signal } = scope
  say('Starting a new marketplace ...')
  const fresh = new NewCluster(scope)
  const target = await fresh.start(flags.basePort + portsApart)
  await seedGenerated({ ...target, servers: target.sellers }, flags.newItems, signal)
  await fresh.pause()

  const old = new NewCluster(scope)
  const filled = await startFilled(old, flags, signal)
  const watched = await beginPasses(filled)
  await old.pause()
  const sides: Side[] = [
    { name: 'this', target: filled, cluster: old, watch: (run) => countSteps(watched, run) },
    { name: 'new', target, cluster: fresh },
  ]
  // A step that falls due while its marketplace is paused would be over before the run begins.
  const runs = await measureLoad(sides, { ...flags, mix: 'shop', settleMs: 0 }, signal)
  old.resume()
  const passes = await describePasses(watched, flags.seconds * flags.repeat)
  const isCompared = watched.every(({ steps }) => !steps.includes(undefined))
  const hasTrouble = runs.some(({ summary, elections }) => summary.errorCount + elections > 0)
  const about = `This has ${flags.items} items, ${flags.orders} orders and ${flags.photos} photos.`
  return {
    paragraphs: [`${machineLine()} ${about}`, passes, formatRuns(runs)],
    isFailed: hasTrouble || !isCompared,
  }
}

async function beginPasses({ cluster: { config } }: Target): Promise<Watched[]> {
  const watched: Watched[] = []
  for (const group of replicaGroups(config)) {
    const admin = adminOf(config, group)
    await admin
      .compareRows({ inBackground: true }, withDeadline().deadline)
      .finally(() => admin.close())
    const replica = planCluster(config).find((plan) => plan.group === group.kind)
    if (replica !== undefined) watched.push({ replica, steps: [] })
  }
  return watched
}

async function countSteps(watched: readonly Watched[], run: Promise<unknown>): Promise<void> {
  const read = () =>
    Promise.all(
      watched.map(async ({ replica }) => {
        const { replication } = await readReplication(replica)
        return replication?.checkPass?.current?.steps
      }),
    )
  const before = await read()
  await run
  const after = await read()
  for (const [place, one] of watched.entries()) {
    const [from, to] = [one.last ?? before[place], after[place]]
    one.steps.push(from === undefined || to === undefined ? undefined : to - from)
    one.last = to
  }
}

/** A step's time includes waiting for a core, so the processor time is at most that. */
async function describePasses(watched: readonly Watched[], seconds: number): Promise<string> {
  const rows: string[][] = []
  for (const { replica, steps } of watched) {
    // Only now, because a replica whose metrics are read starts a timer.
    const { metrics } = await askReplica(replica, { metrics: true, timeoutMs: 30_000 })
    const figure = (name: string): number =>
      Number(
        new RegExp(`^agora_replica_state_hash_seconds_${name}\\S* (.+)`, 'm').exec(metrics)?.[1],
      )
    const stepSeconds = figure('sum') / figure('count')
    const share = (100 * stepSeconds * sum(steps.map((count) => count ?? 0))) / seconds
    const counts = steps.map((count) => count ?? 'no pass').join(', ')
    rows.push([replica.name, counts, (1_000 * stepSeconds).toFixed(0), share.toFixed(2)])
  }
  return table(['comparing rows', 'steps in each run', 'mean ms/step', '% of a core'], rows)
}
