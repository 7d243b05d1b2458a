/** `./agora bench spike`: a rush for one item, first without faults, then while a server dies. */
import { Command } from 'commander'
import { killProcess } from '../../../operations/cluster/control/control.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import { generousLimits } from '../../../operations/cluster/generous-limits.ts'
import { NewCluster } from '../marketplace/cluster.ts'
import { machineLine, table } from '../report.ts'
import { lowerPriority } from '../features/load/priority.ts'
import { runSpike, type SpikeResult } from '../marketplace/spike.ts'

type SpikeFlags = Readonly<
  Record<'purchases' | 'premiumEvery' | 'units' | 'seconds' | 'basePort', number>
>

export function spikeBench(): Command {
  const command = new Command('spike')
    .description('measure the queue: many buyers want one item at once, and a server dies')
    .option('--purchases <n>', 'each by another buyer', positive, 2_000)
    .option('--premium-every <n>', '5: every fifth buyer is premium', positive, 5)
    .option('--units <n>', 'of the item', positive, 500)
    .option('--seconds <n>', 'in which all purchases are sent', positive, 10)
    .addOption(basePortOption())
  return benchmark(measure, command)
}

const header = [
  'spike',
  'sold',
  'charged',
  'still held',
  'sold out',
  'other answers',
  'refused for overload',
  'median wait, premium, s',
  'standard, s',
  'premium : standard',
  'longest, s',
  'sent within, s',
]

/** Fails if a unit, a payment or a buyer was not treated as promised. */
async function measure(flags: SpikeFlags, scope: Scope): Promise<Report> {
  const { purchases, premiumEvery, units, seconds } = flags
  const options = { purchases, premiumEvery, units, withinMs: seconds * 1_000 }
  // The usual limits, although all buyers have one address. Only their passwords are cheap.
  const usual = Object.fromEntries(Object.keys(generousLimits).map((name) => [name, '']))
  const settings = { ...usual, ARGON2_MEMORY_KIB: '1024' }
  const target = await new NewCluster(scope, { settings }).start(flags.basePort)
  const { cluster } = target
  await lowerPriority(await target.processes())
  say('Warming up: the processes need time to compile their code ...')
  await runSpike(cluster, { ...options, purchases: 800, units: 600, withinMs: 4_000 })
  const faults = {
    'no fault': undefined,
    'buyer-1 dies halfway': () => killProcess(cluster.directory, 'buyer-1'),
  }
  const rows: string[][] = []
  let isKept = true
  for (const [name, halfway] of Object.entries(faults)) {
    scope.signal.throwIfAborted()
    say(`Spike: ${name} ...`)
    const result = await runSpike(cluster, { ...options, halfway })
    const { sold, charged, held, overloaded, outcomes } = result
    isKept &&= sold === Math.min(units, purchases) && charged === sold && held + overloaded === 0
    isKept &&= sold + (outcomes.OUT_OF_STOCK ?? 0) === purchases
    rows.push([name, ...cellsOf(result)])
  }
  return { paragraphs: [machineLine(), table(header, rows)], isFailed: !isKept }
}

function cellsOf(result: SpikeResult): string[] {
  const { sold, charged, held, overloaded, medianMs, longestMs } = result
  const { completed: _, OUT_OF_STOCK: soldOut = 0, ...others } = result.outcomes
  const seconds = (ms: number): string => (ms / 1_000).toFixed(1)
  return [
    ...[sold, charged, held, soldOut].map(String),
    Object.entries(others)
      .map(([code, count]) => `${count} ${code}`)
      .join(', ') || '0',
    String(overloaded),
    seconds(medianMs.premium),
    seconds(medianMs.standard),
    (medianMs.premium / medianMs.standard).toFixed(2),
    seconds(longestMs),
    seconds(result.sentWithinMs),
  ]
}
