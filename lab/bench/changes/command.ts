/**
 * `./agora bench changes`: what it costs that changes follow the backup into the store, in processor
 * time and in requests, and what it takes to apply them to the backup again.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Command } from 'commander'
import { startSeaweed } from '../../../platform/object-store/seaweed.ts'
import { basePortOption, benchmark, inScope, type Report, type Scope } from '../benchmark.ts'
import { positive, say, someOf } from '../command-line.ts'
import { portsApart } from '../marketplace/turns.ts'
import { machineLine } from '../report.ts'
import { measureCheckout } from './checkout.ts'
import { countIdleRequests } from './idle.ts'
import { measureRolling } from './rolling.ts'
import { type Flags, parts, type Stage } from './stage.ts'

export function changesBench(): Command {
  const command = new Command('changes')
    .description('measure sending changes to the store, and rolling forward (Linux; weed in PATH)')
    .option('--only <list>', `some of ${parts.join(', ')}`, someOf(parts), [...parts])
    .option('--release <folder>', 'idle: also count for this built checkout of another release')
    .option('--smallest', 'use marketplaces with one process of each kind')
    .option('--clients <n>', 'buyers', positive, 10)
    .option('--warm-up <n>', 'checkout: seconds before the first run', positive, 60)
    .option('--seconds <n>', 'checkout: measured time of each run', positive, 15)
    .option('--repeat <n>', 'checkout: runs', positive, 7)
    .option('--interval <n>', 'idle: the seconds between backups, for the hour', positive, 60)
    .option('--load <n>', 'rolling: seconds of full load', positive, 600)
    .addOption(basePortOption())
  return benchmark(measure, command)
}

async function measure(flags: Flags, { signal, stops }: Scope): Promise<Report> {
  const folder = mkdtempSync(join(tmpdir(), 'agora-changes-'))
  stops.add(() => rmSync(folder, { recursive: true, force: true }))
  say('Starting SeaweedFS ...')
  // Beyond the ports of the replicas of both marketplaces.
  const weed = await startSeaweed(join(folder, 'weed'), flags.basePort + 11 * portsApart)
  stops.add(weed.stop)
  const stage: Stage = { flags, folder, weed }
  const run = async (
    part: Flags['only'][number],
    work: (stage: Stage, scope: Scope) => Promise<Report>,
  ): Promise<Report[]> =>
    flags.only.includes(part) ? [await inScope(signal, (scope) => work(stage, scope))] : []
  const reports = [
    ...(await run('checkout', measureCheckout)),
    ...(await run('idle', countIdleRequests)),
    ...(await run('rolling', measureRolling)),
  ]
  return {
    paragraphs: [machineLine(), ...reports.flatMap(({ paragraphs }) => paragraphs)],
    isFailed: reports.some(({ isFailed }) => isFailed),
  }
}
