/**
 * `./agora bench backup`: the memory and the time of an encrypted backup into SeaweedFS, in a
 * marketplace that has traded for years and in one of a tenth its size, while people buy.
 */
import { execFile } from 'node:child_process'
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Command } from 'commander'
import { newKey } from '../../../../operations/backup/sealed/keys.ts'
import { assetPath } from '../../../../platform/assets.ts'
import type { Environment } from '../../../../platform/config-reader.ts'
import { startSeaweed } from '../../../../platform/s3/seaweed.ts'
import { basePortOption, benchmark, newScope, type Report, type Scope } from '../../benchmark.ts'
import { positive, say } from '../../command-line.ts'
import { NewCluster, smallestFlags } from '../../marketplace/cluster.ts'
import { Crowd } from '../../marketplace/crowd.ts'
import { mixes } from '../../marketplace/mixes.ts'
import { portsApart } from '../../marketplace/turns.ts'
import { machineLine, median, sum, table } from '../../report.ts'
import { requireFillable, type Size, startFilled, withSizeOptions } from '../../history/fill.ts'

type Flags = Size & Readonly<Record<'clients' | 'repeat' | 'basePort', number>>

export function backupBench(): Command {
  const command = withSizeOptions(new Command('backup'))
    .description('measure encrypted backups of two sizes while people buy (Linux; weed in PATH)')
    .option('--clients <n>', 'buyers', positive, 4)
    .option('--repeat <n>', 'backups of each marketplace', positive, 3)
    .addOption(basePortOption())
  return benchmark(compare, command)
}

type Run = Readonly<Record<'peakBytes' | 'tookMs' | 'calls' | 'failed', number>> & {
  /** As the command prints it. */
  readonly size: string
}

async function compare(flags: Flags, { signal, stops }: Scope): Promise<Report> {
  requireFillable(flags)
  const folder = stops.use(mkdtempDisposableSync(join(tmpdir(), 'agora-backups-'))).path
  say('Starting SeaweedFS ...')
  const weed = await startSeaweed(folder, flags.basePort + portsApart)
  stops.defer(() => weed.stop())
  const repository = {
    BACKUP_S3_URL: weed.settings.PICTURES_S3_URL,
    BACKUP_S3_ACCESS_KEY: weed.settings.PICTURES_S3_ACCESS_KEY,
    BACKUP_S3_SECRET_KEY: weed.settings.PICTURES_S3_SECRET_KEY,
    BACKUP_DIR: '',
    BACKUP_KEY: (await newKey()).key.setting,
  }
  const rows: string[][] = []
  const peaks: number[] = []
  let failed = 0
  for (const share of [10, 1]) {
    const part = (count: number): number => Math.ceil(count / share)
    const size = {
      items: part(flags.items),
      orders: part(flags.orders),
      photos: part(flags.photos),
    }
    const runs = await measure({ ...flags, ...size }, repository, signal)
    const all = (name: Exclude<keyof Run, 'size'>): number[] => runs.map((run) => run[name])
    peaks.push(median(all('peakBytes')))
    failed += sum(all('failed'))
    rows.push([
      `${size.items}, ${size.orders}, ${size.photos}`,
      runs[0]?.size ?? '',
      (median(all('tookMs')) / 1_000).toFixed(1),
      all('peakBytes')
        .map((bytes) => (bytes / 2 ** 20).toFixed(0))
        .join(', '),
      String(sum(all('calls'))),
      String(sum(all('failed'))),
    ])
  }
  const [small = 0, large = 0] = peaks
  const header = ['items, orders, photos', 'backup', 'seconds', 'peak RSS, MiB', 'calls', 'failed']
  const ratio = `Ten times the data takes ${(large / small).toFixed(2)} times the memory.`
  return { paragraphs: [machineLine(), table(header, rows), ratio], isFailed: failed > 0 }
}

async function measure(flags: Flags, repository: Environment, signal: AbortSignal): Promise<Run[]> {
  await using scope = newScope(signal)
  // A comparison of all rows would slow down some runs of the large marketplace.
  const settings = { GROUP_CHECK_INTERVAL_MS: '0' }
  const cluster = new NewCluster(scope, { flags: smallestFlags, settings })
  const target = await startFilled(cluster, flags, signal)
  const crowd = new Crowd(target)
  await crowd.gather(mixes.buy, flags.clients, signal)
  const runs: Run[] = []
  while (runs.length < flags.repeat) {
    say(`Backup ${runs.length + 1} ...`)
    let taken = { peakBytes: 0, tookMs: 0, size: '' }
    const measuredMs = async (): Promise<void> => {
      taken = await backUp({ ...cluster.environment, ...repository }, signal)
    }
    const { toTheEnd } = await crowd.run({ warmUpMs: 3_000, measuredMs, signal })
    runs.push({ ...taken, calls: toTheEnd.all.calls, failed: toTheEnd.errorCount })
  }
  crowd.close()
  return runs
}

/** Not with resourceUsage(), which begins with the memory of the process that has started this one. */
const printPeak = `data:text/javascript,import { readFileSync } from 'node:fs';
  process.on('exit', () => console.log(readFileSync('/proc/self/status', 'utf8')))`

/** `backup --now` does what `up` does in the background, and nothing else shares its memory. */
async function backUp(
  env: Environment,
  signal: AbortSignal,
): Promise<Pick<Run, 'peakBytes' | 'tookMs' | 'size'>> {
  const startedAtMs = performance.now()
  const { stdout, stderr } = await promisify(execFile)(
    process.execPath,
    ['--import', printPeak, assetPath('dist/launcher/main.js'), 'backup', '--now'],
    { env, signal },
  )
  const size = /[\d.]+ [kMG]B/.exec(stderr)?.[0] ?? ''
  const peakBytes = 1_024 * Number(/VmHWM:\s*(\d+)/.exec(stdout)?.[1])
  return { peakBytes, tookMs: performance.now() - startedAtMs, size }
}
