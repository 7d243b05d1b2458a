/**
 * `./agora bench`: measures a running cluster, or a new one, with different numbers of clients, and
 * prints Markdown. The subcommands measure an idle cluster, or one part alone.
 */
import { Command } from 'commander'
import { broadcastBench } from './broadcast.ts'
import { frontPageBench } from './front-page.ts'
import { basePortOption, benchmark, type Report, type Scope } from './benchmark.ts'
import { positive, positives, someOf } from './command-line.ts'
import { failuresBench } from './failures/command.ts'
import { victimCommand } from './failures/victim.ts'
import { featuresBench } from './features/command.ts'
import { idleBench } from './marketplace/idle.ts'
import { type MixName, mixes } from './marketplace/mixes.ts'
import { besideHelp, besideOption } from './marketplace/setups.ts'
import { measureTogether } from './marketplace/together.ts'
import { type MarketplaceFlags, measureInTurns } from './marketplace/turns.ts'
import { raftBench } from './raft.ts'
import { relevanceBench } from './relevance.ts'

const mixNames = Object.keys(mixes) as MixName[]
const mixHelp = [
  '\n--mix takes:',
  ...mixNames.map((name) => `  ${name.padEnd(8)}${mixes[name].about}`),
]

/** Resolves with the exit code: 1 when any call failed or an election took place. */
export async function runBench(words: readonly string[]): Promise<number> {
  const program = new Command('agora bench')
    .description('Measure the whole marketplace with concurrent sellers and buyers.')
    .option(
      '--clients <list>',
      'numbers of buyers; a mix with sellers has as many of them',
      positives,
      [1, 10, 100],
    )
    .option('--seconds <n>', 'measured time of each run', positive, 15)
    .option(
      '--warm-up <n>',
      'seconds before the first run; 19 processes need time to compile their code',
      positive,
      20,
    )
    .option('--repeat <n>', 'runs of each load (default: 1, or 5 with --beside)', positive)
    .option('--mix <list>', 'what the clients do; see below', someOf(mixNames), ['all'])
    .option(
      '--items <n>',
      'begin with this many generated items, not with the demo items',
      positive,
    )
    .addOption(besideOption().conflicts('dataDir'))
    .option('--together', 'with --beside: load all at once, and compare processor time and memory')
    .option(
      '--data-dir <folder>',
      'measure the running cluster of this folder; this adds items to it, and buys its stock',
    )
    .addOption(basePortOption('a new cluster'))
    .addHelpText('after', `${mixHelp.join('\n')}\n${besideHelp}`)
    .addHelpText('after', '\n./agora bench network measures trade on machines that are far apart.')
    .enablePositionalOptions()
  const measure = (flags: MarketplaceFlags, scope: Scope): Promise<Report> =>
    flags.together ? measureTogether(flags, scope) : measureInTurns(flags, scope)
  benchmark(measure, program)
    .addCommand(failuresBench())
    .addCommand(victimCommand(), { hidden: true })
    .addCommand(featuresBench())
    .addCommand(idleBench())
    .addCommand(frontPageBench())
    .addCommand(raftBench())
    .addCommand(broadcastBench())
    .addCommand(relevanceBench())
  await program.parseAsync([...words], { from: 'user' })
  return Number(process.exitCode ?? 0)
}
