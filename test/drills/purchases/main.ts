/** `npm run drill:purchases`: an alias of `./agora torture`, with flags and a report of its own. */
import { randomInt } from 'node:crypto'
import { Command } from 'commander'
import { whole } from '../../../lab/bench/command-line.ts'
import { type DrillFlags, drillPurchases } from './drill.ts'

const program = new Command('drill:purchases')
  .description('Runs ./agora torture, with --hosts where that works. It gets all other flags.')
  .option('--seed <n>', 'decides the faults', whole, randomInt(1_000_000))
  .option('--seconds <n>', 'run at least this long; rounded up to minutes', whole, 60)
  .option('--one-machine', 'without --hosts')
  .option('--report <file>', 'write the main figures there, as JSON')
  .allowUnknownOption()
  .allowExcessArguments()
  .parse()

const { runTorture } = await import('../../../lab/torture/main.ts')
// Clients may still be at work.
process.exit(await drillPurchases(program.opts<DrillFlags>(), program.args, runTorture))
