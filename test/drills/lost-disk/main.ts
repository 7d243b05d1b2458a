/**
 * npm run drill:disk -- [--rounds N] [--seed S] [--store KIND] [--stripe]
 *
 * Destroys a marketplace's machine under trade, again and again, and restores it from the store.
 * The exit code is 1 if something is lost that should not be, or if the books are wrong.
 */
import { randomInt } from 'node:crypto'
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Command, Option } from 'commander'
import { measureAndReport, type Report, type Scope } from '../../../lab/bench/benchmark.ts'
import { positive, whole } from '../../../lab/bench/command-line.ts'
import { ignoreUsersSettings } from '../../../lab/torture/cluster/settings.ts'
import { createKeyFile } from '../../../operations/backup/sealed/keys.ts'
import { unlessAborted } from '../../../platform/abort.ts'
import { startStandIn } from '../../stripe/stand-in.ts'
import { type DrillReport, drill } from './drill.ts'
import { PROMISED_MS } from './plan.ts'
import { openRepository, type RepositoryKind, repositoryKinds } from './repositories.ts'
import { Victim } from './victim.ts'

type Flags = {
  readonly rounds: number
  readonly seed: number
  readonly store: RepositoryKind
  readonly stripe?: boolean
  readonly changesSeconds?: number
  readonly report?: string
}

const command = new Command('drill:disk')
  .description('Destroy the machine and its disk under trade, restore it, and check what is there.')
  .option('--rounds <n>', 'how often', positive, 20)
  .option('--seed <seed>', 'chooses the moments and the trade', whole, randomInt(1_000_000))
  .addOption(
    new Option('--store <kind>', 'of the backups').choices(repositoryKinds).default('folder'),
  )
  .option('--stripe', 'pay at the stand-in for Stripe, which outlives the disk')
  .option('--changes-seconds <n>', 'BACKUP_CHANGES_SECONDS; with 300, the drill fails', positive)
  .option('--report <file>', 'write the result to this file, as JSON')

ignoreUsersSettings()
await measureAndReport(run, command.parse().opts<Flags>())
// After Ctrl-C, a round may still be waiting.
process.exit()

async function run(flags: Flags, { signal, stops }: Scope): Promise<Report> {
  console.log(`Seed ${flags.seed}. Starting a marketplace ...`)
  const folder = mkdtempSync(join(tmpdir(), 'agora-disk-drill-'))
  stops.defer(() => rmSync(folder, { recursive: true, force: true }))
  // PostgreSQL may run as another user.
  chmodSync(folder, 0o755)
  const access = await openRepository(flags.store, join(folder, 'store'), stops)
  const stripe = flags.stripe ? await startStandIn() : undefined
  stops.defer(() => stripe?.close())
  const keyFile = join(folder, 'backup.key')
  const settings = {
    BACKUP_KEY: (await createKeyFile(keyFile)).setting,
    ...(flags.changesSeconds && { BACKUP_CHANGES_SECONDS: String(flags.changesSeconds) }),
  }
  const victim = new Victim(join(folder, 'machine'))
  stops.defer(() => victim.remove())
  const stage = { victim, stripe, keyFile, access, settings }
  const report = await unlessAborted(drill(stage, flags.rounds, flags.seed), signal)
  if (flags.report) writeFileSync(flags.report, JSON.stringify(report))
  return { paragraphs: describe(report), isFailed: report.wrong.length > 0 }
}

function describe({ promised, lostMs, triedAgain, lostPayments, wrong }: DrillReport): string[] {
  const counts = Object.entries(promised).map(([kind, count]) => `${kind} ${count}`)
  const figures = [
    `Acknowledged ${PROMISED_MS / 1_000} s before a death: ${counts.join(', ')}.`,
    `The longest loss of ${lostMs.length}: ${(Math.max(...lostMs) / 1_000).toFixed(1)} s.`,
    `Tried to buy ${triedAgain} sold units again.`,
    ...(lostPayments > 0 ? [`Decided ${lostPayments} payments without a purchase.`] : []),
  ]
  const fine = 'All of it is restored, nothing has sold twice, and each audit is clean.'
  return [figures.join('\n'), wrong.join('\n') || fine]
}
