/** The commands `./agora backup`, `restore`, `confirm-move` and `rehearse`. */
import { type Command, InvalidArgumentError, Option } from 'commander'
import { AppError, errorTable } from '../../common/errors.ts'
import type { Tolerance } from '../../platform/config.ts'
import { refuseMistakes } from '../../platform/settings/env-file.ts'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'
import { gapRule, gapSchema } from '../../replication/state-machine/gap.ts'
import { say } from '../../roles/cli/output.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { type Cluster, operatorCluster, plannedCluster } from '../cluster/cluster.ts'
import { keepDaysMax } from '../cluster/config/backups.ts'
import { addClusterCommand, parseCount } from '../cluster/flags.ts'
import { keepSecret } from '../cluster/secrets/keep.ts'

const exitCodesHelp = `
Exit codes: 0 done, 1 failed, 2 refused, 7 a group or the payment service does not answer.`

export function addBackupCommands(program: Command): void {
  addClusterCommand(program, 'backup', 'copy the whole marketplace into a file while it is used')
    .argument('[file]', 'a new file, not encrypted; the usual ending is .gz')
    .addOption(
      new Option('--now', 'instead: store an automatic backup at once').conflicts([
        'salvage',
        'copiedElsewhere',
      ]),
    )
    .option('--new-disk', 'with --now: BACKUP_DIR is on a new disk, so it may be empty')
    .option('--copied-elsewhere', 'your own job takes the file off this disk, so status counts it')
    .option(
      '--salvage',
      'if a group has halted, or lost a majority of its disks: copy what is left',
    )
    .option('--fill-from <backup>', 'with --salvage: take from this file what has no survivor')
    .option('--key <keyfile>', 'with --fill-from: the key file that opens that backup')
    .option('--json', 'with --salvage: print the report as JSON')
    .addHelpText(
      'after',
      `\nWith a file and without --salvage, it says nothing when it succeeds, unless a person is watching.${exitCodesHelp}`,
    )
    .action(async (file: string | undefined, flags) => {
      const { dataDir, now, copiedElsewhere, salvage: isSalvage, fillFrom, json = false } = flags
      if ((file === undefined) !== (now === true)) {
        throw new UsageError('Give either a new file, or --now for the store of automatic backups.')
      }
      if (flags.newDisk && !now) throw new UsageError('--new-disk needs --now.')
      if (flags.key !== undefined && fillFrom === undefined) {
        throw new UsageError('--key needs --fill-from.')
      }
      if (!isSalvage && (json || fillFrom !== undefined)) {
        throw new UsageError(`${json ? '--json' : '--fill-from'} needs --salvage.`)
      }
      const { backup } = await import('../backup/backup.ts')
      const { withPresentMembers } = await import('../cluster/groups/present.ts')
      const { salvage } = await import('../restore/salvage/salvage.ts')
      const cluster = await clusterToBackUp(dataDir)
      process.exitCode = await exitCodeOf(async () => {
        if (file === undefined)
          return (await import('../backup/automatic/commands.ts')).backUpNow(cluster, {
            isNewDisk: flags.newDisk,
          })
        keepSecret(cluster.directory)
        if (isSalvage) return salvage(cluster, file, { fillFrom, keyFile: flags.key, json })
        return backup(await withPresentMembers(cluster), file, {
          isCopiedElsewhere: copiedElsewhere,
        })
      })
    })
  addRestoreCommand(program)
  addCopyCommands(program)
}

const restoreHelp = `
With --key, it needs no marketplace yet. Without a file, it takes the newest backup in the bucket or
folder of the BACKUP_ variables, and all changes after it. With a file, it takes changes only up to
--until. Without --key, it fills an empty marketplace that is running.
If it is interrupted, repeat it. See docs/operating/backup.md.
Exit codes: 0 done, 1 failed, 2 refused, 5 with --key: restored, but the audit finds differences,
7 the bucket, a group or the payment service does not answer, or the audit had to skip something.`

const yesHelp = 'do not ask whether the old marketplace is stopped for good'

