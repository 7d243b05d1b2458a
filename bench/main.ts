/**
 * `./agora bench`: measures a running cluster, or a new one, with different numbers of clients, and
 * prints Markdown. The subcommands measure one replicated group alone.
 */
import { Command, Option } from 'commander'
import { processEnvironment } from '../platform/config.ts'
import { broadcastBench } from './broadcast.ts'
import { positive, positives, say, untilInterrupted, writeReport } from './command-line.ts'
import { withCluster } from './marketplace/cluster.ts'
import { measureClients, type Target } from './marketplace/run.ts'
import { raftBench } from './raft.ts'
import { describeMachine, formatComparisons, formatRuns, type Run } from './report.ts'

type MarketplaceFlags = {
  readonly clients: readonly number[]
  readonly seconds: number
  readonly warmUp: number
  readonly repeat: number
  readonly beside?: 'postgres'
  readonly dataDir?: string
  readonly basePort: number
  readonly out?: string
}

/** Resolves with the exit code: 1 when any call failed or an election took place. */
export async function runBench(words: readonly string[]): Promise<number> {
  const program = new Command('agora bench')
    .description('Measure the whole marketplace with concurrent sellers and buyers.')
    .option(
      '--clients <list>',
      'numbers of sellers; there are as many buyers',
      positives,
      [1, 10, 100],
    )
    .option('--seconds <n>', 'measured time of each run', positive, 15)
    .option(
      '--warm-up <n>',
      'seconds before each run; 19 processes need time to compile their code',
      positive,
      20,
    )
    .option('--repeat <n>', 'runs of each number of clients', positive, 1)
    .addOption(
      new Option(
        '--beside <engine>',
        'compare with a marketplace on the PostgreSQL of DATABASE_URL',
      )
        .choices(['postgres'])
        .conflicts('dataDir'),
    )
    .option(
      '--data-dir <folder>',
      'measure the running cluster of this folder; this adds items to it, and buys its stock',
    )
    .option('--base-port <port>', 'first port of a new cluster', positive, 15_000)
    .option('--out <file>', 'write the report to this file as well')
    .enablePositionalOptions()
    .action(async (flags: MarketplaceFlags) => {
      process.exitCode = await untilInterrupted((signal) => measureMarketplace(flags, signal))
    })
    .addCommand(raftBench())
    .addCommand(broadcastBench())
  await program.parseAsync([...words], { from: 'user' })
  return Number(process.exitCode ?? 0)
}

async function measureMarketplace(flags: MarketplaceFlags, signal: AbortSignal): Promise<number> {
  const { runs, text } = await (flags.beside ? compareEngines : measureAlone)(flags, signal)
  writeReport(`Machine: ${describeMachine()}.\n\n${text}\n`, flags.out)
  return runs.some(({ summary, elections }) => summary.errorCount > 0 || elections > 0) ? 1 : 0
}

type Report = { readonly runs: readonly Run[]; readonly text: string }

async function measureAlone(flags: MarketplaceFlags, signal: AbortSignal): Promise<Report> {
  const runs: Run[] = []
  await withCluster({ ...flags, settings: {}, signal }, async (target) => {
    for (const clients of flags.clients) {
      for (let round = 1; round <= flags.repeat; round += 1) {
        const suffix = flags.repeat > 1 ? `, run ${round}` : ''
        runs.push(await measureOnce(target, flags, { clients, suffix, signal }))
      }
    }
  })
  return { runs, text: formatRuns(runs) }
}

/** An empty value overrides .env, and selects the default. */
const engineSettings = {
  replicas: { CUSTOMERS_ENGINE: '', PRODUCTS_ENGINE: '', DATABASE_URL: '' },
  postgres: { CUSTOMERS_ENGINE: 'postgres', PRODUCTS_ENGINE: 'postgres' },
}

/** The engines take turns, each time with a new cluster. An idle one would slow the other down. */
async function compareEngines(flags: MarketplaceFlags, signal: AbortSignal): Promise<Report> {
  if (!processEnvironment().DATABASE_URL) {
    throw new Error('--beside postgres needs DATABASE_URL. See docs/own-postgresql.md.')
  }
  const runs: Run[] = []
  const comparisons = flags.clients.map((clients) => ({
    clients,
    replicas: [] as number[],
    postgres: [] as number[],
  }))
  for (let round = 1; round <= flags.repeat; round += 1) {
    for (const engine of ['postgres', 'replicas'] as const) {
      const suffix = `, ${engine}, run ${round}`
      await withCluster({ ...flags, settings: engineSettings[engine], signal }, async (target) => {
        for (const { clients, [engine]: speeds } of comparisons) {
          const run = await measureOnce(target, flags, { clients, suffix, signal })
          runs.push(run)
          speeds.push(run.summary.callsPerSecond)
        }
      })
    }
  }
  return { runs, text: `${formatComparisons(comparisons)}\n\n${formatRuns(runs)}` }
}

async function measureOnce(
  target: Target,
  { seconds, warmUp }: MarketplaceFlags,
  { clients, suffix, signal }: { clients: number; suffix: string; signal: AbortSignal },
): Promise<Run> {
  say(`${clients}+${clients} clients${suffix}, ${seconds} s ...`)
  const times = { warmUpMs: warmUp * 1_000, measuredMs: seconds * 1_000 }
  const measured = await measureClients(target, { clients, ...times, signal })
  return { title: `${clients}+${clients}${suffix}`, ...measured }
}