function addRestoreCommand(program: Command): void {
  addClusterCommand(program, 'restore', 'bring a marketplace back from a backup')
    .argument('[file]', 'a backup; with --key also the name of one in the bucket or folder')
    .option('--key <keyfile>', 'the key file that opens your encrypted backups')
    .addOption(new Option('--list', 'only list the backups').conflicts(['rehearse', 'yes']))
    .addOption(
      new Option(
        '--until <time>',
        "go back to a time such as '2027-01-04 22:30', or now",
      ).conflicts('list'),
    )
    .option('--undelete', 'with --until: accounts that operators have deleted since then come back')
    .option('--rehearse', 'try it in a folder of its own, and reach nobody outside')
    .option('--yes', yesHelp)
    .option('--base-port <port>', 'use other ports than the old marketplace', parseCount)
    .option('--keep-payments', 'the payment service still has its ledger: leave it as it is')
    .option('--json', 'print what was settled, and what is left to you, as JSON')
    .addOption(gapOption())
    .addHelpText('after', restoreHelp)
    .action(async (file: string | undefined, flags) => {
      if (!flags.list) refuseMistakes()
      if (flags.key !== undefined) {
        const { restoreWithKey } = await import('../restore/command.ts')
        process.exitCode = await exitCodeOf(() => restoreWithKey(file, flags))
        return
      }
      const needsKey = ['list', 'until', 'undelete'].find((name) => name in flags)
      if (needsKey) throw new UsageError(`--${needsKey} needs --key KEYFILE.`)
      if (flags.basePort !== undefined && !flags.rehearse) {
        throw new UsageError('--base-port needs --key KEYFILE or --rehearse.')
      }
      if (file === undefined)
        throw new UsageError('Expected --key KEYFILE, or the file of a backup.')
      const { isSealed } = await import('../backup/sealed/archive.ts')
      if (await isSealed(file)) throw new UsageError(`${file} is encrypted. Add --key KEYFILE.`)
      const { isKeyFile } = await import('../backup/sealed/keys.ts')
      if (isKeyFile(file)) throw new UsageError(`${file} is a key file. Put --key before it.`)
      const { dataDir, keepPayments = false, gap, json = false } = flags
      if (flags.rehearse) {
        const { rehearseFile } = await import('../restore/rehearse-file.ts')
        const options = { dataDir, basePort: flags.basePort, keepPayments, gap, json }
        process.exitCode = await exitCodeOf(() => rehearseFile(file, options))
        return
      }
      const { confirmIfHarmful } = await import('../restore/before.ts')
      const { restore } = await import('../restore/restore.ts')
      const { withPresentMembers } = await import('../cluster/groups/present.ts')
      const cluster = await withPresentMembers(clusterWithReplicas(dataDir))
      process.exitCode = await exitCodeOf(async () => {
        if (!flags.yes) await confirmIfHarmful(cluster, file)
        await restore(cluster, file, { keepPayments, gap, json })
      })
    })
}

export function addAfterRestoreCommand(program: Command): void {
  addClusterCommand(program, 'after-restore', 'make data safe that you have put back from a copy')
    .option('--yes', yesHelp)
    .addOption(gapOption())
    .addHelpText(
      'after',
      `\nFor a copy of the data directory, or of your own PostgreSQL. Run it before you start Agora.\nSee docs/reference/restore.md.${exitCodesHelp}`,
    )
    .action(async ({ dataDir, gap, yes: isConfirmed = false }) => {
      const { afterRestore } = await import('../restore/after-restore.ts')
      const { aboutPayouts, aboutVariables } = await import('../backup/lost-time.ts')
      const cluster = plannedCluster(dataDir)
      process.exitCode = await exitCodeOf(async () => {
        await afterRestore(cluster, { gap, isConfirmed })
        say('Start Agora. Its servers wait until you have run ./agora settle. New ids leave a gap.')
        say(aboutPayouts)
        say(aboutVariables)
        if (cluster.config.pictureBucket)
          say('Once it runs, check the bucket: ./agora items check-pictures')
      })
    })
}

function gapOption(): Option {
  const usual = `${gapRule.base}, and ${gapRule.perSecond} for each second since the backup`
  return new Option('--gap <ids>', `how many ids to leave out (default: ${usual})`).argParser(
    (text) => {
      const { data } = gapSchema.safeParse(Number(text))
      if (data !== undefined) return data
      throw new InvalidArgumentError(`Expected a whole number from 1 to ${gapRule.max}.`)
    },
  )
}

/** A mistake in `.env` may hide BACKUP_KEEP_DAYS, so no backup is then too old. */
async function clusterToBackUp(dataDir: string | undefined): Promise<Cluster> {
  const { toleratesFile, warnOfMistakes } = await import('../cluster/settings/mistakes.ts')
  const cluster = clusterWithReplicas(dataDir, toleratesFile)
  if (!warnOfMistakes(cluster)) return cluster
  const backups = cluster.config.backups && { ...cluster.config.backups, keepDays: keepDaysMax }
  return { ...cluster, config: { ...cluster.config, backups } }
}

/** Throws UsageError if a group has an engine that makes its own backups. */
function clusterWithReplicas(dataDir: string | undefined, tolerates?: Tolerance): Cluster {
  const cluster = operatorCluster(dataDir, tolerates)
  const { customers, products } = cluster.config.engines
  if (customers === 'replicas' && products === 'replicas') return cluster
  throw new UsageError(
    'A group keeps its data in a PostgreSQL of yours. Use the backups of PostgreSQL for it, ' +
      'and then ./agora after-restore.',
  )
}

/** `work` may resolve with an exit code of its own. */
async function exitCodeOf(work: () => Promise<unknown>): Promise<number> {
  try {
    const result = await work()
    return typeof result === 'number' ? result : exitCodes.ok
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    say(error.message)
    return errorTable[error.code].retry === undefined ? exitCodes.error : exitCodes.unavailable
  }
}

const copyHelp = '\nSee docs/reference/restore.md.\nExit codes: 0 done, 2 refused.'

function addCopyCommands(program: Command): void {
  addClusterCommand(program, 'confirm-move', 'say that a data directory was moved, and is no copy')
    .addHelpText('after', copyHelp)
    .action(async ({ dataDir }) => (await import('../restore/copied.ts')).confirmMove(dataDir))
  addClusterCommand(program, 'rehearse', 'cut a copied data directory off from the outside')
    .addHelpText('after', copyHelp)
    .action(async ({ dataDir }) => {
      if (dataDir === undefined) throw new UsageError('Name the copy with --data-dir.')
      const { rehearseIn } = await import('../restore/copied.ts')
      rehearseIn(dataDir)
    })
}
